// Runs and lessons as figures on paper.
import { expect } from "./expect.mjs";
import { journey } from "./journey.mjs";
import { button } from "./page.mjs";
import { opened } from "./support.mjs";
import { FREE, openAt, view } from "./views.mjs";

journey("a run and a lesson print as captioned figures, each with its view", FREE, async ({ page, url }) => {
  await openAt(page, "setup nodes=3\n# First <b>tea</b>\nat 1s c1 put k tea\n# Then jam\nat 2s c1 put k jam", 0);
  await view(page, "Replicas");
  await button(page, "Share").click();
  await opened(page, await page.getByRole("link", { name: "Print all steps" }).getAttribute("href"));
  await page.emulateMedia({ media: "print" });
  await expect(page.locator("figcaption")).toHaveText(["First <b>tea</b>", "Then jam"]);
  await expect(page.locator("figure table")).toContainText(["A tea", "B jam"]);
  await opened(page, url.replace("#free", "?print#lesson=when-the-last-write-wins"));
  await expect(page.locator("figure .levels").first()).toContainText("B milk, bread");
});
