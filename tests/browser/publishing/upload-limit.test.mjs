// A teacher can upload every SCORM package to a platform with PHP's default settings.
import assert from "node:assert/strict";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { journey } from "../helpers/journey.mjs";
import { button } from "../helpers/page.mjs";
import { DIST } from "../helpers/support.mjs";
import { test } from "../suite.mjs";

// PHP allows 2 MiB. The rest is room for a teacher's own lesson.
const BUDGET = 2_050_000;

function assertFits(path) {
  const { size } = statSync(path);
  assert.ok(size <= BUDGET, `${path} has ${size} bytes, and may have at most ${BUDGET}.`);
}

test("the built-in packages have at most 2,050 KB", () => {
  const names = readdirSync(join(DIST, "scorm"));
  assert.ok(names.length > 0);
  for (const name of names) assertFits(join(DIST, "scorm", name));
});

journey("a package made in the page has at most 2,050 KB, and reuses the published module", { hash: "#lesson=gossip" }, async ({ page }) => {
  await button(page, "Share").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "SCORM package").click()]);
  const path = await download.path();
  assertFits(path);
  const html = Buffer.from(unzipSync(readFileSync(path))["playground.html"]);
  const published = readdirSync(DIST).find((name) => name.endsWith(".wasm.js"));
  assert.ok(html.includes(readFileSync(join(DIST, published))), "The page compressed the module again.");
});
