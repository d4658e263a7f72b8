// A long action waits for slices of work, so a test that reads the page right after a click would race
// with them. Journeys therefore finish it before anything else happens, unless they call `holdSlices`.

// Runs in every frame, before the page's own scripts. The page asks for each slice with a message.
export function finishActionsAtOnce() {
  const post = MessagePort.prototype.postMessage;
  MessagePort.prototype.postMessage = function (message, ...rest) {
    if (message !== "slice") return post.call(this, message, ...rest);
    // Every call of `window.dynamo` first applies the waiting action.
    if (!globalThis.slices) queueMicrotask(() => globalThis.dynamo?.moment?.());
    const postUnlessHeld = () => globalThis.slices === "held" ? setTimeout(postUnlessHeld, 10) : post.call(this, message);
    return postUnlessHeld();
  };
}

// From now on, long actions wait, and make no progress.
export const holdSlices = (page) => page.evaluate(() => { globalThis.slices = "held"; });

// From now on, they proceed in slices, as they do for users.
export const releaseSlices = (page) => page.evaluate(() => { globalThis.slices = "running"; });

// The same for this page and those that a reload brings.
export async function useRealSlices(page) {
  await page.addInitScript(() => { globalThis.slices = "running"; });
  await releaseSlices(page);
}

// Makes free play a run on which every command has to wait.
export const openLargeRun = (page) => page.evaluate(() => {
  dynamo.act("workload rate=100 keys=20 length=30s");
  dynamo.seek(5_000_000);
});
