// An exercise that a teacher wrote has the controls that its solution needs.
import assert from "node:assert/strict";
import { controlNames, follow, row } from "../helpers/exercises.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, card, clean, onRing, readAndGoOn, tool } from "../helpers/page.mjs";

// A teacher's clicks, the result that they produce, the controls, and a student's clicks.
const OWN = [
  [["1s set r=1", "1s c1.2 put basket tea via n1", "1.005s delay write c1.2 n1 n3 by 3600s", "1.02s c2 get basket via n3", "3s deliver write c1.2 n1 n3"],
    "stale-read client=c2\nresult command deliver write c1.2 n1 n3", "R,Client,Send to,Value,Put,Get,Message,Hold,Release",
    'Set R to 1 and "Send to" to n1. Click Put.', async (page) => {
      await row(page).getByLabel("Message").selectOption("n1 → n3");
      await follow(page, 'Click Hold. Choose client c2, set "Send to" to n3 and click Get. Click Release.');
    }],
  [["1s cut n3 from n1 n2 n4 n5", "1s c1 put basket tea via n1", "2s heal"], "hint-delivered for=n3", "Cut off,Partition,Heal,Send to,Value,Put",
    'Set "Cut off" to n3 and click Partition. Set "Send to" to n1, click Put and click Heal.'],
  [["1s join n6 weight=3"], "command join n6 weight=3", "Weight,Add node", 'Set Weight to 3 and click "Add node".'],
  [["1s replicas 2"], "command replicas 2", "N,Change N", 'Set N to 2 and click "Change N".'],
  [["1s slow n2 10"], "command slow n2 10", "Node,Make it 10× slower", 'Choose node n2 and click "Make it 10× slower".'],
  [["1s c2 put basket tea", "2s c2 get basket", "3s c2 put basket both"], "merge", "Client,Value,Put,Get",
    'Choose client c2, click Put, click Get and click "Merge siblings".', async (page) => {
      await page.getByRole("button", { name: /^Keep/ }).first().click();
      await button(page, "Put merged value").click();
    }],
];

journey("a teacher's exercise has controls for the clicks of its solution", { hash: "#free" }, async ({ page }) => {
  const steps = OWN.map(([solution, result], index) => `## Task ${index}\n\`\`\`dynamo\ngoal result\nfrom 1s\n${solution.map((it) => `solution at ${it}\n`).join("")}\`\`\`\n\`\`\`dynamo-require\nresult ${result}\n\`\`\`\n`);
  await tool(page, "Script");
  await page.getByLabel("Script of this run").fill(`# Own\n\`\`\`dynamo\ndynamo 1\nsetup positions=even latency=constant-4ms\nat 0s c1 put basket milk via n1\nuntil 20s\n\`\`\`\n${steps.join("")}`);
  await button(page, "Apply").click();
  for (const [index, [, , controls, clicks, more]] of OWN.entries()) {
    await page.getByRole("heading", { name: `Task ${index}`, level: 2 }).waitFor();
    await row(page).waitFor();
    assert.equal(String(await controlNames(page)), controls);
    if (index === 0) await clean(page, "an exercise", { part: ".exercise" });
    await follow(page, clicks);
    await more?.(page);
    await page.getByText("Goal reached.").waitFor();
    await readAndGoOn(page);
  }
});

journey("an exercise offers only its own controls and the power buttons", { hash: "#free" }, async ({ page }) => {
  const task = "## Task\n```dynamo\ngoal result\nfrom 1s\nsolution at 1s c2 get basket\nsolution at 2s crash n1\n```\n```dynamo-require\nresult command crash n1\n```\n";
  await tool(page, "Script");
  await page.getByLabel("Script of this run").fill(`# Own\n\`\`\`dynamo\nat 0s c1 put basket milk\nuntil 20s\n\`\`\`\n${task}`);
  await button(page, "Apply").click();
  await follow(page, "Click Get.");
  await page.locator(".exercise-result").getByText("milk").waitFor();
  assert.equal(await button(page, "Copy to form").count(), 0);
  await onRing(page, "n2").click();
  assert.deepEqual(await card(page).locator(".actions button").allInnerTexts(), ["Crash"]);
});
