// The browser tab in which a measurement runs.
import assert from "node:assert/strict";
import { opened, openTab } from "../helpers/support.mjs";

// Runs in the tab before the page's own scripts.
function prepare() {
  const frame = () => new Promise(requestAnimationFrame);
  // A message posted during a frame arrives after that frame is painted.
  const painted = () => new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = resolve;
    port2.postMessage(null);
  });
  // Milliseconds from `action` until a frame is painted in which `isShown` holds and no view is pending.
  const time = async (action, isShown) => {
    let begin;
    // Acting at the start of a frame keeps the random wait for that frame out of the figure.
    requestAnimationFrame(() => {
      begin = performance.now();
      action();
    });
    for (;;) {
      await frame();
      const isDone = isShown() && !document.querySelector("[data-late]");
      await painted();
      const elapsed = performance.now() - begin;
      if (isDone) return elapsed;
      if (elapsed > 60_000) throw new Error(`The page never satisfied ${isShown}`);
    }
  };
  // The program defines `window.dynamo` once it has rendered and handles input.
  const responds = new Promise((resolve) => {
    Object.defineProperty(window, "dynamo", {
      configurable: true,
      set(value) {
        Object.defineProperty(window, "dynamo", { value, writable: true, configurable: true });
        frame().then(painted).then(() => resolve(performance.now()));
      },
    });
  });
  window.bench = { time, responds, memories: [] };
  // The page does not expose its Wasm memory.
  for (const name of ["instantiate", "instantiateStreaming"]) {
    const instantiate = WebAssembly[name];
    WebAssembly[name] = async (...args) => {
      const result = await instantiate(...args);
      window.bench.memories.push((result.instance ?? result).exports.memory);
      return result;
    };
  }
}

// Calls `measure` with a new tab that shows `script` in free play, or a blank tab without a script.
export async function inTab({ browser, site }, script, measure) {
  const { context, page, problems } = await openTab(browser, site.origin);
  try {
    // Interception would delay every request.
    await context.unrouteAll();
    await page.addInitScript(prepare);
    const devtools = await context.newCDPSession(page);
    if (script) {
      await opened(page, `${site.url}#free`);
      await page.evaluate((script) => dynamo.open(script), script);
    }
    // Approximates a phone's CPU.
    const throttle = () => devtools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
    const result = await measure({ page, devtools, throttle });
    assert.deepEqual(problems, []);
    return result;
  } finally {
    await context.close();
  }
}
