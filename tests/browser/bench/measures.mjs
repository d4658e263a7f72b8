// One round of each measure but the frame times. Each returns `{ label: figure }`.
import assert from "node:assert/strict";
import { quantile } from "./rounds.mjs";
import { inTab } from "./tools.mjs";

// A phone's network: round trip in milliseconds, throughput in bytes per second.
const MOBILE = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 };
const BROADBAND = { offline: false, latency: 20, downloadThroughput: 3_750_000, uploadThroughput: 1_250_000 };
// Both builds get the same cluster, whatever their free play starts with.
const IDLE = "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\n";
// About 120,000 events.
const LONG = `dynamo 1
# A long run
setup nodes=7 n=3 r=2 w=2 seed=3 loss=0.02
at 0s workload clients=4 rate=100 reads=0.5 keys=10 length=30s
at 5s crash n3
at 12s restart n3
until 30s
`;
// Times in microseconds that jump back and forth over the whole long run.
const TARGETS = Array.from({ length: 60 }, (_, index) => ((index + 1) * 37 % 61) * 490_000);

// The server compresses a file on its first request, which must not count.
const warm = (build) => (build.site.warm ??= inTab(build, IDLE, () => {}));

// Milliseconds from the start of a visit until the first frame of the running program.
async function untilItResponds(page, url) {
  await page.goto(url, { waitUntil: "domcontentloaded", timeout: 120_000 });
  return page.evaluate(() => window.bench.responds);
}

// Calls `measure` with a tab that has a phone's CPU, this network and an empty cache.
const withNetwork = (build, network, measure) => inTab(build, null, async ({ page, devtools, throttle }) => {
  await throttle();
  await devtools.send("Network.emulateNetworkConditions", network);
  return measure(page);
});

export async function load(build) {
  await warm(build);
  const { url } = build.site;
  const [slow, repeat] = await withNetwork(build, MOBILE, async (page) => {
    const first = await untilItResponds(page, url);
    await page.goto("about:blank");
    const second = await untilItResponds(page, url);
    const transferred = await page.evaluate(() => performance.getEntriesByType("resource").find((it) => it.name.endsWith(".wasm")).transferSize);
    assert.equal(transferred, 0, "The repeat visit did not take the module from the cache.");
    return [first, second];
  });
  return {
    "slow first visit, until it responds, ms": slow,
    "repeat visit, until it responds, ms": repeat,
    "fast first visit, until it responds, ms": await withNetwork(build, BROADBAND, (page) => untilItResponds(page, url)),
  };
}

// A lesson in the single file, which a SCORM package contains too. The network is not throttled.
export async function homework(build) {
  await warm(build);
  return inTab(build, null, async ({ page, throttle }) => {
    await throttle();
    return { "homework, until it responds, ms": await untilItResponds(page, `${build.site.url}playground.html#lesson=n-r-and-w`) };
  });
}

// Presses the tour's button as soon as it is painted.
export async function press(build) {
  await warm(build);
  return withNetwork(build, MOBILE, async (page) => {
    await page.addInitScript(() => {
      window.pressed = (async () => {
        const button = () => document.querySelector(".tour .next");
        const isReady = () => button()?.checkVisibility() && performance.getEntriesByName("first-contentful-paint").length > 0;
        while (!isReady()) await new Promise((later) => setTimeout(later, 50));
        await window.bench.time(() => button().click(), () => document.querySelector(".caption")?.textContent.includes("crash"));
        return performance.now();
      })();
    });
    await page.goto(build.site.url, { waitUntil: "domcontentloaded" });
    return { "first press, until its result, ms": await page.evaluate(() => window.pressed) };
  });
}

export async function paint(build) {
  await warm(build);
  return withNetwork(build, MOBILE, async (page) => {
    await page.goto(build.site.url, { waitUntil: "commit" });
    const entry = () => performance.getEntriesByName("first-contentful-paint")[0]?.startTime;
    // Polling from the start would compete with the page for the CPU.
    await page.waitForLoadState("domcontentloaded");
    return { "first paint, ms": await (await page.waitForFunction(entry, null, { polling: 100 })).jsonValue() };
  });
}

