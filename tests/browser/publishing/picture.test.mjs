// The animation in the README and the manual is exported from a real run. `cargo xtask picture`
// writes it again.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { journey } from "../helpers/journey.mjs";

for (const [theme, ending] of [["light", ""], ["dark", "-dark"]]) {
  const hash = `?theme=${theme}#open=the-write-that-survives&t=137ms`;
  journey(`the ${theme} animation of the README is what the page draws`, { hash }, async ({ page }) => {
    const drawn = await page.evaluate(() => (dynamo.seek(0), dynamo.animation()));
    const file = new URL(`../../../docs/hinted-handoff${ending}.svg`, import.meta.url);
    if (process.env.WRITE) writeFileSync(file, drawn);
    assert.equal(readFileSync(file, "utf8"), drawn);
  });
}
