// Links, names, URLs, files and stored state of released versions open in today's page. The tests
// rely on data and CSS classes, never on wording. The native tests check what the scripts mean.
import assert from "node:assert/strict";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { branches, moment, text } from "../helpers/page.mjs";
import { fields, hosted, json, lines, resultFields, sample, scormHost, spliceHost } from "../helpers/released.mjs";
import { responded } from "../helpers/scorm.mjs";
import { BASE, begun, opened, openTab } from "../helpers/support.mjs";
import { openLatest } from "../helpers/work.mjs";
import { rendered } from "../helpers/views.mjs";

const VERSIONS = ["0.1.0", "0.2.0"];
const LESSON = "the-hint-that-comes-home";
const POLL = { polling: 50 };

// The distinct lines of a sample over all versions.
const released = (name, versions = [...VERSIONS, "678c2f7", "c7d3a3f", "43bc9ec"]) => [...new Set(versions.flatMap((version) => lines(`${version}/${name}`)))];
const missing = (wanted, present) => wanted.filter((item) => !present.includes(item));
const has = async (page, selector) => await page.locator(selector).count() > 0;
// A saved file without the line that names the version that wrote it.
const content = (file) => file.split("----")[0];
const file = async (page) => content(await page.evaluate(() => dynamo.file()));
const showsView = (page, view) => page.locator(`#tab-${view}[aria-selected=true]`).waitFor({ state: "attached" });