// Until the article's text and its first poster are painted on a phone.
export async function article(build) {
  await warm(build);
  return withNetwork(build, MOBILE, async (page) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await page.addInitScript(() => {
      window.readable = (async () => {
        await new Promise((painted) => new PerformanceObserver(painted).observe({ type: "paint", buffered: true }));
        const hasPicture = () => document.querySelector("figure img")?.complete;
        await window.bench.time(() => {}, hasPicture);
        return performance.now() / 1000;
      })();
    });
    await page.goto(`${build.site.url}chapter.html`, { waitUntil: "domcontentloaded" });
    return { "article, text and first picture, s": await page.evaluate(() => window.readable) };
  });
}

// Presses Put, and returns the milliseconds until the first result and the median until the first feedback.
async function puts(page) {
  const put = await page.getByRole("button", { name: "Put", exact: true }).elementHandle();
  const { result, feedback } = await put.evaluate(async (put) => {
    const { time } = window.bench;
    const hasSucceeded = () => document.querySelector(".answer .is-ok");
    const response = () => document.querySelector(".answer")?.textContent;
    // This includes the animation of the request, which would hide a slow click handler.
    const result = await time(() => put.click(), hasSucceeded);
    const feedback = [];
    for (let second = 1; second <= 15; second += 1) {
      await time(() => dynamo.seek(second * 1e6), hasSucceeded);
      const before = response();
      feedback.push(await time(() => put.click(), () => response() !== before));
    }
    return { result, feedback };
  });
  return { result, feedback: quantile(feedback, 0.5) };
}

export const click = (build) => inTab(build, IDLE, async ({ page, throttle }) => {
  await throttle();
  const { result, feedback } = await puts(page);
  return { "click to first feedback, ms": feedback, "click to result, ms": result };
});

// A visit and a click with 200 titled documents in storage.
export const documents = (build) => inTab(build, IDLE, async ({ page, throttle }) => {
  const count = await page.evaluate((idle) => {
    const steps = Array.from({ length: 8 }, (_, step) => `# ${"A caption. ".repeat(15)}\nat ${step}ms c1 put k${step} v\n`);
    for (let week = 1; week <= 200; week += 1) {
      dynamo.open(`${idle.replace("\n", `\n# Week ${week}\n`)}${steps.join("")}until 10ms\n`);
      dynamo.act("crash n1");
    }
    return Object.keys(localStorage).filter((it) => /^dynamo\.(document|work)\./.test(it)).length;
  }, IDLE);
  assert.equal(count, 200, `${count} documents are stored.`);
  await page.goto("about:blank");
  await throttle();
  const start = await untilItResponds(page, `${build.site.url}#free`);
  await page.evaluate((idle) => dynamo.open(idle), IDLE);
  const { feedback } = await puts(page);
  return { "repeat visit, 200 documents, ms": start, "click to first feedback, 200 documents, ms": feedback };
});

// "What can go wrong?", as a multiple of the first feedback of a click in the same tab.
export const risks = (build) => inTab(build, IDLE, async ({ page, throttle }) => {
  await throttle();
  const { feedback } = await puts(page);
  await page.evaluate(() => dynamo.seek(16e6));
  const r = await page.getByRole("combobox", { name: /^R:/ }).elementHandle();
  const { opens, follows } = await r.evaluate(async (r) => {
    const { time } = window.bench;
    const side = () => document.querySelector(".tool").textContent;
    // A closed tool stays in the page, hidden.
    const isOpen = () => document.querySelector(".tool:not([hidden]) .risks") !== null;
    const open = () => [...document.querySelectorAll(".desk button")].find((it) => /What can go wrong\?|Reads can be stale/.test(it.textContent)).click();
    const close = () => document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "Escape", bubbles: true }));
    const choose = () => {
      r.value = String(Number(r.value) % 3 + 1);
      r.dispatchEvent(new Event("change", { bubbles: true }));
    };
    const [opens, follows] = [[], []];
    for (let round = 0; round < 9; round += 1) {
      if (isOpen()) await time(close, () => !isOpen());
      // With another R, the panel cannot reuse its answers.
      await time(choose, () => true);
      opens.push(await time(open, isOpen));
      const before = side();
      follows.push(await time(choose, () => isOpen() && side() !== before));
    }
    return { opens, follows };
  });
  return {
    "risks, opening, in clicks": quantile(opens, 0.5) / feedback,
    "risks, a new R, in clicks": quantile(follows, 0.5) / feedback,
  };
});

