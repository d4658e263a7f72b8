// From the documented sizes up, an embed shows its whole picture and caption without scrolling.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, END, rested } from "../helpers/page.mjs";

const CHAPTERS = ["handoff", "quorums", "conflicts", "repair", "scaling", "gossip"];

// Goes through what each fragment opens, and returns the faults of its layouts. It runs in the page,
// because round trips would take longer than the steps.
async function walk([fragments, end]) {
  const faults = new Set();
  const one = (selector) => [...document.querySelectorAll(selector)].find((it) => it.checkVisibility({ visibilityProperty: true }));
  const named = (text) => [...document.querySelectorAll(".lesson button, .action-row button")].find((it) => it.textContent === text);
  const isPlaying = () => one(".is-play")?.textContent === "Pause";
  // After a slow render Yew defers its remaining work to a timer.
  const rendered = () => new Promise((done) => setTimeout(() => setTimeout(done)));
  const until = async (where, find) => {
    for (let tries = 0; !find(); tries += 1) {
      if (tries === 3_000) throw new Error(`${where}: never ${find}`);
      await rendered();
    }
    return find();
  };
  const isWithin = (inner, outer) => inner.left > outer.left - 1 && inner.right < outer.right + 1 && inner.top > outer.top - 1 && inner.bottom < outer.bottom + 1;
  const isInView = (element) => {
    const box = element.getBoundingClientRect();
    const isOnTop = (y) => element.contains(document.elementFromPoint(box.x + box.width / 2, y));
    return isWithin(box, new DOMRect(0, 0, innerWidth, innerHeight)) && isOnTop(box.top + 3) && isOnTop(box.bottom - 3);
  };
  const isDrawn = (field) => Math.abs(field.querySelector("svg").viewBox.baseVal.height - field.clientHeight) < 2;

  const check = async (where) => {
    await rendered();
    const fault = (what) => faults.add(`${where}: ${what}`);
    // The ring is drawn again once its new size has been reported.
    await until(where, () => !one(".stage-field") || isDrawn(one(".stage-field")));
    // In a narrow frame, the headlines of Traffic take the place of its verdict.
    const summary = one(".is-headlines")?.checkVisibility() ? ".is-headlines" : ".caption";
    const [embed, caption, field] = [".is-embed", one(".invitation") ? ".invitation" : summary, ".stage-field"].map(one);
    if (!one(".timebar") || one(".merge")) return;
    if (embed.scrollHeight > embed.clientHeight || embed.scrollWidth > embed.clientWidth) fault("it scrolls");
    const options = [...document.querySelectorAll(".lesson-answers button:enabled")];
    const isNarrowQuestion = options.length > 0 && innerWidth < 480;
    // In a narrow frame, a view that a question is about has no caption, and a long question scrolls.
    const hasCaption = !isNarrowQuestion || field;
    if (hasCaption && (!caption || !isInView(caption) || caption.scrollHeight > caption.clientHeight + 1)) fault("the caption is cut");
    if (isNarrowQuestion) await until(`${where}: an option is out of view`, () => options.every(isInView) || one(".more-below"));
    const view = one(".views.is-staged");
    if (view && !isInView(view)) fault("the view is cut");
    const traffic = one(".traffic-stage");
    if (traffic && !isInView(traffic)) fault("the picture of Traffic is cut");
    if (!field && !traffic && (!view || one(".lesson-goal"))) fault("there is no ring");
    for (const ring of field ? document.querySelectorAll(".stage-field") : []) {
      const box = ring.getBoundingClientRect();
      if (!isInView(ring) || Math.min(box.width, box.height) < 150) fault(`the ring has ${box.width} by ${box.height}`);
      if (![...ring.querySelectorAll(".node")].every((it) => isWithin(it.getBoundingClientRect(), box))) fault("a node is cut");
    }
    for (const part of document.querySelectorAll(".next, .lesson-actions > .is-main:enabled, .action-row button, .tour .quorums, .is-play")) {
      if (part.checkVisibility() ? !isInView(part) : part.matches(".quorums")) fault(`“${part.textContent}” is out of view`);
    }
  };

  const chapter = async (name) => {
    await until(name, () => one(".next") && !one(".tour-lessons"));
    for (let stop = 1; ; stop += 1) {
      await until(name, () => !isPlaying());
      await check(`${name}, stop ${stop}`);
      if (one(".tour-lessons")) return stop;
      (one("#merge-put") ?? one(".next")).click();
      await check(`${name}, after stop ${stop}`);
    }
  };
  const lesson = async (name) => {
    await until(name, () => one(".lesson-place")?.textContent.includes("· 1 of"));
    for (let step = 1; ; step += 1) {
      if (!one(".lesson-body > h2") || one(".lesson-questions, .lesson-score")) return step - 1;
      await check(`${name}, step ${step}`);
      one(".lesson-answers button:enabled")?.click();
      for (await rendered(); named("Give me a tip"); await rendered()) named("Give me a tip").click();
      const play = named("See what happens") ?? named("Show me");
      if (play) {
        const isExercise = play.textContent === "Show me";
        play.click();
        await check(`${name}, during step ${step}`);
        dynamo.seek(end);
        await until(`${name}, step ${step}`, () => named("Next"));
        if (isExercise) await until(`${name}, step ${step}`, () => document.body.innerText.includes("Goal reached."));
        await check(`${name}, after step ${step}`);
      }
      const next = await until(`${name}, step ${step}`, () => named("Next"));
      next.click();
      await rendered();
    }
  };
  const run = async (name) => {
    await until(name, () => one(".invitation"));
    await check(name);
    one(".invitation").click();
    await check(`${name}, playing`);
    dynamo.seek(end);
    for (let step = 0, before; before !== JSON.stringify(dynamo.moment()); step += 1) {
      before = JSON.stringify(dynamo.moment());
      await check(`${name}, ${step} steps before the end`);
      document.querySelector("[title='Previous step']").click();
      if (dynamo.moment().micros === 0) return step + 1;
    }
  };

  for (const fragment of fragments) {
    location.hash = fragment;
    await new Promise((heard) => addEventListener("hashchange", heard, { once: true }));
    await rendered();
    const steps = await { chapter, lesson, open: run }[fragment.split("=")[0]](fragment);
    if (!(steps > 1)) faults.add(`${fragment}: only ${steps} steps were seen`);
  }
  return [...faults].join("\n");
}

