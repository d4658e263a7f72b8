// The main job, Back, the documented embed, the packed module and trace hashes in Firefox and WebKit, over WebDriver.
// `cargo xtask test browsers` runs this file.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { after, before, describe, test } from "node:test";
import { pathToFileURL } from "node:url";
import { Builder, By, error as errors, Key } from "selenium-webdriver";
import { waitForServer } from "selenium-webdriver/http/util.js";
import { findFreePort } from "selenium-webdriver/net/portprober.js";
import { useFixedFrames } from "./helpers/frame-clock.mjs";
import { DIST, serve, serveText } from "./helpers/support.mjs";

// WebKit renders in software, which is slow on a busy machine.
const PATIENCE = 120_000;
// The playback time of a frame, in milliseconds. It is short enough to draw messages in flight.
const FRAME = 300;
const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");

// Firefox must not contact its vendor's services.
const prefs = {
  "app.update.enabled": false,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "network.dns.disabled": true,
  "toolkit.telemetry.enabled": false,
};
// On x86-64 Linux, WebKit's switch of compilers within a Wasm loop can cause random memory faults:
// https://bugs.webkit.org/show_bug.cgi?id=289009
const env = { ...process.env, JSC_useWasmOSR: "0" };
const BROWSERS = {
  Firefox: [["geckodriver"], { browserName: "firefox", "moz:firefoxOptions": { args: ["-headless"], prefs } }],
  WebKit: [["xvfb-run", "--auto-servernum", "--server-args=-screen 0 1400x1000x24", "WebKitWebDriver"], { browserName: "MiniBrowser" }],
};

// Each browser spends much of its time waiting for its driver.
describe("other browsers", { concurrency: true }, () => Object.entries(BROWSERS).forEach(describeBrowser));

