// A lesson on a projector and on paper. `crates/dynamo-session/tests/steps/lecture.rs` has the order of all slides.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, clean, fits, rested } from "../helpers/page.mjs";
import { hosted } from "../helpers/released.mjs";
import { platform, recorded, responded } from "../helpers/scorm.mjs";
import { teach } from "../helpers/step-list.mjs";
import { opened } from "../helpers/support.mjs";
import { FREE } from "../helpers/views.mjs";

const slide = (page) => page.locator(".slide");

async function press(page) {
  await button(page, "Next step").press("PageDown");
  await rested(page);
}

async function pressUntil(page, text, check = async () => {}) {
  for (let presses = 0; !text.test(await slide(page).textContent()); presses += 1) {
    assert.ok(presses < 20, `no slide has ${text}`);
    await press(page);
    await check();
  }
}

journey("a lesson made by clicking is presented and printed", FREE, async ({ page }) => {
  await teach(page);
  await button(page, "Present").click();
  await expect(slide(page)).toContainText("Three replicas store the basket.");
  await pressUntil(page, /Question 1/);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("The write to n3 is held. Does the put wait for it?");
  await expect(slide(page).getByRole("listitem")).toHaveText(["1 No, two replicas are enough.", "2 Yes, until n3 has it."]);
  await press(page);
  await expect(slide(page).locator(".is-right")).toContainText("No, two replicas");
  await clean(page, "an answer");
  await pressUntil(page, /Exercise 1/);
  await expect(slide(page)).not.toContainText("through n3");
  await press(page);
  await expect(slide(page)).toContainText("c2 gets basket through n3.");
  await button(page, "Exit").click();

  await button(page.getByRole("banner"), "Share").click();
  await opened(page, await page.getByRole("link", { name: "Print all steps" }).getAttribute("href"));
  await page.emulateMedia({ media: "print" });
  await expect(page.getByText("Three replicas store the basket.")).toHaveCount(1);
  await expect(page.getByText("Setting changed: R = 1.")).toHaveCount(1);
  await expect(page.locator(".paper-answers")).toContainText("c2 gets basket through n3.");
  await expect(page.locator("article > .paper-step figure")).toHaveCount(3);
  for (const step of await page.locator("section:has(> figure)").all()) await expect(step).toHaveCSS("break-inside", "avoid");
  const pages = (await page.pdf({ format: "A4" })).toString("latin1").match(/\/Type \/Page\b/g).length;
  assert.ok(pages <= await page.locator("figure").count() / 2 + 1, `${pages} pages`);
});

for (const [width, height] of [[1024, 768], [1920, 1080]]) {
  journey(`every slide of a lesson fits ${width}×${height}`, { hash: "#lesson=two-writers-two-values", viewport: { width, height } }, async ({ page }) => {
    await page.keyboard.press("p");
    await pressUntil(page, /still be concurrent/, async () => {
      await expect.poll(() => slide(page).evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
      const size = await slide(page).evaluate((it) => parseFloat(getComputedStyle(it).fontSize));
      assert.ok(size >= height / 48, `the text has ${size} px`);
      await fits(page);
    });
  });
}

journey("presenting shows no graded answer in SCORM, and all of them with `clicker`", { hash: "#lesson=two-writers-two-values&step=5" }, async (visit) => {
  await button(visit.page, "Share").click();
  const [file] = await Promise.all([visit.page.waitForEvent("download"), button(visit.page, "SCORM package").click()]);
  await hosted(visit, platform(readFileSync(await file.path())), async (host, frame) => {
    await responded(frame);
    const before = await recorded(host);
    await button(frame, "Present").click();
    await pressUntil(frame, /This task is graded/);
    await press(frame);
    await expect(slide(frame)).toContainText("create a third sibling");
    await expect(frame.locator(".solution")).toHaveCount(0);
    await button(frame, "Exit").click();
    // Outside the presentation, the same key does not skip the exercise either.
    await button(frame, "Present").press("PageDown");
    await rested(frame);
    await expect(frame.locator(".lesson-place")).toHaveText(/\b5 of 5/);
    assert.deepEqual(await recorded(host), before);
  });
  await opened(visit.page, visit.url.replace("#", "?embed&clicker#"));
  await button(visit.page, "Present").click();
  await pressUntil(visit.page, /as a blind write/);
  await pressUntil(visit.page, /✓/);
});

journey("a step about the health chart has it on its slide", { hash: "#lesson=a-busy-friday&step=9" }, async ({ page }) => {
  await page.keyboard.press("p");
  await expect(slide(page)).toContainText("The day in one chart");
  await expect(page.locator(".health-chart text").first()).toBeInViewport();
});
