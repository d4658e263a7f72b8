// Gives the search the text of the article, which is a page of its own.

// Returns each section as lines: the ID of its heading, its title, and its paragraphs.
// A definition follows its term after a tab, so that a quote can name the term.
/** @type {{ dynamoArticleText?: () => Promise<string[]> }} */ (globalThis).dynamoArticleText = async () => {
  const page = await (await fetch("chapter.html")).text();
  // The head has a style element, which the page's policy would report.
  const article = new DOMParser().parseFromString(page.slice(page.indexOf("<main")), "text/html");
  for (const aside of article.querySelectorAll("figure, nav, footer, thead, .price > strong")) aside.remove();
  /** @type {string[]} */
  const sections = [];
  for (const block of article.querySelectorAll("h1, h2, p, dt, dd, th, td")) {
    const text = block.textContent?.replace(/[ \n]+/g, " ").trim();
    if (block.matches("h1, h2")) sections.push(`${block.id}\n${text}`);
    else sections[sections.length - 1] += (block.matches("dd") ? ":\t" : "\n") + text;
  }
  return sections;
};
