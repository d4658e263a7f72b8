// A merge that was begun in a released version keeps its choices and its typed text.
import assert from "node:assert/strict";
import { eventually, expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, text } from "../helpers/page.mjs";
import { commands, fileOfTab, json, reloadInto, samples } from "../helpers/released.mjs";

async function puts(page, value) {
  await button(page, "Put merged value").click();
  await eventually(async () => expect(await text(page)).toContain(JSON.stringify(value)));
}

// A sample that is not listed has a choice in every row, and `merged` is the value that its release put.
const DRAFTS = {
  "fc42db3": async (page) => {
    await puts(page, '{"name":"Zoë M.","plan":"team"}');
    // This tab also had shortcuts turned off.
    await page.keyboard.press("Escape");
    await page.getByRole("banner").getByRole("button", { name: "Tools" }).click();
    await button(page, "Help and shortcuts").click();
    await expect(page.getByRole("dialog").getByRole("switch")).not.toBeChecked();
  },
  "d9ca3ba": async (page, row) => {
    await expect(row("plan").getByRole("radio", { name: "team" })).toBeChecked();
    await expect(row("note").getByRole("textbox")).toHaveValue("called and wrote");
    await expect(row("tags: old").getByRole("radio", { name: "no old" })).toBeChecked();
    await expect(row("cart: lamp.qty").getByRole("textbox")).toHaveValue("4");
    // That release had a row for each version of this record.
    await expect(row("team: b@example.org.role").getByRole("radio", { checked: true })).toHaveCount(0);
    await expect(page.locator(".merge .is-end")).toContainText("“Zürich”");
  },
  "42d8ea8": async (page, row) => {
    await expect(row("plan").getByRole("radio", { name: "team" })).toBeChecked();
    await expect(row("note").getByRole("textbox")).toHaveValue("called from Zürich");
    await expect(row("visits").getByRole("textbox")).toHaveValue("43");
    await expect(row("address").getByRole("radio", { name: "Oak" })).toBeChecked();
    await expect(row("tags: old").getByRole("radio", { name: "no old" })).toBeChecked();
    await expect(row("tags: blue").getByRole("radio").first()).toBeVisible();
    await expect(row("tags: blue").getByRole("radio", { checked: true })).toHaveCount(0);
    await expect(row("cart: lamp.qty").getByRole("textbox")).toHaveValue("4");
  },
};

for (const { path, release } of [...samples("browser/merge.json"), ...samples("browser/*-merge.json")]) {
  const tab = json(path);
  journey(`the merge draft in ${path} keeps its choices and its typed text`, { hash: tab.hash }, async ({ page }) => {
    await reloadInto(page, tab);
    assert.deepEqual(commands(await text(page)), commands(fileOfTab(tab.session)));
    const row = (name) => page.locator(".merge").getByRole("group", { name, exact: true });
    if (DRAFTS[release]) await DRAFTS[release](page, row);
    else await puts(page, tab.merged);
  });
}
