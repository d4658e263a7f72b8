// Runs and lessons as figures on paper.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { inside } from "../helpers/hosts.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { button, tool } from "../helpers/page.mjs";
import { opened, openTab, serveText } from "../helpers/support.mjs";
import { FREE, openAt, view } from "../helpers/views.mjs";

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

hostJourney("a long course page prints each figure at the moment that it is about, loaded or not", async ({ browser, origin, url }) => {
  const [documented] = readFileSync(new URL("../../../docs/embedding.md", import.meta.url), "utf8").match(/<iframe.*/);
  const line = (fragment) => documented.replace("https://HOST/", url).replace(/#[^"]*/, `#${fragment}`);
  const unseen = {
    "open=sloppy-against-strict": /sloppy quorum: \d failed, \d{2,} stale[^]*strict quorum: \d{2,} failed, 0 stale/,
    "open=the-write-that-survives": /hint for n3/,
    "open=merkle-repair": /differ/,
    "lesson=the-hint-that-comes-home": /hint for n3/,
  };
  const host = await serveText(`<!doctype html>${line("open=the-write-that-survives")}<p style="height: 9000px"></p>${Object.keys(unseen).map(line).join("")}`);
  const { page, problems } = await openTab(browser, [origin, host.origin]);
  try {
    await page.goto(host.origin);
    for (const [index, expected] of Object.values(unseen).entries()) {
      const poster = page.locator("iframe").nth(index + 1).contentFrame().locator(".poster img");
      const src = await poster.evaluate((it) => it.decode().then(() => it.src));
      assert.match(await (await fetch(src)).text(), expected);
    }
    const loaded = await inside(page.locator("iframe").first());
    await loaded.evaluate(() => addEventListener("beforeprint", () => { globalThis.printed = document.querySelector(".stage-field").textContent; }));
    await page.pdf({ pageRanges: "1" });
    assert.match(await loaded.evaluate(() => globalThis.printed), /hint for n3/);
    // On the screen it still waits at its beginning.
    await expect(button(loaded, "Watch this run")).toBeVisible();
    assert.deepEqual(problems, []);
  } finally {
    host.stop();
  }
});

journey("Present shows a step's view although Tools was open", { hash: "#open=figure-3" }, async ({ page }) => {
  for (const present of [() => tool(page, "Present"), () => page.keyboard.press("p")]) {
    await button(page, "Tools").click();
    await expect(page.locator(".views")).toBeHidden();
    await present();
    await expect(page.locator("[data-presenting] .views")).toBeVisible();
    await button(page, "Exit").click();
  }
});
