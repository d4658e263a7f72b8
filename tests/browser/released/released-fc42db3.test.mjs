// What commit fc42db3 stored and published works with today's page. `crates/dynamo-session/tests/released.rs` opens its
// files and links.
import assert from "node:assert/strict";
import { eventually, expect } from "../helpers/expect.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { button, text } from "../helpers/page.mjs";
import { hosted, json, reloadInto, sample } from "../helpers/released.mjs";
import { BASE } from "../helpers/support.mjs";

const commands = (script) => script.match(/^at .*/gm);
const [FIRST, SECOND] = json("fc42db3/narrated-steps.json");

journey("tabs of fc42db3 keep their chapter, comparison and merge table when they reload into this version", { hash: "#free" }, async ({ page, origin }) => {
  async function reload(name) {
    const session = await reloadInto(page, origin, `fc42db3/browser/${name}.json`);
    assert.deepEqual(commands(await text(page)), commands(session["dynamo.run"]));
  }

  await reload("comparison");
  await expect(page.locator(".totals select")).toHaveValue(/R = 1.*W = 1/);

  await reload("merge");
  await button(page, "Put merged value").click();
  await eventually(async () => assert.ok((await text(page)).includes(JSON.stringify('{"name":"Zoë M.","plan":"team"}'))));
  await page.keyboard.press("Escape");
  await page.getByRole("banner").getByRole("button", { name: "Tools" }).click();
  await button(page, "Help and shortcuts").click();
  await expect(page.getByRole("dialog").getByRole("switch")).not.toBeChecked();

  await reload("chapter");
  await page.locator("button.next").click();
  await eventually(async () => assert.match(await text(page), /wipe n3\nat /));
});

hostJourney("the iframe line, embed.js and slides.js of fc42db3 show the captions of a script step by step", async (visit) => {
  const home = visit.origin + BASE;
  await hosted(visit, { html: sample("fc42db3/browser/iframes.txt").replace("narrated ", "").replace("https://HOST/", home) }, async (_, frame) => {
    await expect(frame.locator("#tab-messages")).toHaveAttribute("aria-selected", "true");
    assert.deepEqual(commands(await text(frame)), commands(sample("fc42db3/saved/narrated.txt")));
  });

  const script = sample("fc42db3/saved/narrated.txt").split("show at")[0].replaceAll("<", "&lt;");
  const html = `<meta charset="utf-8"><script src="embed.js"></script><script src="slides.js"></script>
    <section data-dynamo-clicker data-dynamo-home="${home}"><pre><code class="dynamo">${script}</code></pre></section>
    <script>
      var turns = [];
      DynamoSlides.init({
        getCurrentSlide: () => document.querySelector("section"), isOverview: () => false, isPaused: () => false,
        on() {}, next: () => turns.push("next"), prev: () => turns.push("prev"),
      });
    </script>`;
  const files = Object.fromEntries(["embed.js", "slides.js"].map((name) => [name, sample(`fc42db3/browser/${name}`)]));
  await hosted(visit, { html, files }, async (page, frame) => {
    await page.waitForFunction(() => document.querySelector("iframe").style.height !== "560px");
    await page.keyboard.press("PageUp");
    await page.waitForFunction(() => globalThis.turns.join() === "prev");
    for (const { caption } of [FIRST, SECOND]) {
      await page.keyboard.press("PageDown");
      await expect(frame.locator(".caption")).toHaveText(caption);
    }
  });
});
