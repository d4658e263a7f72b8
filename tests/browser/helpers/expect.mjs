// Playwright's retrying assertions, which wait as long as its actions do.
import { expect as base } from "playwright/test";

const timeout = Number(process.env.PATIENCE ?? 30_000);

export const expect = base.configure({ timeout });

// Repeats a function until it no longer throws.
export const eventually = (attempt) => expect(attempt).toPass({ timeout });
