// A long action waits for slices of work, so a test that reads the page right after a click would race
// with them. Journeys therefore finish it before anything else happens, unless they call `holdSlices`.

// Runs in every frame, before the page's own scripts. Timers without a delay do the slices.
export function finishActionsAtOnce() {
  const repeat = globalThis.setInterval;
  globalThis.setInterval = (work, delay, ...rest) => {
    if (delay !== 0) return repeat(work, delay, ...rest);
    // Every call of `window.dynamo` first applies the waiting actions.
    if (!globalThis.slices) queueMicrotask(() => globalThis.dynamo?.moment?.());
    return repeat(() => globalThis.slices === "held" || work(), 0);
  };
}

// From now on, long actions wait, and make no progress.
export const holdSlices = (page) => page.evaluate(() => { globalThis.slices = "held"; });

// From now on, they proceed in slices, as they do for users.
export const releaseSlices = (page) => page.evaluate(() => { globalThis.slices = "running"; });
