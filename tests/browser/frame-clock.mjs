// Playback advances by the timestamps of animation frames. With a fixed step in their place, it takes
// the same frames on every machine, and a long step skips most of an animation.

// The longest step that playback accepts, in milliseconds.
export const FAST = 100;

export const fixFrames = (context, step) => context.addInitScript((step) => {
  const request = requestAnimationFrame;
  let last;
  globalThis.frameClock = 0;
  globalThis.requestAnimationFrame = (callback) => request((now) => {
    if (now !== last) globalThis.frameClock += step;
    last = now;
    callback(globalThis.frameClock);
  });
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