function describeBrowser([name, [[program, ...args], capabilities]]) {
  describe(name, { concurrency: 1, timeout: 600_000 }, () => {
    let site, server, driver;
    before(async () => {
      site = await serve();
      const port = await findFreePort("127.0.0.1");
      server = spawn(program, [...args, `--port=${port}`], { env, detached: true, stdio: "ignore" });
      await waitForServer(`http://127.0.0.1:${port}`, PATIENCE);
      driver = await new Builder().disableEnvironmentOverrides().usingServer(`http://127.0.0.1:${port}`).withCapabilities(capabilities).build();
      await driver.manage().window().setRect({ width: 1280, height: 900 });
    });
    after(async () => {
      await driver?.quit().catch(() => {});
      if (server?.pid) process.kill(-server.pid);
      site?.stop();
    });

    // The page may replace an element between two commands, and in WebKit even during a search.
    const poll = async (condition) => {
      try {
        return await condition();
      } catch (cause) {
        if (cause instanceof errors.StaleElementReferenceError) return false;
        throw cause;
      }
    };
    // WebDriver's own timeout says neither what is missing nor what is there.
    const wait = (condition, what) => driver.wait(() => poll(condition), PATIENCE).catch(async (cause) => {
      const state = await driver.executeScript(() => [location.href, window.firstError, document.body.innerText].join(" | ")).catch(String);
      const script = await driver.executeScript(() => window.dynamo?.text()).catch(String);
      throw new Error(`Waiting for ${what} failed (${cause.message}). The page: ${state} | ${script}`.replace(/\s+/g, " "), { cause });
    });
    const find = (locator) => wait(async () => (await driver.findElements(locator))[0], locator);
    const control = (label) => find(By.xpath(`//*[self::button or self::label][normalize-space()="${label}" or @aria-label="${label}"]`));
    // Unlike Playwright, WebDriver neither waits for an element to stop moving nor notices a miss.
    const click = (label) => wait(async () => {
      const element = await control(label);
      const isStill = await driver.executeAsyncScript((it, done) => {
        window.wasHit = false;
        it.addEventListener("click", () => { window.wasHit = true; }, { once: true });
        it.scrollIntoView({ block: "center" });
        const place = () => JSON.stringify(it.getBoundingClientRect());
        const before = place();
        requestAnimationFrame(() => requestAnimationFrame(() => done(it.isConnected && place() === before)));
      }, element);
      if (!isStill) return false;
      await element.click();
      return driver.executeAsyncScript((done) => requestAnimationFrame(() => done(window.wasHit)));
    }, `a click on ${label}`);
    // Waits for a text, and then for playback to pause.
    const shows = async (text) => {
      await find(By.xpath(`//main[contains(., "${text}")]`));
      await control("Play");
    };
    const hasStarted = () => driver.executeScript(() => {
      for (const type of ["error", "unhandledrejection"]) {
        addEventListener(type, ({ reason, error = reason }) => { window.firstError ??= `${error} ${error?.stack}`; });
      }
      return Boolean(window.dynamo);
    });
    const visit = async (fragment) => {
      await driver.get("about:blank");
      await driver.get(site.url + fragment);
      await wait(hasStarted, "the page");
    };
    const sharedLine = async (fragment) => {
      await visit(fragment);
      // Free play resumes the run of an earlier test.
      for (const name of fragment === "#free" ? ["New cluster", "5 nodes"] : []) await click(name);
      await click("Share");
      return (await find(By.id("share-embed"))).getProperty("value");
    };
    const serveCourse = (line) => serveText(`<!doctype html><title>Course</title>${line}`);
    // Another host name makes the course another site than the playground.
    const openCourse = async (host) => {
      // The preview in Share is an iframe too, and may still be loading.
      await driver.get("about:blank");
      await driver.get(host.origin.replace("localhost", "127.0.0.1"));
      await wait(async () => (await driver.getTitle()) === "Course", "the host");
      // A lazy iframe replaces its blank document after the host has loaded.
      await wait(async () => {
        await driver.switchTo().defaultContent();
        await driver.switchTo().frame(await find(By.css("iframe")));
        return hasStarted().catch(() => false);
      }, "the embed");
      await find(By.css(".is-embed"));
    };
    const embed = async (line) => {
      const host = await serveCourse(line);
      await openCourse(host).finally(() => host.stop());
    };
    // In Firefox, a WebDriver script has a global object of its own.
    const fixFrames = () => driver.executeScript(`const globalThis = window; (${useFixedFrames})(${FRAME});`);

    async function mainJob(toRestart = []) {
      await fixFrames();
      await click("Put");
      await shows("Acknowledged by n1 and n3, later by n2.");
      await click("Crash a replica");
      await (await find(By.id("put-value"))).sendKeys(Key.END, ", tea", Key.ENTER);
      await shows("n4 (hint for n3).");
      for (const label of [...toRestart, "Restart n3"]) await click(label);
      await shows("Handoff complete");
      for (const label of ["Create a conflict", "Put both"]) await click(label);
      await shows("Get returned 2 siblings");
      await click("Merge siblings");
      await (await find(By.xpath("//button[starts-with(., 'Union')]"))).click();
      await click("Put merged value");
      await shows("E replaces C and D");
    }

    test("the main job works", async () => {
      await visit("#free");
      await mainJob();
    });

    test("Back closes a dialog and an explanation, also after a reload, and a button leaves no entry", async () => {
      const countOf = (selector) => driver.executeScript((it) => document.querySelectorAll(it).length, selector);
      const has = (selector, count) => wait(async () => {
        return (await countOf("[data-late]")) === 0 && (await countOf(selector)) === count;
      }, `${count} of ${selector}`);
      // WebDriver's own Back may wait for a page load that never comes.
      const go = (entries) => driver.executeScript((delta) => window.history.go(delta), entries);
      await visit("#page=lessons");
      await click("Close");
      await fixFrames();
      for (const label of ["New cluster", "5 nodes", "Put"]) await click(label);
      await shows("Acknowledged by n1 and n3");
      for (const label of ["Why?", "Share"]) await click(label);
      await has("dialog[open]", 1);
      await go(-1);
      await has("dialog", 0);
      await driver.navigate().refresh();
      await has(".explanation", 1);
      await go(-1);
      await has(".explanation", 0);
      await go(1);
      await has(".explanation", 1);
      await driver.actions().sendKeys(Key.ESCAPE).perform();
      await has(".explanation", 0);
      await go(-1);
      await has(".tool.is-full", 1);
    });

    test("the iframe line of the manual plays in real time", async () => {
      await embed(read("../../docs/embedding.md").match(/<iframe.*/)[0].replace("https://HOST/", site.url));
      await click("Play");
      await find(By.css("text.quorum.met"));
    });

    test("the main job and an exercise work inside the line that Share produces", async () => {
      await embed(await sharedLine("#free"));
      await mainJob(["More"]);
      await embed(await sharedLine("#lesson=the-hint-that-comes-home&step=5"));
      await fixFrames();
      for (const node of ["n3", "n4"]) {
        await (await find(By.css(`.exercise option[value=${node}]`))).click();
        await click("Crash");
      }
      await click("Put");
      await shows("Goal reached.");
    });

    test("homework in an embed from another site outlasts its tab, and a new tab asks whose it is", async (context) => {
      const host = await serveCourse(`<iframe src="${site.url}?embed#practice=clocks:2" width="900" height="700"></iframe>`);
      context.after(() => host.stop());
      const has = (text) => find(By.xpath(`//main[contains(., "${text}")]`));
      const replaceTab = async () => {
        await driver.switchTo().defaultContent();
        const old = await driver.getWindowHandle();
        await driver.switchTo().newWindow("tab");
        const next = await driver.getWindowHandle();
        await driver.switchTo().window(old);
        await driver.close();
        await driver.switchTo().window(next);
        await openCourse(host);
      };
      await openCourse(host);
      await find(By.css(".problem input.input"));
      // WebKit's driver refuses to type here, as if the field were not focusable.
      await driver.executeScript(() => {
        document.querySelector(".problem input[type=radio]").click();
        const field = document.querySelector(".problem input.input");
        field.value = "n1:9";
        field.dispatchEvent(new Event("input", { bubbles: true }));
      });
      await click("Submit");
      await has("You earned 0 of 1 point.");

      await replaceTab();
      await has("1 of 2 tasks done");
      await click("Continue");
      await has("You earned 0 of 1 point.");
      await openCourse(host);
      await has("You earned 0 of 1 point.");
      assert.deepEqual(await driver.findElements(By.css(".earlier-work")), []);

      await replaceTab();
      await click("Start as another student");
      await control("Submit");
    });

    test("the packed module starts in the single file, and in an embed without an origin", async () => {
      await driver.get(`${pathToFileURL(DIST)}/playground.html#free`);
      await wait(hasStarted, "the single file");
      await fixFrames();
      await click("Put");
      await shows("Acknowledged by n1 and n3");
      await embed(`<iframe src="${site.url}?embed#free" sandbox="allow-scripts" width="900" height="560"></iframe>`);
    });

    test("every transcript has the same trace hash as natively", async () => {
      await visit("#free");
      for (const [transcript, hash] of read("../trace-hashes.txt").trim().split("\n").map((line) => line.split(" "))) {
        assert.equal(await driver.executeScript((text) => window.dynamo.play(text), read(`../transcripts/${transcript}.txt`)), hash, transcript);
      }
    });
  });
}
