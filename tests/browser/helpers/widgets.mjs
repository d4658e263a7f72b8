// Four widgets as a teacher makes them, only by clicking, and what a reader does with each.
import { expect } from "./expect.mjs";
import { button, tool } from "./page.mjs";
import { opened } from "./support.mjs";
import { mode, perform } from "./views.mjs";

export const shareField = (page, name) => page.getByRole("dialog").getByLabel(name, { exact: true });

// The names of the buttons in a widget's row.
export const rowButtons = (frame) => frame.locator(".action-row .button:visible").allInnerTexts();

const tick = async (page, names, isTicked) => {
  for (const name of names) await shareField(page, name).setChecked(isTicked);
};

export const WIDGETS = [
  {
    title: "Hinted handoff",
    hash: "#open=figure-2&t=end",
    buttons: ["Put", "Get", "Crash", "Restart"],
    async use(frame) {
      for (const name of ["Crash a replica", "Put"]) await perform(frame, name);
      await expect(frame.locator(".result-line")).toContainText("Put succeeded");
      await expect(frame.locator(".stage-field")).toContainText("hint");
      await perform(frame, "Restart a node");
      await expect(frame.locator(".stage-field")).not.toContainText("hint for");
    },
  },
  {
    title: "Vector clocks",
    hash: "#open=figure-3&t=end",
    choose: (page) => tick(page, ["Crash"], false),
    buttons: ["Put", "Get"],
    async use(frame) {
      await expect(frame.locator(".views")).toContainText("[Sx:3, Sy:1, Sz:1]");
      await frame.getByRole("textbox", { name: "Value" }).fill("D6");
      await perform(frame, "Put");
      await expect(frame.locator(".views")).toContainText("D6");
    },
  },
  {
    title: "Merge by hand",
    hash: "#free",
    prepare: (page) => perform(page, "Put"),
    async choose(page) {
      await tick(page, ["Conflict"], true);
      await tick(page, ["Put", "Get", "Crash"], false);
    },
    buttons: ["Conflict"],
    async use(frame) {
      await button(frame, "Create a conflict").click();
      await perform(frame, "Put both");
      await button(frame, "Merge siblings").click();
      await frame.getByRole("button", { name: /^Union/ }).click();
      await frame.getByRole("button", { name: /^Put merged/ }).click();
      await expect(frame.locator(".result-line")).toContainText("Put succeeded");
      await expect(button(frame, "Merge siblings")).toHaveCount(0);
    },
  },
  {
    title: "Virtual nodes",
    hash: "#free",
    async prepare(page) {
      await mode(page, "All keys");
      for (const name of ["Add keys", "Try it"]) await perform(page, name);
    },
    buttons: ["1", "8", "32", "128"],
    async use(frame) {
      const current = frame.locator(".shares [aria-current]");
      await expect(current).toContainText("1 hashed token");
      await perform(frame, "128");
      await expect(current).toContainText("128 tokens");
      await perform(frame, "Reset");
      await expect(current).toContainText("1 hashed token");
    },
  },
];

// Makes a widget in a tab of the playground, and returns its line of HTML.
export async function make(page, url, { title, hash, prepare, choose }) {
  await page.goto("about:blank");
  await opened(page, url + hash);
  await prepare?.(page);
  await tool(page, "Share");
  await shareField(page, "Title").fill(title);
  await shareField(page, "Description").fill("");
  await shareField(page, "Controls").selectOption("Chosen ones");
  await choose?.(page);
  return shareField(page, "Embed code").inputValue();
}
