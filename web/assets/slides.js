// A reveal.js plugin: the keys that turn slides first step through the slide's embed, if it has the
// option `clicker`. See docs/embedding.md.
{
  /**
   * @typedef {object} Deck The part of the reveal.js API that is used here.
   * @property {() => Element | undefined} getCurrentSlide
   * @property {() => boolean} isOverview
   * @property {() => boolean} isPaused
   * @property {() => void} next
   * @property {() => void} prev
   * @property {(type: string, listener: () => void) => void} on
   */

  const BACK = ["PageUp", "ArrowLeft", "ArrowUp"];
  /** @type {Record<string, string>} The keys that step, by the codes that the speaker view posts. */
  const CODES = { 33: "PageUp", 37: "ArrowLeft", 38: "ArrowUp", 34: "PageDown", 39: "ArrowRight", 40: "ArrowDown", 32: " " };
  const KEYS = Object.values(CODES);
  // An embed that fails to load holds up the lecture for at most this many milliseconds.
  const PATIENCE = 15_000;
  // A code block that embed.js has yet to replace.
  const BLOCK = "pre:is(.dynamo, :has(> .dynamo, > .language-dynamo))";

  /** @type {WeakSet<object>} The windows of the embeds that have started. */
  const running = new WeakSet();
  // Not during server-side rendering.
  if (globalThis.document) {
    addEventListener("message", ({ source, data }) => {
      if (source && data?.type === "dynamo-playground-height") running.add(source);
    });
    // reveal.js unloads an iframe with `data-src` when its slide is left.
    new MutationObserver((changes) => {
      for (const { target } of changes) if (target instanceof HTMLIFrameElement && target.contentWindow) running.delete(target.contentWindow);
    }).observe(document, { attributeFilter: ["src"], subtree: true });
  }

  /** @param {Deck} deck */
  const init = (deck) => {
    // reveal.js centres a slide before its code block is replaced, so the block needs the embed's height.
    const style = Object.assign(document.createElement("style"), { textContent: `.reveal ${BLOCK} { height: 560px; margin-block: 0; }` });
    if (customElements.get("dynamo-playground")) document.head.append(style);

    /** @type {number[]} The times of the presses that wait for the embed to start. */
    const waiting = [];
    const embed = () => [...deck.getCurrentSlide()?.querySelectorAll("iframe") ?? []].find((it) => /[?&]clicker\b/.test(it.dataset.src ?? it.src));
    /** @type {Window | null} In the speaker view's copy of the deck, the window of the projected one. */
    const projected = /[?&]receiver\b/.test(location.search) ? parent.opener : null;
    /** @type {Window | undefined} The speaker view's copy, whose embed repeats each step. */
    let copy;
    /** @param {boolean} back */
    const step = (back) => {
      for (const it of [embed()?.contentWindow, copy]) it?.postMessage({ subject: "dynamo.step", back }, "*");
    };

    /**
     * Returns whether the slide's embed takes a press, now or once it has started.
     * @param {boolean} back
     */
    const press = (back) => {
      const frame = embed()?.contentWindow;
      if (!frame && !deck.getCurrentSlide()?.querySelector(`[data-dynamo-clicker] ${BLOCK}`)) return false;
      if (projected) projected.postMessage({ subject: "dynamo.press", back }, "*");
      else if (frame && running.has(frame)) step(back);
      else if (back) return waiting.pop() !== undefined;
      else if (waiting.length > 0 && Date.now() - waiting[0] > PATIENCE) return false;
      else waiting.push(Date.now());
      return true;
    };

    deck.on("slidechanged", () => waiting.splice(0));
    // With `?print-pdf`, reveal.js leaves these iframes blank.
    deck.on("pdf-ready", () => {
      for (const it of document.querySelectorAll("iframe")) if (!it.src && it.dataset.src?.includes("?embed")) it.src = it.dataset.src;
    });

    /** @param {boolean} back */
    const turn = (back) => (back ? deck.prev() : deck.next());
    const takes = (key = "") => KEYS.includes(key) && !deck.isOverview() && !deck.isPaused() && press(BACK.includes(key));

    // The speaker view posts its keys to its copy of the deck, and reveal.js would turn the slide.
    addEventListener("message", (event) => {
      const { source, data } = event;
      const code = typeof data === "string" && data.match(/^{"method":"triggerKey","args":\[(\d+)\]}$/)?.[1];
      if (code && source === parent && takes(CODES[code])) event.stopImmediatePropagation();
      if (projected && source === projected && data?.subject === "dynamo.step") step(data.back);
      const from = /** @type {Window | null} */ (source);
      if (data?.subject !== "dynamo.press" || from?.parent?.opener !== window) return;
      copy = from;
      if (!press(data.back)) turn(data.back);
    }, { capture: true });

    addEventListener("message", ({ source, data }) => {
      if (!source || source !== embed()?.contentWindow || projected) return;
      if (running.has(source)) waiting.splice(0).forEach(() => step(false));
      if (data?.subject !== "dynamo.end") return;
      embed()?.blur();
      window.focus();
      turn(data.back);
    });

    addEventListener("keydown", (event) => {
      const isTyping = event.target instanceof Element && event.target.closest("input, textarea, select, [contenteditable]");
      if (isTyping || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || !takes(event.key)) return;
      event.preventDefault();
      event.stopPropagation();
    }, { capture: true });
  };

  // reveal.js accepts a plugin or a function that returns one, but its types accept only the function.
  const plugin = { id: "dynamo", init };
  Object.assign(globalThis, { DynamoSlides: Object.assign(() => plugin, plugin) });
}