const at = (width, height, query = "") => ({ hash: `?embed${query}#free`, viewport: { width, height } });

for (const width of [360, 700]) {
  journey(`every chapter, lesson and example fits ${width} by 560`, at(width, 560), async ({ page }) => {
    const names = await page.evaluate(() => dynamo.names());
    const fragments = Object.entries({ chapter: CHAPTERS, ...names }).flatMap(([kind, all]) => all.map((name) => `${kind}=${name}`));
    assert.ok(fragments.length > 50);
    assert.equal(await page.evaluate(walk, [fragments, END]), "");
  });
}

journey("a chapter, a lesson and an example fit the minimum sizes", at(580, 400), async ({ page, url }) => {
  const [chapter, lesson, run] = ["chapter=handoff", "lesson=the-hint-that-comes-home", "open=two-halves-of-a-cluster"];
  const check = async (width, height, fragments) => {
    await page.setViewportSize({ width, height });
    assert.equal(await page.evaluate(walk, [fragments, END]), "", `${width} by ${height}`);
  };
  await check(580, 400, [chapter, "chapter=quorums", lesson]);
  await check(480, 400, [run, chapter]);
  await check(320, 480, [run, chapter]);
  await page.goto(url.replace("?embed", "?embed&controls=all"));
  await page.locator(".action-row").waitFor();
  await check(580, 400, [run, chapter]);
});

journey("on a phone, one row puts, crashes, partitions and merges JSON, and the rest is under More", { ...at(360, 560), hasTouch: true, isMobile: true }, async ({ page }) => {
  const [row, caption, ring] = [".action-row", ".caption", ".stage-field"].map((it) => page.locator(it));
  const press = async (name) => {
    await button(page, name).click();
    await rested(page);
    await expect(ring).toBeVisible();
    // Merge has a row of its own.
    const tops = await row.locator("button:visible:not(#merge-open)").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().top));
    assert.equal(new Set(tops).size, 1, `after ${name}`);
  };
  const put = async (client, plan) => {
    await button(page, "More").click();
    await page.getByLabel("Client", { exact: true }).selectOption(client);
    await page.getByLabel("Value", { exact: true }).fill(`{"name":"Ada Lovelace","plan":"${plan}"}`);
    await press("Put");
    await expect(caption).toContainText(/succeeded|hint/);
  };
  await expect(row.getByRole("button")).toHaveText(["Put", "Get", "Crash", "Restart", "Partition", "More"]);
  await press("Partition");
  await put("c1", "pro");
  await put("c2", "team");
  await press("Heal");
  await press("Get");
  await press("Crash a replica");
  await expect(row.getByRole("button")).toHaveText(["Put", "Get", "Crash", "Restart", "Partition", "Merge", "More"], { useInnerText: true });
  await button(page, "Merge siblings").click();
  await page.locator(".merge").getByRole("radio", { name: "team" }).check();
  await press("Put merged value");
  assert.equal((await page.evaluate(() => dynamo.text())).match(/ put .*team/g).length, 2);

  await button(page, "More").click();
  const more = page.locator(".more-panel");
  for (const name of ["Delete", "Create a conflict", "Add node", "What can go wrong?", "Reset"]) await expect(button(more, name)).toBeVisible();
  await expect(more.locator(".answer")).toContainText("Put succeeded");
  // An error opens More at its field.
  await page.getByLabel("Key", { exact: true }).fill("");
  await button(page, "More").click();
  await button(page, "Put").click();
  await expect(more.getByRole("alert")).toBeVisible();
});

journey("a view takes the stage where both do not fit, and a switch leads back to the ring", { hash: "?embed#open=figure-3", viewport: { width: 700, height: 560 } }, async ({ page }) => {
  const [staged, ring] = [page.locator(".views.is-staged"), page.locator(".stage-field")];
  await expect(page.locator(".views:not(.is-staged)")).toBeVisible();
  await page.setViewportSize({ width: 360, height: 560 });
  await expect(staged).toBeVisible();
  await expect(ring).toBeVisible();
  await button(page, "Show Ring").click();
  await expect(page.locator(".views")).toHaveCount(0);
  await button(page, "Show Versions").click();
  await expect(staged).toBeVisible();

  // An exercise begins with the ring, and an action returns to it.
  await page.evaluate(() => { location.hash = "lesson=two-writers-two-values&step=5"; });
  await page.locator(".lesson-goal").waitFor();
  await expect(ring).toBeVisible();
  await button(page, "Show Versions").click();
  await expect(ring).toBeHidden();
  await button(page, "Put").click();
  await expect(ring).toBeVisible();
});

journey("on a phone, a lesson opens on its ring and not on an empty view", { hash: "?embed#lesson=two-writers-two-values&step=1", viewport: { width: 360, height: 560 } }, async ({ page }) => {
  await expect(button(page, "Show Versions")).toBeVisible();
  await expect(page.locator(".stage-field")).toBeVisible();
});
