// Helpers for the list of steps.
import { button, card, onRing, pointOn, readAndGoOn, rested, tool } from "./page.mjs";
import { perform, rendered } from "./views.mjs";

export const list = (page) => page.getByRole("region", { name: "Edit steps" });
export const row = (page, number) => list(page).locator(".step-row").nth(number - 1);
export const TASK = "Change the quorum, so that a get returns the basket without tea.";
export const QUESTION = "With N = 3 and W = 2, what is the smallest R that prevents this stale read?";
export const field = (page, name) => list(page).getByLabel(name, { exact: true });

async function pressOnRing(page, name) {
  await onRing(page, name).click();
  await rested(await rendered(page));
}

// In a new cluster, clicks a stale read and makes a lesson of it, with a prediction, an exercise and a
// graded question. `stage` is called after "clicks", "prediction", "exercise" and "question".
export async function teach(page, stage = async () => {}) {
  await perform(page, "Put");
  await perform(page, "Put");
  await page.mouse.click(...await pointOn(page.locator(".way-target").filter({ hasText: /^write basket.*to n3/ })));
  await button(card(page), "Hold").click();
  await rested(await rendered(page));
  await page.getByRole("combobox", { name: /^R\b/ }).selectOption("1");
  await rested(await rendered(page));
  await pressOnRing(page, "Get through n3");
  await pressOnRing(page, "Release");
  await stage("clicks");

  await tool(page, "Edit steps");
  await field(page, "Title").fill("Week 7: when is a read stale?");
  const open = (label) => list(page).getByRole("button", { name: label }).click();
  await open(/^1 put/);
  await field(page, "Caption").fill("Three replicas store the basket.");
  await open(/^\d put B/);
  await list(page).getByRole("radio", { name: "Predict" }).check();
  await field(page, "Question").fill("The write to n3 is held. Does the put wait for it?");
  await field(page, "Option 1").fill("No, two replicas are enough.");
  await field(page, "Option 2").fill("Yes, until n3 has it.");
  await field(page, "Option 1 is correct").check();
  await stage("prediction");
  await open(/stale get/);
  await list(page).getByRole("radio", { name: "Do it themselves" }).check();
  await field(page, "Task").fill(TASK);
  await field(page, "Tip").fill("Which replica lacks B, and how many replies does a get wait for?");
  await list(page).locator(".attempts[aria-busy=false]").waitFor();
  await list(page).locator(".loopholes[aria-busy=false]").waitFor({ state: "attached" });
  await field(page, "Task").evaluate((task) => task.closest(".step").scrollIntoView());
  await stage("exercise");
  await button(list(page), "Add a graded question").click();
  await field(page, "Question").fill(QUESTION);
  await button(list(page), "Add an option").click();
  for (const r of ["1", "2", "3"]) await field(page, `Option ${r}`).fill(`R = ${r}`);
  await field(page, "Option 2 is correct").check();
  await stage("question");
}

// Plays that lesson as a student, up to its exercise.
export async function reachExercise(page) {
  if (await page.getByText(TASK).isVisible()) return;
  await button(page, "See what happens").click();
  await readAndGoOn(page);
  await page.getByRole("button", { name: /No, two replicas/ }).click();
  await readAndGoOn(page);
  await page.getByText(TASK).waitFor();
}

// Plays it until its goal is reached.
export async function solve(page) {
  await reachExercise(page);
  await page.getByLabel("R", { exact: true }).selectOption("1");
  // The teacher has read as c2.
  await page.getByLabel("Client", { exact: true }).selectOption("c1");
  await page.getByLabel("Send to", { exact: true }).selectOption("n3");
  await button(page, "Get").click();
  await page.getByText("Goal reached.").waitFor();
}

// Goes on from the solved exercise. The rest of the run plays before the graded question.
export async function reachQuestion(page) {
  await readAndGoOn(page);
  await rested(await rendered(page));
  await readAndGoOn(page);
  await page.getByText(`${QUESTION} Choose one.`).waitFor();
}

// Submits an option of the graded question. "R = 2" is the right one.
export async function answer(page, option) {
  await page.getByRole("radio", { name: option }).check();
  await button(page, "Submit").click();
}
