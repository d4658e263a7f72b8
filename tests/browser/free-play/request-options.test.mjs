// The fields under "More options" apply to the put of a merge, too.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { ask, button, more, rested, text } from "../helpers/page.mjs";
import { perform } from "../helpers/views.mjs";

for (const [name, hash, width] of [["a laptop", "#free", 1280], ["a phone", "#free", 390], ["an embed", "?embed#free", 700]]) {
  journey(`a merge has the chosen node and W in ${name}`, { hash, viewport: { width, height: 640 } }, async ({ page }) => {
    await ask(page, "Put", { value: "dog" });
    await rested(page);
    await ask(page, "Put", { client: "c2", value: "cat" });
    await rested(page);
    await perform(page, "Get");
    await more(page);
    await page.getByTitle("More options").click();
    await page.getByLabel("Send to").selectOption("n3");
    await page.getByLabel("W for put").fill("3");
    await page.getByTitle("More options").click();
    await button(page, "Merge siblings").click();
    await button(page, /^Union/).click();
    await perform(page, "Put merged value");
    assert.match(await text(page), /put basket "cat, dog"(?=.* via n3)(?=.* w=3)/);
  });
}
