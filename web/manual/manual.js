// Fits the manual to the playground beside it: the same theme, and its address in the examples.
{
  const root = document.documentElement;

  /** The theme chosen on the page, unless that follows the system. */
  const chosenTheme = () => {
    try {
      return ["light", "dark"].find((name) => name === localStorage.getItem("dynamo.theme"));
    } catch {
      return undefined;
    }
  };
  const theme = chosenTheme();
  // embed.js reads the second attribute.
  if (theme) Object.assign(root.dataset, { theme, dynamoTheme: theme });

  /** @param {HTMLPreElement} block */
  const addCopyButton = (block) => {
    const button = Object.assign(document.createElement("button"), { type: "button", textContent: "Copy", ariaLive: "polite" });
    button.onclick = () => navigator.clipboard.writeText(block.textContent ?? "").then(
      () => { button.textContent = "Copied"; },
      () => { button.textContent = "Select the text to copy it"; },
    );
    button.onblur = () => { button.textContent = "Copy"; };
    const frame = Object.assign(document.createElement("div"), { className: "code" });
    block.replaceWith(frame);
    frame.append(block, button);
  };

  addEventListener("DOMContentLoaded", () => {
    for (const source of theme ? document.querySelectorAll("source") : []) source.media = theme === "dark" ? "all" : "not all";

    for (const code of document.querySelectorAll("code")) {
      const text = code.textContent ?? "";
      if (text.includes("https://HOST/")) code.replaceChildren(text.replaceAll("https://HOST/", new URL("../", location.href).href));
    }
    for (const block of navigator.clipboard ? document.querySelectorAll("pre") : []) {
      if (!block.querySelector(".language-console")) addCopyButton(block);
    }
    // A keyboard can scroll only what takes the focus.
    for (const part of document.querySelectorAll("pre, .table-wrapper")) part.setAttribute("tabindex", "0");

    const contents = document.querySelector("#contents");
    /** @param {boolean} isOpen */
    const showContents = (isOpen) => contents?.setAttribute("aria-expanded", String(root.classList.toggle("has-contents", isOpen)));
    contents?.addEventListener("click", () => showContents(!root.classList.contains("has-contents")));
    for (const part of document.querySelectorAll("#mdbook-sidebar, #mdbook-search-toggle")) part.addEventListener("click", () => showContents(false));
    addEventListener("keydown", ({ key }) => key === "Escape" && showContents(false));
  });
}
