// The rooms and states of the page that are photographed: each a name, and the way there from the
// page as it opens. `hash` is what the address has behind it.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { conflict, menu, seek, tool, trafficMode } from "./page.mjs";
import { mode, view } from "./views.mjs";

const open = (page, text) => page.evaluate((text) => dynamo.open(text), text);

function script(name) {
  const file = join(import.meta.dirname, "..", "..", "transcripts", `${name}.txt`);
  return readFileSync(file, "utf8").split("\n----")[0] + "\n";
}

async function pick(page, thing) {
  await page.locator(".stage-field").getByRole("button", { name: new RegExp(`^${thing}`) }).first().focus();
  await page.keyboard.press("Enter");
}

async function dialog(page, name) {
  await tool(page, name);
  await page.getByRole("dialog").waitFor();
}

export const SCENES = {
  "first": { hash: "", go: async () => {} },
  "lessons": (page) => tool(page, "Lessons"),
  "free": { hash: "#free", go: async () => {} },
  "tools": (page) => menu(page).click(),
  "ring": async () => {},
  "hint": (page) => seek(page, 140_000),
  "ladder": async (page) => {
    await seek(page, 120_000);
    await view(page, "Messages");
  },
  "conflict": conflict,
  "log": async (page) => {
    await seek(page, 1_100_000);
    await tool(page, "Log");
  },
  "findings": async (page) => {
    await seek(page, 3_100_000);
    await tool(page, "Checks");
  },
  "workbench": async (page) => {
    await conflict(page);
    await page.getByRole("button", { name: "Merge siblings" }).click();
  },
  "versions": async (page) => {
    await conflict(page);
    await page.evaluate(() => dynamo.act("c3 delete basket"));
    await seek(page, 7_000_000);
    await view(page, "Versions");
  },
  "node": async (page) => {
    await seek(page, 1_000_000);
    await pick(page, "n4");
  },
  "merkle": async (page) => {
    await open(page, script("a-descent-finds-the-one-key-that-differs"));
    await seek(page, 1_000_000);
    await view(page, "Merkle");
  },
  "enlarged": async (page) => {
    await conflict(page);
    await page.getByRole("button", { name: "Enlarge this view" }).click();
  },
  "merkle-lesson": { hash: "#lesson=one-difference-among-many-keys&step=4", go: async () => {} },
  "gossip": async (page) => {
    await open(page, "dynamo 1\nsetup nodes=8 positions=even\nat 0s join n9\n");
    await seek(page, 100_000);
    await mode(page, "Gossip");
  },
  "all-keys": { hash: "#lesson=the-ring-and-its-walk&step=3", go: (page) => seek(page, 2_000_000) },
  "cost": async (page) => {
    await seek(page, 3_100_000);
    await page.getByRole("button", { name: /^Why/ }).first().click();
  },
  "faults": (page) => tool(page, "Faults and partitions"),
  "settings": (page) => tool(page, "Settings"),
  "stepping": (page) => tool(page, "Step and run until"),
  "load": (page) => trafficMode(page),
  "counterexample": (page) => tool(page, "Find a counterexample"),
  "laboratory": async (page) => {
    await tool(page, "Laboratory");
    await page.getByRole("combobox", { name: "Question" }).selectOption({ label: "How long does a read take?" });
    await page.getByText(/^Based on/).waitFor();
  },
  "search": async (page) => {
    await tool(page, "Lessons");
    await page.getByRole("searchbox").fill("hint");
  },
  "branches": async (page) => {
    for (const [at, act] of [[500_000, "crash n2"], [200_000, "crash n4"], [2_000_000, "c2 put basket eggs"]]) {
      await seek(page, at);
      await page.evaluate((act) => dynamo.act(act), act);
    }
    await tool(page, "Branches");
  },
  "compare": async (page) => {
    await seek(page, 50_000);
    await page.evaluate(() => dynamo.act("crash n2"));
    await seek(page, 400_000);
    await tool(page, "Branches");
    await page.getByRole("button", { name: "Compare with “Original run”" }).click();
  },
  "why": async (page) => {
    await seek(page, 200_000);
    await page.getByRole("button", { name: /^Why/ }).first().click();
  },
  "eyes": async (page) => {
    await seek(page, 300_000);
    await pick(page, "n5");
    await page.getByRole("button", { name: /^See as/ }).click();
  },
  "nodes": async (page) => {
    await seek(page, 200_000);
    await view(page, "Replicas");
  },
  "crowd": async (page) => {
    await open(page, "dynamo 1\n# A crowd\nsetup nodes=32 n=3 r=2 w=2 seed=5 latency=uniform-10ms-12ms\n" +
      "at 0s workload clients=24 rate=1000 reads=0.5 keys=40 skew=0 length=2s\nuntil 3s\n");
    await seek(page, 400_000);
  },
  "share": (page) => dialog(page, "Share"),
  "run-text": (page) => dialog(page, "Script"),
  "help": (page) => dialog(page, "Help and shortcuts"),
  "error": async (page) => {
    await dialog(page, "Script");
    await page.getByRole("dialog").getByRole("textbox").fill("dynamo 1\nsetup nodes=5 n=7 r=2 w=2 seed=7\nat 0s crash n3\n");
    await page.getByRole("dialog").locator("button[type=submit], .button.is-main").first().click();
  },
  "trap": async (page, problems) => {
    await seek(page, 140_000);
    await page.evaluate(() => { try { dynamo.trap(); } catch { /* it has to */ } });
    problems.length = 0;
  },
  "empty": async (page) => {
    await open(page, "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\nuntil 10s\n");
    await tool(page, "Log");
  },
  "print": async (page) => {
    await seek(page, 140_000);
    await view(page, "Messages");
    await page.emulateMedia({ media: "print" });
  },
  "embed": { hash: "?embed#open=the-write-that-survives&t=140ms", go: async () => {} },
  "article": {
    hash: "chapter.html",
    go: async (page) => {
      await page.frameLocator("iframe").first().locator(".page").first().waitFor();
      await page.waitForTimeout(600);
    },
  },
};
