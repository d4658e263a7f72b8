// What commit 2c5835c stored and published works with today's page. `crates/dynamo-session/tests/released.rs` opens its
// files and links.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, text } from "../helpers/page.mjs";
import { lines, reloadInto, sample } from "../helpers/released.mjs";
import { field } from "../helpers/step-list.mjs";

journey("tabs of 2c5835c keep their questions, draft and captions, and window.dynamo its poster", { hash: "#free" }, async ({ page, origin }) => {
  const script = (saved) => saved.slice(saved.indexOf("dynamo 1"), saved.indexOf("show at"));
  const lesson = await reloadInto(page, origin, "2c5835c/browser/lesson.json");
  assert.equal(await text(page), script(lesson["dynamo.run"]));
  await expect(field(page, "Title")).toHaveValue("Week 7: when is a read stale?");
  await button(page, "Edit as Markdown").click();
  await expect(page.locator("dialog textarea")).toHaveValue(lesson["dynamo.draft"]);

  const missing = (names) => names.filter((it) => typeof dynamo[it] !== "function");
  assert.deepEqual(await page.evaluate(missing, lines("2c5835c/window-dynamo.txt")), []);
  const [then, now] = await page.evaluate((released) => [released, dynamo.poster()].map((svg) => {
    const root = new DOMParser().parseFromString(svg, "image/svg+xml").documentElement;
    const labels = [...root.querySelectorAll("text")].map((it) => it.textContent);
    return [root.namespaceURI, root.hasAttribute("viewBox"), [...new Set(labels.filter((it) => /^[nc]\d$/.test(it)))].sort()];
  }), sample("2c5835c/browser/poster.svg"));
  assert.ok(then[2].includes("n5"));
  assert.deepEqual(now, then);

  const example = await reloadInto(page, origin, "2c5835c/browser/changed-example.json");
  assert.equal(await text(page), script(example["dynamo.run"]));
  await button(page, "Free play").click();
  assert.equal(await text(page), script(lesson["dynamo.run"]));
});
