// Finds text that is outside the type scale. Stylelint cannot: it skips the older sheets, and the browser's defaults.

// Runs in the page. Pictures are left out, because their sizes are computed with their shapes.
export function typeFaults() {
  const html = document.documentElement;
  const size = (it) => parseFloat(getComputedStyle(it).fontSize);
  const own = (it) => [...it.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE).map((node) => node.data).join(" ").trim();
  const isForReaders = (it) => it !== null && (getComputedStyle(it).clipPath === "inset(50%)" || isForReaders(it.parentElement));
  const texts = [...document.querySelectorAll("body *:not(svg *)")].filter((it) => (own(it) || it.matches("select, .input")) && it.checkVisibility());
  const report = (fault) => (it) => (isForReaders(it) ? [] : `${it.localName}.${it.classList[0] ?? it.parentElement.classList[0] ?? ""} “${own(it).slice(0, 32)}” ${fault}`);

  // A label has few words, and is no sentence.
  const isProse = (text) => (text.match(/\p{L}{2,}(?=[\s,.:;?]|$)/gu) ?? []).length >= (/[.?]$/.test(text) ? 4 : 9);
  const small = texts.filter((it) => size(it) < 0.875 * size(html) - 0.01 && !it.matches(".mono, .group-head > .link") && isProse(own(it)));
  const faults = small.flatMap(report("is prose below 14 px"));

  // If all tokens are equal, so is every size that comes from them, also one that scales between two.
  const tokens = ["xs", "s", "m", "l", "xl", "xxl"].map((it) => `--text-${it}`);
  for (const token of tokens) html.style.setProperty(token, "14.5px");
  faults.push(...texts.filter((it) => size(it) !== 14.5).flatMap(report("has a size that is no token")));
  for (const token of tokens) html.style.removeProperty(token);
  return [...new Set(faults)];
}