// The median time to open "Why?" for the last result before a simulation time.
async function opensWhy(page, micros) {
  const times = await page.evaluate(async (micros) => {
    const { time } = window.bench;
    const link = () => document.querySelector(".answer .why");
    const isOpen = () => document.querySelector(".explanation .reason") !== null;
    const close = () => document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "Escape", bubbles: true }));
    await time(() => dynamo.seek(micros), link);
    const times = [];
    // A closed explanation is forgotten, so each round computes it again.
    for (let round = 0; round < 7; round += 1) {
      times.push(await time(() => link().click(), isOpen));
      await time(close, () => !isOpen() && link());
    }
    return times;
  }, micros);
  return quantile(times, 0.5);
}

// "Why?" for unflagged results, as a multiple of the first feedback of a click in the same tab.
export const why = (build) => inTab(build, IDLE, async ({ page, throttle }) => {
  await throttle();
  const { feedback } = await puts(page);
  const figures = {};
  for (const [name, start, traffic] of [["", 0, ""], [" after traffic", 60, "at 0s workload clients=3 rate=100 reads=0.5 keys=20 skew=0 length=unlimited\n"]]) {
    const requests = `at ${start}s c1 put basket milk\nat ${start + 1}s c1 get basket\nuntil ${start + 2}s\n`;
    await page.evaluate((script) => dynamo.open(script), IDLE + traffic + requests);
    for (const [second, verb] of ["put", "get"].entries()) {
      figures[`why, a ${verb}${name}, in clicks`] = await opensWhy(page, (start + second + 0.5) * 1e6) / feedback;
    }
  }
  return figures;
});

// The first feedback of a replay, as a multiple of that of a click in the same tab.
export const replay = (build) => inTab(build, IDLE, async ({ page, throttle }) => {
  await throttle();
  const { feedback } = await puts(page);
  await page.getByRole("switch", { name: "Sloppy quorum" }).click();
  const times = [];
  for (let round = 0; round < 7; round += 1) {
    const offer = await page.getByRole("button", { name: /^What if/ }).elementHandle();
    times.push(await offer.evaluate((offer) => window.bench.time(() => offer.click(), () => document.querySelector(".replay") !== null)));
    await page.locator(".replay-ring svg").first().waitFor();
    await page.getByRole("button", { name: "Back to your run" }).click();
  }
  return { "replay, first feedback, in clicks": quantile(times, 0.5) / feedback };
});

const seekTimes = (page) => page.evaluate(async (targets) => {
  const slider = document.querySelector(".timebar input[type=range]");
  const times = [];
  for (const micros of targets) {
    // The slider rounds to less than a pixel.
    const isShown = () => Math.abs(slider.value - micros) < slider.max / innerWidth;
    times.push(await window.bench.time(() => dynamo.seek(micros), isShown));
  }
  return times;
}, TARGETS);

export const seek = (build) => inTab(build, LONG, async ({ page }) => (
  { "seek, p95, ms": quantile(await seekTimes(page), 0.95) }
));

// Wasm memory never shrinks, so its size is its peak.
export const memory = (build) => inTab(build, LONG, async ({ page, devtools }) => {
  await seekTimes(page);
  await devtools.send("HeapProfiler.collectGarbage");
  const { usedSize } = await devtools.send("Runtime.getHeapUsage");
  const wasm = await page.evaluate(() => window.bench.memories.map(({ buffer }) => buffer.byteLength).reduce((a, b) => a + b));
  return { "memory, MB": (wasm + usedSize) / 1e6 };
});
