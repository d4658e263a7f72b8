// Imitates a browser's translator. Upper case stands for the other language.

// Each text node becomes <font><font>TEXT</font></font>, as in Chrome. With `reorders`, the root's
// language changes first, text nodes are merged, and sentences get a new order and cloned elements.
// With `isFirefox`, the language changes first too, <var> is skipped, and pictures are not.
export const translate = (page, options = {}) => page.locator("html").evaluate(async (root, { reorders, isFirefox }) => {
  const skipped = `font, ${isFirefox ? "var" : "svg"}, script, style, noscript, textarea, code, select, [translate=no]`;
  globalThis.translateNow = () => {
    if (reorders) document.querySelectorAll("p, button, h2").forEach((it) => it.closest(skipped) ?? it.normalize());
    const [walker, texts] = [document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), []];
    while (walker.nextNode()) texts.push(walker.currentNode);
    const sentences = new Set();
    for (const text of texts.filter((it) => /[a-z]/i.test(it.data) && !it.parentElement.closest(skipped))) {
      const [outer, inner] = [document.createElement("font"), document.createElement("font")];
      inner.append(text.data.toUpperCase());
      outer.append(inner);
      if (reorders && text.parentElement.matches("p:not(:has(button, a, input))")) sentences.add(text.parentElement);
      text.replaceWith(outer);
    }
    for (const it of sentences) it.replaceChildren(...[...it.childNodes].reverse().map((child) => child.cloneNode(true)));
  };
  if (reorders || isFirefox) root.lang = "de";
  await new Promise((later) => setTimeout(later));
  let timer;
  new MutationObserver(() => timer ??= setTimeout(() => {
    timer = undefined;
    globalThis.translateNow();
  }, 50)).observe(document.body, { subtree: true, childList: true, characterData: true });
  globalThis.translateNow();
}, options);

// The text of a part of the page, once the translator has caught up.
export const translated = (part) => part.evaluate((it) => {
  globalThis.translateNow?.();
  return it.textContent;
});
