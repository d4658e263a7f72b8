// Tells when the page has finished an action, whichever way it has sliced or postponed the work.

// Runs in every frame of the tab, before the page's own scripts.
export function watchWork() {
  // A later timer dismisses a notice or frees a file, and a slower interval never ends.
  const LONGEST_TIMEOUT = 1_000;
  const LONGEST_INTERVAL = 20;
  const BUSY = "[data-late], [aria-busy=true], progress:not([aria-hidden])";
  const wait = setTimeout.bind(window);
  const timers = new Set();
  const frames = new Set();
  const loads = new Set();

  const watch = (pending, start, cancel, { isWork, repeats }) => {
    const plainStart = window[start];
    const plainCancel = window[cancel];
    window[start] = (callback, delay, ...rest) => {
      const id = plainStart((...args) => {
        if (!repeats) pending.delete(id);
        callback(...args);
      }, delay, ...rest);
      if (isWork(delay ?? 0)) pending.add(id);
      return id;
    };
    window[cancel] = (id) => {
      pending.delete(id);
      plainCancel(id);
    };
  };
  watch(timers, "setTimeout", "clearTimeout", { isWork: (delay) => delay <= LONGEST_TIMEOUT });
  watch(timers, "setInterval", "clearInterval", { isWork: (delay) => delay <= LONGEST_INTERVAL, repeats: true });
  watch(frames, "requestAnimationFrame", "cancelAnimationFrame", { isWork: () => true });
  for (const [owner, name] of [[window, "fetch"], [WebAssembly, "instantiate"], [WebAssembly, "instantiateStreaming"]]) {
    const load = owner[name].bind(owner);
    owner[name] = (...args) => {
      const loading = load(...args).finally(() => loads.delete(loading));
      loads.add(loading);
      return loading;
    };
  }

  // The page asks for each slice of long work with a message to itself.
  let slicedAt = -Infinity;
  const post = MessagePort.prototype.postMessage;
  MessagePort.prototype.postMessage = function (message, ...rest) {
    if (message === "slice") slicedAt = performance.now();
    return post.call(this, message, ...rest);
  };
  const isSlicing = () => performance.now() - slicedAt < 60;

  const withFrames = () => [window, ...Array.from(window)].filter((frame) => frame.work);
  window.work = {
    isPending: () => isSlicing() || timers.size + frames.size + loads.size > 0 || document.readyState !== "complete" || document.querySelector(BUSY) !== null,
    // Wasm memory never shrinks, so its size is its peak.
    memory: () => withFrames().flatMap((frame) => frame.bench.memories).reduce((sum, { buffer }) => sum + buffer.byteLength, 0),
    // Traffic would play forever, so playback is paused after some milliseconds of it.
    async finished(playback) {
      const pauseAt = window.frameClock + playback;
      for (let quietPolls = 0; quietPolls < 3;) {
        await new Promise((next) => wait(next, 30));
        const toggle = document.querySelector(".is-play");
        if (window.frameClock > pauseAt && toggle?.textContent.includes("Pause")) toggle.click();
        quietPolls = withFrames().some((frame) => frame.work.isPending()) ? 0 : quietPolls + 1;
      }
    },
  };
}
