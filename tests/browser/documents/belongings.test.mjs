// A document keeps what is its own, and an embed the controls of its address.
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { ask, button, go, newCluster, rested } from "../helpers/page.mjs";
import { begun, opened } from "../helpers/support.mjs";
import { documents, yourWork } from "../helpers/work.mjs";

const FREE = { hash: "#free", reducedMotion: "reduce" };

journey("another document resets the request form, and a new cluster does not", FREE, async ({ page }) => {
  const value = page.locator("#put-value");
  await ask(page, "Put", { key: "session", value: "tok" });
  await rested(page);
  await value.fill("45");
  await newCluster(page);
  await expect(value).toHaveValue("45");
  await page.getByText("More options").click();
  await page.getByLabel("Send to").selectOption("n5");
  await ask(page, "Put", { key: "likes" });
  await rested(page);
  await value.fill("46");

  await yourWork(page);
  await button(documents(page).filter({ hasText: "session" }), "Open").click();
  await expect(page.locator("#put-key")).toHaveValue("session");
  await expect(value).toHaveValue(/^tok/);
  await expect(page.locator("#put-via")).toHaveValue("");
});

journey("Share remembers the controls and the start of a document's embed", FREE, async ({ page }) => {
  const field = (name) => page.getByRole("dialog").getByLabel(name, { exact: true });
  await ask(page, "Put", { value: "tea" });
  await rested(page);
  await button(page, "Share").click();
  await field("Controls").selectOption("Chosen ones");
  await field("Partition").check();
  await field("Start at").selectOption("Beginning");
  await button(page.getByRole("dialog"), "Close").click();

  await page.reload();
  await begun(page);
  await button(page, "Share").click();
  await expect(field("Embed code")).toHaveValue(/controls=put,get,crash,partition#/);
  await expect(field("Start at")).toHaveValue("beginning");
});

journey("an embed of free play keeps its controls in an example, until its host gives it another address", { blank: true }, async ({ page, url }) => {
  await opened(page, `${url.split("#")[0]}?embed#free`);
  await button(page, "More").click();
  await button(page, "Tools").click();
  await button(page, "Lessons").click();
  await page.locator(".topic-examples > summary").first().click();
  await page.getByRole("link", { name: "The write that survives" }).click();
  await page.getByRole("heading", { name: "The write that survives" }).waitFor();
  await button(page, "More").waitFor();

  await go(page, "open=figure-3");
  await page.getByRole("heading", { name: /^Figure 3/ }).waitFor();
  await expect(button(page, "More")).toHaveCount(0);
});
