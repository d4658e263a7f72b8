// Programs that were written for `window.dynamo` of released versions still work.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { text } from "../helpers/page.mjs";
import { distinctLines, eachSample, fields, fileOfTab, json, lines, missing, sample } from "../helpers/released.mjs";

const BRANCHES = sample("0.2.0/saved/nested-branches.txt");

// The runs whose results have the fields that a release added.
const RUNS = {
  // A node's first scan reads its whole disk, so only a longer run has a scan of hints alone.
  "0.2.0": ["dynamo 1\nat 0s crash n3\nat 1s c1 put basket v\nat 7s restart n3\nuntil 9s\nshow at 9s\n", BRANCHES],
  "678c2f7": [`${sample("678c2f7/runs/new-syntax.txt")}show at 9s\n`],
  "c7d3a3f": [`${sample("c7d3a3f/runs/traffic.txt")}show at 2s\n`],
  "43bc9ec": [`${sample("43bc9ec/examples/merkle-repair.txt")}show at 6s\n`],
};

// The results of the `window.dynamo` functions that return something.
const results = (saved) => {
  dynamo.open(saved);
  const names = ["text", "file", "link", "branches", "moment", "picture", "names", "trace", "transcript", "traceHash"];
  return { ...Object.fromEntries(names.map((name) => [name, dynamo[name]()])), play: dynamo.play(dynamo.text()) };
};

// Their fields are listed in the page, because Playwright takes seconds to copy a long trace.
const resultFields = async (page, saved) => (await page.evaluateHandle(results, saved)).evaluate(fields);

journey("window.dynamo keeps its functions, the fields of their results and its poster", async ({ page }) => {
  const names = distinctLines("window-dynamo.txt");
  assert.deepEqual(await page.evaluate((names) => names.filter((name) => typeof dynamo[name] !== "function"), names), []);
  await eachSample("window-dynamo-fields.txt", async (path, release) => {
    const now = [];
    for (const saved of RUNS[release]) now.push(...await resultFields(page, saved));
    // The manual says that the names of protocol events can change.
    const promised = lines(path).filter((field) => !/^\.trace\[\]\.event\.(Client)?Noted\.fact\./.test(field));
    assert.deepEqual(missing(promised, now), []);
  });

  await page.evaluate((saved) => {
    dynamo.open(saved);
    dynamo.switch("pause n5");
    dynamo.seek(1_900_000, 0);
    dynamo.act("crash n1");
  }, BRANCHES);
  assert.match(await text(page), /^at 300ms pause n5$.*^at 1\.9s crash n1$/ms);

  await eachSample("browser/poster.svg", async (path, release) => {
    await page.evaluate((saved) => dynamo.open(saved), fileOfTab(json(`${release}/browser/lesson.json`).session));
    const [then, now] = await page.evaluate((released) => [released, dynamo.poster()].map((svg) => {
      const root = new DOMParser().parseFromString(svg, "image/svg+xml").documentElement;
      const labels = [...root.querySelectorAll("text")].map((it) => it.textContent).filter((it) => /^[nc]\d$/.test(it));
      return { namespace: root.namespaceURI, scales: root.hasAttribute("viewBox"), labels: [...new Set(labels)].sort() };
    }), sample(path));
    assert.ok(then.labels.includes("n5"));
    assert.deepEqual(now, then);
  });
});
