// Playback advances by the timestamps of animation frames. With a fixed step in their place, it takes
// the same frames on every machine, and a long step skips most of an animation.

// The step for tests that need only the end of an animation, in milliseconds.
export const FAST = 1_000;

export const fixFrames = (context, step) => context.addInitScript((step) => {
  // Playback accepts at most 100 ms at once, so a longer step takes several callbacks. Yew renders
  // only after the last of them.
  const parts = Math.ceil(step / 100);
  const [request, waiting] = [requestAnimationFrame, new Map()];
  let [lastId, isRequested] = [0, false];
  const frame = () => {
    isRequested = false;
    for (let part = 0; part < parts && waiting.size > 0; part += 1) {
      globalThis.frameClock += step / parts;
      for (const [id, callback] of [...waiting]) if (waiting.delete(id)) callback(globalThis.frameClock);
    }
  };
  globalThis.frameClock = 0;
  globalThis.cancelAnimationFrame = (id) => waiting.delete(id);
  globalThis.requestAnimationFrame = (callback) => {
    if (!isRequested) request(frame);
    isRequested = true;
    waiting.set(lastId += 1, callback);
    return lastId;
  };
}, step);

// The milliseconds for which a page with fixed frames animates during `act`. `waitForFunction` also
// requests frames, so `act` must wait in another way.
export async function animated(page, act) {
  const read = () => page.evaluate(() => globalThis.frameClock);
  const before = await read();
  await act();
  return await read() - before;
}

// Waits until a page has drawn this many frames.
export const frames = (page, count) => page.evaluate(async (count) => {
  for (let frame = 0; frame < count; frame += 1) await new Promise((next) => requestAnimationFrame(next));
}, count);
