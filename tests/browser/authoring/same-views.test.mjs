// What an author sees of a step is what students and a handout get.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, go, tool } from "../helpers/page.mjs";
import { field, list, row } from "../helpers/step-list.mjs";
import { opened } from "../helpers/support.mjs";
import { FREE, mode, perform, rendered } from "../helpers/views.mjs";

const CLICKS = {
  "One key": ["Put", "Crash a replica", "Put"],
  "All keys": ["Add keys", "128", "Add node"],
  "Merkle": ["Add keys", "Miss a write", "Compare trees"],
  "Gossip": ["Add node"],
};

// The headlines and numbers of a step. A smaller picture may abbreviate its other labels.
const figures = (root) => root.evaluate((root) => {
  const parts = root.querySelectorAll(".headline, .shares li, .key-counts li, .moves tr, .tree-notes tr");
  const trees = root.querySelector(".trees svg")?.getAttribute("aria-label").split(". ")[0];
  const key = root.querySelector(".stage .key-name:not(.other)")?.textContent;
  return [trees, key, ...[...parts].filter((part) => !part.closest(".trees")).map((part) => part.textContent)].filter(Boolean);
});

async function select(page, step) {
  if (await row(page, step).getAttribute("aria-expanded") === "false") await row(page, step).click();
}

for (const [name, clicks] of Object.entries(CLICKS)) {
  journey(`${name}: each step has the same headline and figures in the editor, the lesson and the handout`, FREE, async ({ page, url }) => {
    await mode(page, name);
    if (name === "All keys") for (const view of ["Replicas", "Load"]) await page.getByRole("tab", { name: view }).click();
    for (const click of clicks) await perform(page, click);
    await tool(page, "Edit steps");
    await field(page, "Title").fill(name);
    const count = await list(page).locator(".step-row").count();
    await select(page, count);
    await list(page).getByRole("radio", { name: "Predict" }).check();
    for (const label of ["Question", "Option 1", "Option 2"]) await field(page, label).fill(label);
    await field(page, "Option 1 is correct").check();
    const authored = [];
    for (let step = 1; step <= count; step += 1) {
      await select(page, step);
      authored.push(await figures((await rendered(page)).locator("main")));
      // Playback rests only at a step that has a text.
      if (step < count) await field(page, "Caption").fill(`Caption ${step}`);
    }
    assert.ok(authored.some((step) => step.length > 0));

    await button(page, "Try as a student").click();
    await page.waitForURL(/#md=/);
    const lesson = page.url().split("#")[1].replace(/&step=\d+/, "");
    await opened(page, url.replace("#free", `?embed#${lesson}`));
    for (let step = 1; step <= count; step += 1) {
      if (step > 1) await go(page, `${lesson}&step=${step}`);
      await (step === count ? page.getByRole("button", { name: "Option 1" }) : button(page, "See what happens")).click();
      await button(page, "Play").waitFor();
      await expect.poll(() => figures(page.locator("main")), `step ${step}`).toEqual(authored[step - 1]);
    }

    await opened(page, url.replace("#free", `?print#${lesson}`));
    const pictures = page.locator(".paper-picture");
    for (let step = 1; step <= count; step += 1) {
      const picture = step === count ? pictures.last() : pictures.nth(step - 1);
      assert.deepEqual(await figures(picture), authored[step - 1], `step ${step}`);
    }
    await expect(page.locator("main")).not.toContainText("Select a key");
  });
}

journey("an author sees an exercise's controls, and chooses among the five modes", FREE, async ({ page }) => {
  await mode(page, "Merkle");
  for (const click of CLICKS.Merkle) await perform(page, click);
  await tool(page, "Edit steps");
  await list(page).getByRole("radio", { name: "Do it themselves" }).check();
  await expect(list(page).locator(".step-controls")).toContainText("Repair");
  await expect(page.locator("#step-mode option")).toHaveText(["One key", "All keys", "Traffic", "Merkle", "Gossip"]);
  await expect(page.locator("#step-mode")).toHaveValue("merkle");
  await list(page).getByRole("radio", { name: "Students watch" }).check();
  await button(list(page), "Share").click();
  await expect(page.locator("#embed-mode option")).toContainText(Object.keys(CLICKS));
});
