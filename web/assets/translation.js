// Lets the browser translate the page.
//
// A translator replaces, merges and reorders text nodes, while Yew keeps references to them. So once
// a translator is at work, an element shows copies of its text, with the data marked as not to be
// translated. Before Yew changes the element, its own children are put back. Until then, the DOM's
// methods are left as they are.
{
  // Elements that hold only data, and those in which a translator changes no node.
  const DATA = ".version, .value, .time-chip, .dot, .mono, code, bdi";
  const SKIPPED = "svg, script, style, noscript, textarea, [translate=no]";
  // Nodes, clients and requests; clocks; the keys of a workload; N, R and W; versions except A and I.
  const NOTATION = String.raw`[nck]\d+(?:[.:]\d+)?|\[[^\[\]]*\d\)?\]|[B-HJ-Z]\d*`;

  const { insertBefore, removeChild } = Node.prototype;
  /** @type {WeakMap<Node, ChildNode[]>} The children that Yew has given an element that shows copies. */
  const children = new WeakMap();
  /** @type {WeakMap<Node, Node>} */
  const parents = new WeakMap();
  /** @type {Set<Node>} */
  const changed = new Set();
  /** @type {string[]} The keys, values and node names of the open run. */
  let names = [];
  /** @type {RegExp | undefined} */
  let pattern;

  // Sent by web/src/adapters/translation.rs.
  Object.assign(globalThis, {
    /** @param {string[]} all */
    dynamoUntranslated(all) {
      [names, pattern] = [all, undefined];
    },
  });

  // Sentences also name one item of a list or one field of a document, and shorten long values.
  const compile = () => {
    const parts = names.flatMap((it) => [it, ...it.split(/[,、]|":|["{}[\]]/)]).map((it) => it.trim());
    const words = [...new Set(parts)].filter((it) => it.length > 1 && it.length <= 120 && /\p{L}/u.test(it));
    const escaped = words.sort((a, b) => b.length - a.length).slice(0, 2_000).map((it) => it.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
    return new RegExp(String.raw`(?<![\p{L}\d])(${["“[^”]*…[^”]*”", ...escaped, NOTATION].join("|")})(?![\p{L}\d])`, "u");
  };

  /**
   * An inline element that no style sheet changes.
   * @param {string} name
   * @param {(Node | string)[]} content
   */
  const inline = (name, ...content) => {
    const element = document.createElement(name);
    element.style.all = "unset";
    element.append(...content);
    return element;
  };

  /** @type {(text: string) => HTMLElement} Firefox skips all of a `<var>`, so only data is in one. */
  const data = (text) => Object.assign(inline("var", text), { translate: false });

  /** @type {(node: Node) => void} Pictures show no copies, so a translator must leave them alone. */
  const protect = (node) => {
    if (node instanceof SVGSVGElement) node.setAttribute("translate", "no");
  };

  /**
   * One node, so that it stays one item of a flex box.
   * @param {string} text
   */
  const copy = (text) => {
    const parts = text.split(pattern ??= compile());
    if (parts.length === 1) return text;
    return inline("span", ...parts.map((it, index) => (index % 2 ? data(it) : it)));
  };

  /** @param {Node} parent */
  const showCopies = (parent) => {
    if (!(parent instanceof HTMLElement) || parent.closest(SKIPPED)) return;
    const own = [...parent.childNodes];
    // A translator may also drop empty text nodes, which Yew uses as placeholders.
    if (!own.some((it) => it instanceof Text)) return;
    children.set(parent, own);
    const [isData, isOption] = [parent.closest(DATA), parent.localName === "option"];
    let text = "";
    own.forEach((child, index) => {
      parents.set(child, parent);
      if (!(child instanceof Text)) return;
      text += child.data;
      if (own[index + 1] instanceof Text) return child.remove();
      if (isOption) child.replaceWith(text);
      else child.replaceWith(isData && text.trim() ? data(text) : copy(text));
      text = "";
    });
  };

  /**
   * Puts Yew's children back until the end of this render. Those that are in place keep the focus.
   * @param {Node | null | undefined} parent
   */
  const restore = (parent) => {
    if (!parent) return;
    // A translator that reorders a sentence may replace its inline elements with clones.
    if (!parent.parentNode) restore(parents.get(parent));
    if (changed.size === 0) queueMicrotask(() => {
      changed.forEach(showCopies);
      changed.clear();
    });
    changed.add(parent);
    const own = children.get(parent);
    if (!own) return;
    children.delete(parent);
    for (const child of [...parent.childNodes]) if (parents.get(child) !== parent) child.remove();
    let next = parent.firstChild;
    for (const child of own) {
      parents.delete(child);
      if (child === next) next = child.nextSibling;
      else insertBefore.call(parent, child, next);
    }
  };

  /** @param {Node} node */
  const restoreAround = (node) => restore(parents.get(node) ?? node.parentNode);

  // Yew changes the tree in only these three ways.
  const intercept = () => {
    const value = Object.getOwnPropertyDescriptor(Node.prototype, "nodeValue");
    Object.defineProperty(Node.prototype, "nodeValue", {
      ...value,
      set(text) {
        restoreAround(this);
        value?.set?.call(this, text);
      },
    });
    /** @type {<T extends Node>(this: Node, node: T, next: Node | null) => T} */
    Node.prototype.insertBefore = function (node, next) {
      restoreAround(node);
      restore(this);
      protect(node);
      insertBefore.call(this, node, next);
      return node;
    };
    /** @type {<T extends Node>(this: Node, node: T) => T} */
    Node.prototype.removeChild = function (node) {
      restore(this);
      if (node.parentNode === this) removeChild.call(this, node);
      return node;
    };
  };

  /**
   * Reverts a translator's first changes, which were made to Yew's own nodes.
   * @param {MutationRecord[]} records
   */
  const revert = (records) => {
    for (const { target, addedNodes, removedNodes, nextSibling } of records.reverse()) {
      for (const node of addedNodes) if (node.parentNode === target) removeChild.call(target, node);
      for (const node of removedNodes) insertBefore.call(target, node, nextSibling?.parentNode === target ? nextSibling : null);
    }
  };

  // A translator shows itself by the root's language or class, or else by its first <font> element.
  const [root, fonts] = [document.documentElement, document.getElementsByTagName("font")];
  /** @param {MutationRecord[]} records */
  const detect = (records) => {
    if (!fonts[0] && root.lang === "en" && !root.className.includes("translated")) return;
    observer.disconnect();
    if (fonts[0]) revert(records);
    intercept();
    document.querySelectorAll("svg").forEach(protect);
    document.querySelectorAll("body *").forEach(showCopies);
  };
  const observer = new MutationObserver(detect);
  observer.observe(root, { attributeFilter: ["lang", "class"] });
  addEventListener("DOMContentLoaded", () => {
    if (Node.prototype.insertBefore !== insertBefore) return;
    observer.observe(document.body, { childList: true, subtree: true });
    detect([]);
  });
}
