// Measures playback in the fixed frames of `fixFrames`.
export { FAST, fixFrames } from "../../../web/publish/frame-clock.mjs";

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
