// The tutorial's picture is drawn from a real run, as anybody can export it. `cargo xtask picture` draws
// it anew.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { journey } from "./journey.mjs";

// A hint for n3 is kept and its acknowledgement travels back.
const MOMENT = "&t=137ms";

for (const [theme, ending] of [["light", ""], ["dark", "-dark"]]) {
  const hash = `?theme=${theme}#open=the-write-that-survives${MOMENT}`;
  journey(`the tutorial's ${theme} picture is what the page draws`, { hash }, async ({ page }) => {
    const file = new URL(`../../web/assets/the-write-that-survives${ending}.svg`, import.meta.url);
    const drawn = await page.evaluate(() => dynamo.picture());
    if (process.env.WRITE) writeFileSync(file, drawn);
    assert.equal(readFileSync(file, "utf8"), drawn);
  });
}
