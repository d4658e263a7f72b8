// A lesson can be compared with itself under another setting, and only the student's run is graded.
import { join } from "node:path";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, seek, tool } from "../helpers/page.mjs";

const LESSON = join(import.meta.dirname, "../../../crates/dynamo-session/tests/driver/a-hint-under-traffic.md");

journey("explaining a request of the compared run earns no point", { hash: "#free" }, async ({ page }) => {
  await tool(page, "Script");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.locator(".file-actions button").first().click()]);
  await chooser.setFiles(LESSON);
  await page.waitForURL(/#md=/);
  await seek(page, 4e6);
  const totals = page.getByRole("region", { name: "Totals" });
  await totals.getByRole("combobox", { name: "Same run with…" }).selectOption("sloppy quorum");
  await button(page, "More about the chart").click();
  await totals.getByRole("table", { name: "sloppy quorum" }).getByRole("button", { name: /why\?$/ }).last().click();
  await expect(page.getByText("The ring shows the run with sloppy quorum")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(totals).toBeVisible();
  await expect(page.getByText("Worth 1 point")).toBeVisible();
  await expect(page.getByText("You earned")).toHaveCount(0);
});
