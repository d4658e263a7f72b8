// Share tells a teacher how large a SCORM package is, because their platform has an upload limit.
import assert from "node:assert/strict";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { journey } from "../helpers/journey.mjs";
import { button } from "../helpers/page.mjs";
import { DIST } from "../helpers/support.mjs";

journey("Share states the size of the package that it makes, which reuses the published module", { hash: "#lesson=gossip" }, async ({ page }) => {
  await button(page, "Share").click();
  const stated = await page.getByText(/^The SCORM package has about/).innerText();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "SCORM package").click()]);
  const path = await download.path();
  const megabytes = Number(stated.match(/([\d.]+) MB/)[1]);
  assert.ok(Math.abs(statSync(path).size / 1e6 - megabytes) < 0.1, `${stated} It has ${statSync(path).size} bytes.`);
  const html = Buffer.from(unzipSync(readFileSync(path))["playground.html"]);
  const published = readdirSync(DIST).find((name) => name.endsWith(".wasm.js"));
  assert.ok(html.includes(readFileSync(join(DIST, published))), "The page compressed the module again.");
});
