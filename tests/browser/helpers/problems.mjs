// Solves practice problems from what the page shows.

/** @typedef {import("playwright-core").Page | import("playwright-core").Frame} Page */

/** @param {Page} page */
export const statement = (page) => page.locator(".problem .problem-statement").innerText();

/**
 * Solves a problem about vector clocks from what the page shows, and returns the clocks.
 * @param {Page} page
 */
export async function solveClocks(page, mistake = 0) {
  const shown = await statement(page);
  const [x, y] = [...shown.matchAll(/\[.*?\]/g)].map(([clock]) => [1, 2, 3, 4].map((node) => Number(clock.match(`n${node}:(\\d+)`)?.[1] ?? 0)));
  const [isXAhead, isYAhead] = [x.some((it, node) => it > y[node]), y.some((it, node) => it > x[node])];
  await page.getByLabel(isXAhead && isYAhead ? "they are concurrent" : `${isXAhead ? "X" : "Y"} descends from`).check();
  const merged = x.map((it, node) => Math.max(it, y[node]) + (node === 0 ? mistake : 0));
  await page.getByRole("textbox").fill(merged.flatMap((it, node) => (it > 0 ? `N${node + 1} = ${it}` : [])).join("; "));
  await page.getByRole("textbox").press("Enter");
  await page.getByText(mistake ? "Incorrect" : "Correct", { exact: true }).waitFor();
  return shown;
}
