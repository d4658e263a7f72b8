// A reveal.js plugin: the keys that turn slides first step through the slide's embed, if its URL has
// `?embed&clicker`. See docs/embedding.md.
{
  /**
   * @typedef {object} Deck The part of the reveal.js API that is used here.
   * @property {() => Element | undefined} getCurrentSlide
   * @property {() => boolean} isOverview
   * @property {() => boolean} isPaused
   * @property {() => void} next
   * @property {() => void} prev
   */

  const BACK = ["PageUp", "ArrowLeft", "ArrowUp"];
  const KEYS = [...BACK, "PageDown", "ArrowRight", "ArrowDown", " "];

  /** @param {Deck} deck */
  const init = (deck) => {
    // An embed that has not loaded must not hold up the lecture.
    const running = new WeakSet();
    const embed = () => [...deck.getCurrentSlide()?.querySelectorAll("iframe") ?? []].find((it) => /[?&]clicker\b/.test(it.src));

    addEventListener("message", ({ source, data }) => {
      if (source && data?.type === "dynamo-playground-height") running.add(source);
      if (data?.subject !== "dynamo.end" || source !== embed()?.contentWindow) return;
      embed()?.blur();
      window.focus();
      if (data.back) deck.prev();
      else deck.next();
    });

    addEventListener("keydown", (event) => {
      const frame = embed()?.contentWindow;
      const isTyping = event.target instanceof Element && event.target.closest("input, textarea, select, [contenteditable]");
      if (!frame || !running.has(frame) || !KEYS.includes(event.key) || isTyping) return;
      if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || deck.isOverview() || deck.isPaused()) return;
      event.preventDefault();
      event.stopPropagation();
      frame.postMessage({ subject: "dynamo.step", back: BACK.includes(event.key) }, "*");
    }, { capture: true });
  };

  Object.assign(globalThis, { DynamoSlides: { id: "dynamo", init } });
}
