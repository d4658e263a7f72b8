// Measures playback in the fixed frames of `fixFrames`.
export { FAST, fixFrames, useFixedFrames } from "../../../web/publish/frame-clock.mjs";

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

// Holds back the fixed frames during `look`, so that a test sees playback in progress without playing in real time.
export async function whileHeld(page, look) {
  await holdFrames(page);
  await look();
  await releaseFrames(page);
}

// Lets held frames play again.
export const releaseFrames = (page) => page.evaluate(() => {
  const held = globalThis.heldFrames;
  globalThis.heldFrames = null;
  for (const frame of held) frame();
});

// Keeps playback in real time, but draws about twelve frames a second. Playback accepts up to 100 ms at once.
export const throttleFrames = (page) => page.evaluate(() => {
  globalThis.requestAnimationFrame = (callback) => setTimeout(() => callback(performance.now()), 80);
  globalThis.cancelAnimationFrame = (id) => clearTimeout(id);
});

// Stops the fixed frames of a page, so that time passes only in `playFor`.
export const holdFrames = (page) => page.evaluate(() => { globalThis.heldFrames = []; });

// Plays held frames for so many milliseconds, or until playback rests.
export const playFor = (page, millis) => page.evaluate(async (millis) => {
  const end = globalThis.frameClock + millis;
  for (;;) {
    // Yew defers the rest of a slow render to timers.
    for (let turn = 0; turn < 4; turn += 1) await new Promise((next) => setTimeout(next));
    if (globalThis.frameClock >= end || globalThis.heldFrames.length === 0) return;
    globalThis.heldFrames.shift()();
  }
}, millis);
