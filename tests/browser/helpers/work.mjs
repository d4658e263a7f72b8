// Helpers for the list of the user's documents.
import { button, tool } from "./page.mjs";

export const documents = (page) => page.locator(".work-row");

export async function yourWork(page) {
  await tool(page, "Your work");
}

// Opens the document that was changed last.
export async function openLatest(page) {
  await yourWork(page);
  await button(documents(page).first(), "Open").click();
}

// Answers the question of a new tab that finds work on its assignment.
export const continueAttempt = (page) => page.getByRole("button", { name: /^Continue: Attempt 1/ }).click();
