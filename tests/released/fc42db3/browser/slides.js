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
  const KEYS = [...BACK, "PageDown", "ArrowRight", "ArrowDown", " "];
  // An embed that fails to load holds up the lecture for at most this many milliseconds.
  const PATIENCE = 15_000;
  // A code block that embed.js has yet to replace.
  const BLOCK = "pre:is(.dynamo, :has(> .dynamo, > .language-dynamo))";

  /** @type {WeakSet<object>} The windows of the embeds that have started. */
  const running = new WeakSet();
  addEventListener("message", ({ source, data }) => {
    if (source && data?.type === "dynamo-playground-height") running.add(source);
  });
  // reveal.js unloads an iframe with `data-src` when its slide is left.
  new MutationObserver((changes) => {
    for (const { target } of changes) if (target instanceof HTMLIFrameElement && target.contentWindow) running.delete(target.contentWindow);
  }).observe(document, { attributeFilter: ["src"], subtree: true });

  /** @param {Deck} deck */
  const init = (deck) => {
    // reveal.js centres a slide before its code block is replaced, so the block needs the embed's height.
    const style = Object.assign(document.createElement("style"), { textContent: `.reveal ${BLOCK} { height: 560px; margin-block: 0; }` });
    if (customElements.get("dynamo-playground")) document.head.append(style);

    /** @type {number[]} The times of the presses that wait for the embed to start. */
    const waiting = [];
    const embed = () => [...deck.getCurrentSlide()?.querySelectorAll("iframe") ?? []].find((it) => /[?&]clicker\b/.test(it.dataset.src ?? it.src));
    /** @param {boolean} back */
    const step = (back) => embed()?.contentWindow?.postMessage({ subject: "dynamo.step", back }, "*");

    /**
     * Returns whether the slide's embed takes a press, now or once it has started.
     * @param {boolean} back
     */
    const press = (back) => {
      const frame = embed()?.contentWindow;
      if (!frame && !deck.getCurrentSlide()?.querySelector(`[data-dynamo-clicker] ${BLOCK}`)) return false;
      if (frame && running.has(frame)) step(back);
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

    addEventListener("message", ({ source, data }) => {
      if (!source || source !== embed()?.contentWindow) return;
      if (running.has(source)) waiting.splice(0).forEach(() => step(false));
      if (data?.subject !== "dynamo.end") return;
      embed()?.blur();
      window.focus();
      if (data.back) deck.prev();
      else deck.next();
    });

    addEventListener("keydown", (event) => {
      const isTyping = event.target instanceof Element && event.target.closest("input, textarea, select, [contenteditable]");
      if (!KEYS.includes(event.key) || isTyping || deck.isOverview() || deck.isPaused()) return;
      if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || !press(BACK.includes(event.key))) return;
      event.preventDefault();
      event.stopPropagation();
    }, { capture: true });
  };

  Object.assign(globalThis, { DynamoSlides: { id: "dynamo", init } });
}