// The value of `t=`, in microseconds.
function micros(address) {
  const [, number, unit] = address.match(/[#&]t=([\d.]+)(ms|s)/) ?? [null, "0", "s"];
  return Math.round(number * { ms: 1_000, s: 1_000_000 }[unit]);
}

// Changes the fragment of the open page and waits for the simulation time that it names.
async function follow(page, fragment) {
  await page.evaluate((hash) => { location.hash = hash; }, fragment);
  await page.waitForFunction((micros) => dynamo.moment().micros === micros, micros(`#${fragment}`));
}

for (const version of VERSIONS) {
  journey(`links and saved files of ${version} open whole`, async ({ page }) => {
    const commands = (script) => script.split("\n").filter((line) => /^(setup|at|when) /.test(line));
    for (const line of lines(`${version}/links.txt`)) {
      const [name, fragment] = line.split(" ");
      await follow(page, fragment);
      const script = await text(page);
      // These titles are part of the links.
      if (name.startsWith("a-")) assert.match(script, /\n# (The write that survives|Two carts, changed)\n/, name);
      else assert.deepEqual(commands(script), commands(sample(`${version}/runs/${name}.txt`)), name);
    }
    const saved = sample(`${version}/saved/nested-branches.txt`);
    await page.evaluate((saved) => dynamo.open(saved), saved);
    assert.deepEqual(await branches(page), ["n2 dies, \"too\"", "cut n1 n2 from n3 n4 n5", "wipe n4", "pause n5"]);
    assert.deepEqual(await moment(page), { micros: 965_224, after: 1 });
    assert.equal(await file(page), content(saved));
    // Only a file with a recording may be reported to run differently today.
    assert.equal(await has(page, saved.includes("\nrecorded ") ? ".notice.is-error" : ".notice"), false);
  });
}

journey("released examples, lessons and glossary terms open by name", async ({ page }) => {
  const scripts = new Set();
  for (const [index, name] of released("famous-runs.txt").entries()) {
    await follow(page, `open=${name}&t=${400 + index}ms`);
    scripts.add(await text(page));
  }
  assert.equal(scripts.size, 21);

  const lessons = lines("0.2.0/lesson-steps.txt").map((line) => `lesson=${line.split(" ")[0]}`);
  const terms = released("terms.txt", ["0.2.0", "678c2f7"]).map((term) => `term=${term}`);
  for (const fragment of [...lessons, ...terms]) {
    await page.evaluate(() => dynamo.open("dynamo 1\n# Unchanged\nuntil 1ms\n"));
    // Closing a lesson rewrites the URL, which must not overwrite the next fragment.
    await page.locator(".lesson").waitFor({ state: "detached" });
    await rendered(page);
    await page.evaluate((hash) => { location.hash = hash; }, fragment);
    await assert.doesNotReject(page.waitForFunction(() => !dynamo.text().includes("# Unchanged")), fragment);
  }
});

hostJourney("released URLs show what they ask for", async ({ browser, origin }) => {
  for (const address of released("addresses.txt")) {
    const { context, page, problems } = await openTab(browser, origin);
    await opened(page, origin + BASE + address);
    assert.equal(await has(page, ".page.is-embed"), address.startsWith("?embed"), address);
    const theme = address.match(/theme=(\w+)/)?.[1] ?? "system";
    await page.locator(`html[data-theme=${theme}]`).waitFor();
    if (address.includes("&t=")) assert.equal((await moment(page)).micros, micros(address), address);
    // The page writes the step that it shows into the URL.
    if (address.includes("#lesson=")) assert.ok(await has(page, ".lesson") && page.url().includes(address), address);
    const view = address.match(/&view=(\w+)/)?.[1];
    if (view) await showsView(page, view);
    if (address.includes("controls=")) {
      assert.equal(await has(page, ".timebar"), !address.includes("controls=none"), address);
      assert.equal(await has(page, "#put-value"), address.includes("controls=all"), address);
    }
    assert.equal(await has(page, ".notice.is-error"), false, address);
    assert.deepEqual(problems, [], address);
    await context.close();
  }
});

journey("window.dynamo keeps its functions and the fields of their results", async ({ page }) => {
  const names = released("window-dynamo.txt", [...VERSIONS, "43bc9ec"]);
  assert.deepEqual(await page.evaluate((names) => names.filter((name) => typeof dynamo[name] !== "function"), names), []);
  // A node's first scan reads its whole disk, so only a longer run has a scan of hints alone.
  const longer = await resultFields(page, "dynamo 1\nat 0s crash n3\nat 1s c1 put basket v\nat 7s restart n3\nuntil 9s\nshow at 9s\n");
  const now = [longer, await resultFields(page, sample("0.2.0/saved/nested-branches.txt"))].flat();
  assert.deepEqual(missing(lines("0.2.0/window-dynamo-fields.txt"), now), []);
  const added = await resultFields(page, `${sample("678c2f7/runs/new-syntax.txt")}show at 9s\n`);
  assert.deepEqual(missing(lines("678c2f7/window-dynamo-fields.txt"), added), []);
  const traffic = await resultFields(page, `${sample("c7d3a3f/runs/traffic.txt")}show at 2s\n`);
  assert.deepEqual(missing(lines("c7d3a3f/window-dynamo-fields.txt"), traffic), []);
  const repair = await resultFields(page, `${sample("43bc9ec/examples/merkle-repair.txt")}show at 6s\n`);
  assert.deepEqual(missing(lines("43bc9ec/window-dynamo-fields.txt"), repair), []);
  await page.evaluate((saved) => {
    dynamo.open(saved);
    dynamo.switch("pause n5");
    dynamo.seek(1_900_000, 0);
    dynamo.act("crash n1");
  }, sample("0.2.0/saved/nested-branches.txt"));
  assert.match(await text(page), /^at 300ms pause n5$.*^at 1\.9s crash n1$/ms);
});

journey("progress, theme and last run stored by 0.2.0 are restored", async ({ page, origin }) => {
  const stored = json("0.2.0/browser/local-storage.json");
  await page.addInitScript((stored) => Object.assign(localStorage, stored), stored);
  await opened(page, origin + BASE);
  await page.waitForURL(/#lesson=n-r-and-w&step=3/);
  await page.locator("html[data-theme=dark]").waitFor();
  assert.equal(await page.evaluate(() => localStorage.getItem("dynamo.lessons")), stored["dynamo.lessons"]);
  await openLatest(page);
  assert.equal(await file(page), content(stored["dynamo.last-run"]));
});

journey("a tab of 0.2.0 keeps its run and typed text when it reloads into this version", async ({ page }) => {
  const stored = json("0.2.0/browser/session-storage.json");
  await page.addInitScript((stored) => Object.assign(sessionStorage, stored), stored);
  await page.reload();
  await begun(page);
  assert.equal(await file(page), content(stored["dynamo.run"].replace(/^.*\n/, "")));
  await page.waitForFunction(() => document.querySelector("#put-value").value === "half typed");
});

hostJourney("an embed restores SPLICE state of 0.2.0 and sends the same messages", async (visit) => {
  const sent = json("0.2.0/browser/messages.json");
  const { subject, state, score } = sent["SPLICE.reportScoreAndState"];
  await hosted(visit, spliceHost(`${visit.origin}${BASE}?embed#lesson=${LESSON}`, state), async (page) => {
    const reported = (step) => page.waitForFunction((step) => window.messages.some((it) => it.state?.step === step), step);
    await reported(state.step);
    await page.waitForFunction(() => window.messages.some((it) => it.height));
    const now = Object.fromEntries((await page.evaluate(() => window.messages)).map((it) => [it.subject, it]));
    assert.deepEqual(missing(fields(sent), fields(now)), []);
    assert.deepEqual([now[subject].state, now[subject].score], [{ ...state, best: score }, score]);
    await page.evaluate(() => frames[0].postMessage({ subject: "dynamo.set", step: 2 }, "*"));
    await reported(2);
  });
});

hostJourney("a SCORM package restores the score and completion stored by 0.2.0", async (visit) => {
  const stored = json("0.2.0/browser/scorm.json");
  await hosted(visit, scormHost(LESSON, stored), async (page) => {
    await page.waitForFunction(() => window.written["cmi.suspend_data"]);
    const written = await page.evaluate(() => ({ ...window.stored, ...window.written }));
    const { "cmi.suspend_data": state, ...grade } = stored;
    for (const name of Object.keys(grade)) assert.equal(written[name], grade[name], name);
    assert.deepEqual(JSON.parse(written["cmi.suspend_data"]), { ...JSON.parse(state), best: 0.5 });
  });
});

hostJourney("a SCORM attempt of c7d3a3f keeps its problems, whether or not it has answers", async (visit) => {
  const stored = json("c7d3a3f/browser/scorm.json")[1];
  const { seed } = JSON.parse(stored["cmi.suspend_data"]);
  const begun = { "cmi.core.student_id": stored["cmi.core.student_id"], "cmi.core.lesson_status": "incomplete", "cmi.core.entry": "resume" };
  for (const record of [stored, begun]) {
    const host = scormHost(LESSON, record);
    host.files["index.html"] = Buffer.from(host.files["index.html"]).toString().replace(/#lesson=[\w-]+/, stored.fragment);
    await hosted(visit, host, async (page, frame) => {
      await responded(frame);
      await frame.parentFrame().evaluate(() => frames[0].postMessage({ subject: "dynamo.set", step: 2 }, "*"));
      await page.waitForFunction(() => window.written["cmi.suspend_data"]);
      const now = JSON.parse(await page.evaluate(() => window.written["cmi.suspend_data"]));
      assert.deepEqual([now.seed, now.seeds], [seed, undefined]);
    });
  }
});

hostJourney("a site that bundled embed.js of 0.2.0 shows, resizes and controls its embed", async (visit) => {
  const html = `<script src="embed.js"></script>
    <dynamo-playground home="${visit.origin}${BASE}" open="the-write-that-survives" t="1s" theme="dark"></dynamo-playground>`;
  await hosted(visit, { html, files: { "embed.js": sample("0.2.0/browser/embed.js") } }, async (page, frame) => {
    assert.equal((await moment(frame)).micros, 1_000_000);
    await frame.locator("html[data-theme=dark]").waitFor();
    await page.waitForFunction(() => document.querySelector("iframe").style.height !== "560px");
    const post = (message) => page.evaluate((message) => frames[0].postMessage(message, "*"), message);
    for (const play of [{ subject: "dynamo.set", play: true }, "slide:start"]) {
      await post({ subject: "dynamo.set", t: "2s", play: false });
      await frame.waitForFunction(() => dynamo.moment().micros === 2_000_000, null, POLL);
      await post(play);
      await frame.waitForFunction(() => dynamo.moment().micros > 2_000_000, null, POLL);
    }
  });
});

journey("links, saved files and lessons of 678c2f7 open whole", async ({ page }) => {
  for (const line of lines("678c2f7/links.txt")) {
    const [name, fragment] = line.split(" ");
    await follow(page, fragment);
    assert.equal(await text(page), sample(`678c2f7/runs/${name}.txt`));
  }
  const saved = sample("678c2f7/saved/named-nodes.txt");
  await page.evaluate((saved) => dynamo.open(saved), saved);
  assert.equal(await file(page), content(saved));

  const [link] = lines("678c2f7/lesson-link.txt");
  await page.evaluate((hash) => { location.hash = hash; }, link);
  // This text is part of the link.
  await page.locator(".lesson").getByText("11:00, concurrent updates").first().waitFor();
  await showsView(page, "versions");
  assert.equal(await has(page, ".notice.is-error"), false);
});

hostJourney("a site that bundled embed.js of 678c2f7 shows its own lesson and selects views", async (visit) => {
  const md = new URLSearchParams(lines("678c2f7/lesson-link.txt")[0].slice(1)).get("md");
  const html = `<script src="embed.js"></script>
    <dynamo-playground home="${visit.origin}${BASE}" md="${md}" step="4" view="merkle"></dynamo-playground>`;
  await hosted(visit, { html, files: { "embed.js": sample("678c2f7/browser/embed.js") } }, async (page, frame) => {
    await frame.locator(".lesson").getByText("11:00, concurrent updates").first().waitFor();
    await showsView(frame, "merkle");
    await page.evaluate(() => frames[0].postMessage({ subject: "dynamo.set", view: "gossip" }, "*"));
    await showsView(frame, "gossip");
  });
});

journey("a practice set and a tune link of c7d3a3f open with their results and inputs", async ({ page, origin }) => {
  const stored = json("c7d3a3f/browser/local-storage.json");
  await page.evaluate((stored) => { Object.assign(localStorage, stored); }, stored);
  const [id] = stored["dynamo.results"].split(" ");
  await page.goto("about:blank");
  await opened(page, `${origin}${BASE}#${id}&step=1`);
  // Only a problem that has been answered shows a verdict.
  await page.locator(".lesson-verdict").waitFor();
  const link = lines("c7d3a3f/tune-links.txt").at(-1);
  await page.evaluate((hash) => { location.hash = hash; }, link);
  const p99 = new URLSearchParams(link).get("p99");
  await page.waitForFunction((p99) => [...document.querySelectorAll(".tune input")].some((it) => it.value === p99), p99);
  assert.equal(await has(page, ".notice.is-error"), false);
});

hostJourney("a site that bundled embed.js of c7d3a3f shows the problems of its seed", async (visit) => {
  const html = `<script src="embed.js"></script>
    <dynamo-playground home="${visit.origin}${BASE}" practice="clocks:1" seed="7"></dynamo-playground>`;
  const problem = sample("c7d3a3f/practice/seed-7.txt").split("========\n").find((it) => /\[n\d:\d/.test(it));
  await hosted(visit, { html, files: { "embed.js": sample("c7d3a3f/browser/embed.js") } }, async (page, frame) => {
    await frame.locator(".problem-statement").getByText(problem.match(/\[n\d:.*?\]/)[0]).first().waitFor();
  });
});
