// Small steps that journeys share.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { CLOSING } from "./human-pace.mjs";

const AXE = readFileSync(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8");

// The buttons and tabs that lead to what has no entry of its own.
const ROUTES = {
  "Practice": ["Lessons", { tab: "Practice" }],
  "Glossary": ["Lessons", { tab: "Glossary" }],
  "Edit lesson": ["Lessons", { button: "Edit lesson" }],
  "Edit steps": ["Share", { dialog: "Edit steps" }],
  "Present": ["Share", { dialog: "Present" }],
  "Step and run until": ["Log"],
  "Find a counterexample": ["What can go wrong?"],
  "Branches": ["Branches and comparison"],
  "Script": ["Script and files"],
  "Open a file": ["Script and files", { button: "Open a file" }],
  "Save as a file": ["Script and files", { button: "Save as a file" }],
};

// The button that opens the list of tools. A phone calls it Menu.
export const menu = (page) => page.getByRole("banner").getByRole("button", { name: /^(Tools|Menu)$/ });

// Opens a tool, a tab of one or a dialog. `press` gets each control on the way.
export async function tool(page, name, press = (control) => control.click()) {
  const [entry, inside] = ROUTES[name] ?? [name];
  const inHeader = button(page.getByRole("banner"), entry);
  const list = page.locator(".tool-list");
  if (await inHeader.count() > 0) {
    if (await inHeader.getAttribute("aria-expanded") === "true") await press(inHeader);
    await press(inHeader);
  } else {
    const toList = button(page, "‹ Tools");
    if (!await list.isVisible()) await press(await toList.count() > 0 ? toList : menu(page));
    await press(button(list, entry));
  }
  for (const [role, name] of Object.entries(inside ?? {})) {
    await press(role === "dialog" ? button(page.getByRole("dialog"), name) : page.getByRole(role, { name, exact: true }));
  }
  const fold = page.locator(".tool details:not([open]) > summary:visible", { hasText: new RegExp(`^${name}$`) });
  await settled(page);
  if (await fold.count() > 0) await press(fold);
}

// Opens an example from the card of its topic.
export async function example(page, title, press = (control) => control.click()) {
  await tool(page, "Lessons", press);
  const fold = page.locator(".topic-examples", { hasText: title });
  if (await fold.getAttribute("open") === null) await press(fold.locator("summary"));
  await press(fold.getByRole("link", { name: title, exact: true }));
}

// Opens the Traffic mode, which has the controls of a workload. `press` also unfolds their More.
export async function trafficMode(page, press = (control) => control.click()) {
  const close = button(page.locator(".tool-head"), "Close");
  if (await close.count() > 0) await press(close);
  const menu = page.locator("#mode-menu");
  if (await menu.isVisible()) await menu.selectOption("Traffic");
  else await page.getByRole("radio", { name: "Traffic" }).press("Space");
  await press(page.locator(".workload summary"));
}

// Opens Settings with all of its sections.
export async function allSettings(page) {
  await tool(page, "Settings");
  await page.locator(".settings-group").evaluateAll((all) => all.forEach((it) => { it.open = true; }));
}

// After a slow render Yew defers its remaining work to a timer, so the DOM can lag behind the state.
// These timers fire after Yew's: one for the render, and one for what its effects trigger.
// A locator takes several round trips more, but a frame locator cannot evaluate without one.
const rendered = (page) => (page.evaluate ? page : page.locator("html")).evaluate(async () => {
  for (let turn = 0; turn < 2; turn += 1) await new Promise((resolve) => setTimeout(resolve, 4));
});

// Changes the fragment without loading the page again. It must differ from the current one.
export async function go(page, fragment) {
  // The page may still be on its way back from the entry of a closed layer.
  await page.locator(CLOSING).first().waitFor({ state: "detached" });
  await page.evaluate((hash) => new Promise((heard) => {
    addEventListener("hashchange", () => heard(), { once: true });
    location.hash = hash;
  }), fragment);
}

// Until time stands still: what an act set off has come to rest.
export async function rested(page) {
  await rendered(page);
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
}

// Goes to a moment, in microseconds.
export async function seek(page, micros) {
  await page.evaluate((micros) => dynamo.seek(micros), micros);
  await settled(page);
}

// Until the page shows this moment, the checks have read up to it, and the history has followed.
export async function settled(page) {
  await rendered(page);
  await page.locator("[data-late]").first().waitFor({ state: "detached" });
}

// The records up to this moment. As JSON they leave the page many times faster.
export const trace = async (page) => JSON.parse(await page.evaluate(() => JSON.stringify(dynamo.trace())));

// Two clients write basket at once, a third reads both values.
export async function conflict(page) {
  await page.evaluate(() => {
    dynamo.seek(5_000_000);
    dynamo.act('c1 put basket "milk, eggs"');
    dynamo.seek(5_200_000);
    dynamo.act('c2 put basket "bread" context none');
    dynamo.seek(5_500_000);
    dynamo.act("c3 get basket");
  });
  await seek(page, 6_000_000);
}

// The text of the run.
export const text = (page) => page.evaluate(() => dynamo.text());

// The moment that is shown: its microseconds, and how many events of them.
export const moment = (page) => page.evaluate(() => dynamo.moment());

// The names of the branches.
export const branches = (page) => page.evaluate(() => dynamo.branches());

// What the page has to tell, for a while or until it is dismissed.
export const notice = (page) => page.getByRole("complementary", { name: "Notice" });

// Nothing hangs over the side or the bottom, where a browser could scroll to.
export async function fits(page, where = "the page") {
  const over = await page.evaluate(() => {
    const { scrollHeight, scrollWidth } = document.documentElement;
    return [scrollWidth - innerWidth, scrollHeight - innerHeight];
  });
  assert.ok(over.every((it) => it <= 0), `${where} is larger than the screen by ${over} px`);
}

// Axe finds nothing on the page, or in a part of it. `rules` are all unless some are named.
export async function clean(page, where = "the page", { part = "html", rules } = {}) {
  // Loading axe and copying what has passed would take longer than most checks.
  if (!await page.evaluate(() => "axe" in globalThis)) await page.evaluate(AXE);
  const violations = await page.evaluate(async ([include, runOnly]) => {
    // The preview in Share may still be loading, and embeds have their own checks.
    const context = { include, exclude: ".embed-preview > iframe" };
    const { violations } = await globalThis.axe.run(context, { runOnly, resultTypes: ["violations"] });
    return violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`);
  }, [part, rules]);
  assert.deepEqual(violations.map((it) => `${where}: ${it}`), []);
}

// A theme changes only colours, so the dark one needs only the rules about them.
export async function cleanInBothThemes(page, where = "the page", { part } = {}) {
  await clean(page, where, { part });
  await page.emulateMedia({ colorScheme: "dark" });
  await clean(page, `${where}, dark`, { part, rules: ["color-contrast", "link-in-text-block"] });
  await page.emulateMedia({ colorScheme: "light" });
}

// A few clients are radio buttons on a wide screen, and otherwise a list.
export async function chooseClient(page, client) {
  const control = page.getByRole("region", { name: /^(Write and read|Exercise)$/ }).getByLabel("Client", { exact: true });
  if (await control.getAttribute("role") === "radiogroup") await control.getByRole("radio", { name: client }).check();
  else await control.selectOption(client);
}

// Opens the controls that are not in an embed's row of actions, or the fields of a folded request.
export async function more(page) {
  const closed = page.locator("[aria-controls=more-panel][aria-expanded=false], .write.is-folded > .group-head > button");
  if (await closed.count() > 0) await closed.click();
}

// Asks for something as a client would: Put, Get or Delete.
export async function ask(page, verb, { client, key, value } = {}) {
  const desk = page.getByRole("region", { name: /^(Write and read|Exercise)$/ });
  if (client || key !== undefined || value !== undefined) await more(page);
  if (client) await chooseClient(page, client);
  if (key !== undefined) await desk.getByLabel("Key", { exact: true }).fill(key);
  if (value !== undefined) await desk.getByLabel("Value", { exact: true }).fill(value);
  await desk.getByRole("button", { name: verb, exact: true }).click();
}

// What the client was told.
export const answer = (page) => page.locator(".answer");

// Something on the ring, by the beginning of its name.
export const onRing = (page, name) =>
  page.getByRole("group", { name: /^The (ring|data centres)/ }).getByRole("button", { name: new RegExp(`^${name}\\b`) }).first();

// A point of the screen on an arrow.
export const pointOn = (line) => line.evaluate((it) => {
  const { x, y } = it.getPointAtLength(it.getTotalLength() * 0.6).matrixTransform(it.getScreenCTM());
  return [x, y];
});

// What was picked, or why something happened.
export const card = (page) => page.getByRole("region", { name: /^(Selected|Why\?)$/ });

// The way back from there.
export const back = (page) => card(page).getByRole("button", { name: /^Back( to .*)?$/ });

// What nodes noted of this kind up to this moment: its values, or its name where it has none.
export async function facts(page, name) {
  const noted = (await trace(page)).flatMap(({ event }) => event.Noted?.fact ?? []);
  return noted.flatMap((fact) => (fact === name ? [name] : fact[name] ?? []));
}

export const button = (page, name) => page.getByRole("button", { name, exact: true });

// Behind the end of every lesson's run.
export const END = 40_000_000;

// One step of a lesson: predict, see what happens or let the page show the way, and go on. Time is not waited for.
export async function step(page) {
  const prediction = page.getByRole("list", { name: "What do you think?" });
  if (await prediction.count() > 0) {
    await prediction.getByRole("button").first().click();
    await page.evaluate((end) => dynamo.seek(end), END);
    await prediction.getByText(/^(Correct|Incorrect)$/).first().waitFor();
  }
  const next = button(page, "Next");
  if (await button(page, "See what happens").count() > 0) {
    await button(page, "See what happens").click();
    await page.evaluate((end) => dynamo.seek(end), END);
  } else if (await next.count() === 0) {
    while (await button(page, "Give me a tip").count() > 0) await button(page, "Give me a tip").click();
    await button(page, "Show me").click();
    await page.evaluate((end) => dynamo.seek(end), END);
    await page.getByText("Goal reached.").waitFor();
  }
  await readAndGoOn(page);
}

// Goes to the next step of a lesson.
export async function readAndGoOn(page) {
  await button(page, "Next").click();
}

// Solves the exercise of "Hinted handoff".
export async function useSecondFallback(page) {
  for (const node of ["n3", "n4"]) {
    await page.getByLabel("Node", { exact: true }).selectOption(node);
    await button(page, "Crash").click();
  }
  await button(page, "Put").click();
  await page.getByText("Goal reached.").waitFor();
}

// Retries until a condition outside the page holds, such as one on a server's state.
export async function until(holds) {
  for (let tries = 0; !await holds(); tries += 1) {
    assert.ok(tries < 3_000, `Never true: ${holds}`);
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
}

// Starts again on an empty cluster.
export async function newCluster(page, nodes = 5) {
  await button(page, "New cluster").click();
  await button(page, `${nodes} nodes`).click();
  await rested(page);
}
