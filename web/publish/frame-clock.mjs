// Playback advances by the timestamps of animation frames. With a fixed step in their place, it takes
// the same frames on every machine, and a long step skips most of an animation.

// The step for those who need only the end of an animation, in milliseconds.
export const FAST = 1_000;

/**
 * @param {import("playwright-core").BrowserContext} context
 * @param {number} step
 */
export const fixFrames = (context, step) => context.addInitScript(useFixedFrames, step);

/**
 * Runs in the page.
 * @param {number} step
 */
export function useFixedFrames(step) {
  // Playback accepts at most 100 ms at once, so a longer step takes several callbacks. Yew renders
  // only after the last of them.
  const parts = Math.ceil(step / 100);
  const [request, waiting] = [requestAnimationFrame, new Map()];
  let [lastId, isRequested] = [0, false];
  // A test that sets `heldFrames` to an array plays the frames in it by itself.
  const page = Object.assign(globalThis, { frameClock: 0, heldFrames: /** @type {(() => void)[] | null} */ (null) });
  const frame = () => {
    isRequested = false;
    for (let part = 0; part < parts && waiting.size > 0; part += 1) {
      page.frameClock += step / parts;
      for (const [id, callback] of [...waiting]) {
        // As in a browser, an error is reported and does not keep the other callbacks waiting.
        try {
          if (waiting.delete(id)) callback(page.frameClock);
        } catch (error) {
          reportError(error);
        }
      }
    }
  };
  globalThis.cancelAnimationFrame = (id) => waiting.delete(id);
  globalThis.requestAnimationFrame = (callback) => {
    if (!isRequested && page.heldFrames) page.heldFrames.push(frame);
    else if (!isRequested) request(frame);
    isRequested = true;
    waiting.set(lastId += 1, callback);
    return lastId;
  };
}
