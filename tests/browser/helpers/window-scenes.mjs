// The states of the page that are taken through many windows. A scene calls `look` in each state,
// with the selector of its main action if that must be in view together with the ring.
import { ask, back, button, END, more, onRing, rested, seek, tool } from "./page.mjs";
import { teach } from "./step-list.mjs";
import { mode, openAt, perform, view } from "./views.mjs";
import { yourWork } from "./work.mjs";

const [NEXT, PUT] = [".next", ".write [type=submit]"];
const profile = (plan) => JSON.stringify({ name: "Ada Lovelace", email: "ada@example.org", plan, cart: ["milk", plan] });

async function go(page, fragment, selector) {
  await page.evaluate((it) => new Promise((heard) => {
    addEventListener("hashchange", heard, { once: true });
    location.hash = it;
  }), fragment);
  await page.locator(selector).first().waitFor();
}

async function tour(page, look) {
  await rested(page);
  await look("first screen", NEXT);
  for (const [chapter, presses] of [["quorums", 2], ["conflicts", 4], ["repair", 2]]) {
    await go(page, `chapter=${chapter}`, NEXT);
    for (let press = 0; press < presses; press += 1) {
      await rested(page);
      await page.locator(NEXT).click();
    }
    await rested(page);
    await look(chapter, ".tour-answers > :last-child");
  }
}

async function freePlay(page, look) {
  for (const name of ["Put", "Crash a replica", "Put"]) await perform(page, name);
  await look("a hint", PUT);
  await ask(page, "Put", { value: profile("free") });
  await rested(page);
  await page.evaluate(() => ["n2", "n4", "n5"].forEach((node) => dynamo.act(`crash ${node}`)));
  await perform(page, "Get");
  await look("JSON with most nodes down", PUT);
  await onRing(page, "n1").press("Enter");
  await look("a card");
  await back(page).click();
  await more(page);
  await page.getByRole("switch", { name: "Traffic" }).click();
  await seek(page, 8_000_000);
  await look("traffic", ".quick-faults button, .is-column button[role=switch][aria-checked=true]:not(.switch)");
}

async function merge(page, look) {
  await ask(page, "Put", { value: profile("free") });
  await rested(page);
  await more(page);
  await button(page, "Create a conflict").click();
  await page.getByLabel("One client puts").fill(profile("pro"));
  await page.getByLabel("The other puts").fill(profile("team"));
  await perform(page, "Put both");
  await look("siblings", PUT);
  await button(page, "Merge siblings").click();
  await look("the table");
}

async function lesson(page, look) {
  await look("a prediction");
  await go(page, "lesson=n-r-and-w&step=5", ".exercise");
  await perform(page, "Get");
  await look("an exercise");
  await go(page, "lesson=one-request-in-a-thousand&step=4", ".lesson");
  await seek(page, END);
  await look("a chart");
  await go(page, "lesson=the-hint-that-comes-home&step=6", ".lesson-questions");
  await look("review questions");
  await go(page, "practice=preference-list:1&seed=1", ".problem");
  await look("a problem");
}

async function views(page, look) {
  await look("an example");
  await seek(page, 1_000_000);
  await button(page, "Why? c1.1").click();
  await look("the steps of a put");
  await page.keyboard.press("Escape");
  await view(page, "Messages");
  await button(page, "Enlarge this view").click();
  await look("an enlarged view");
  await openAt(page, 'setup nodes=12 positions=even\nat 0s c1 put "🛒购物车" "牛奶和鸡蛋"\nat 2s heal\nuntil 1s', 500_000);
  await mode(page, "All keys");
  await look("all keys and a notice");
  await go(page, "open=merkle-repair", ".trees");
  await seek(page, END);
  await look("a Merkle search");
  await go(page, "open=sloppy-against-strict", ".traffic-stage");
  await seek(page, END);
  await look("a comparison");
}

const tools = (names) => async (page, look) => {
  for (const name of names) {
    await tool(page, name);
    await look(name);
    await page.keyboard.press("Escape");
  }
};

async function panels(page, look) {
  await perform(page, "Put");
  await more(page);
  await button(page, "What can go wrong?").click();
  await look("What can go wrong?");
  await tool(page, "Edit steps");
  await look("Edit steps");
}

async function replay(page, look) {
  await openAt(page, "setup textbook\ncrash n2 n3\nput pet dog\nset mode=strict", END);
  await more(page);
  await button(page, "What if it had been strict all along?").click();
  await button(page, "Previous").waitFor();
  await look("the first difference");
  await button(page, "Another setting").click();
  await look("the other settings");
}

const EXAMPLE = "#open=the-write-that-survives";
const SHARED = [["the tour", "#chapter=handoff", tour], ["free play", "#free", freePlay], ["the merge", "#free", merge], ["a lesson", "#lesson=the-hint-that-comes-home&step=3", lesson], ["risks and steps", "#free", panels]];

export const SCENES = [
  ...SHARED,
  ...SHARED.map(([name, hash, scene]) => [`${name} in an embed`, `?embed${scene === panels ? "&controls=all" : ""}${hash}`, scene]),
  ["an example in an embed", "?embed#open=figure-3", async (page, look) => {
    await look("its start");
    await seek(page, END);
    await look("its end");
  }],
  ["a teacher's work", "#free", async (page, look) => {
    await teach(page, (stage) => stage === "exercise" && look("a goal"));
    await look("a graded question");
    await yourWork(page);
    await look("the documents");
  }],
  ["a replay", "#free", replay],
  ["the views", EXAMPLE, views],
  ["each tool", EXAMPLE, async (page, look) => {
    await button(page, "Tools").click();
    const names = await page.locator("button.tool-name").allTextContents();
    await look("the list");
    await tools(names)(page, look);
  }],
  ["each section", EXAMPLE, tools(["Lessons", "Practice", "Glossary", "Share"])],
  ["the search", "#page=examples", async (page, look) => {
    await look("the examples");
    await page.getByRole("searchbox").fill("reconciliation");
    await look("hits");
  }],
  ["the laboratory", "#tune&nodes=3&percentile=95", async (page, look) => {
    await page.locator(".advice-grid").waitFor();
    await page.getByText("Conditions and method").click();
    await look("the advice");
    await page.evaluate(() => (location.hash = "page=laboratory"));
    await page.getByLabel("Question").selectOption({ label: "How long does a read take?" });
    await page.getByText("Based on 300 runs.").waitFor();
    await look("a chart");
  }],
];
