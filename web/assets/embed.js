// Embeds of the Dynamo Playground: docs/embedding.md
// It does nothing during server-side rendering, or if a page loads it twice.
if (globalThis.customElements && !customElements.get("dynamo-playground")) {
  // A bundler's module has no address: there the option `home` says where the page is.
  const home = document.currentScript?.src;
  const QUERY = ["theme", "controls"];
  const FRAGMENT = ["open", "chapter", "lesson", "practice", "seed", "salt", "md", "run", "step", "t", "key", "view", "mode", "heading", "description"];
  const OPTIONS = [...QUERY, ...FRAGMENT, "home", "sandbox", "clicker"];
  // A running embed changes these without a reload, which would discard what the reader has done.
  const LIVE = ["theme", "step", "t", "mode", "view"];
  const SANDBOX = "allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox allow-downloads";
  const INDEX = "index.html";
  const running = new WeakSet();

  const base64url = (bytes) => btoa(String.fromCharCode(...bytes)).replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "");
  const encode = (name, value) => {
    if (name === "heading" || name === "description") return encodeURIComponent(value);
    return name === "key" && /[^\w-]/.test(value) ? base64url(new TextEncoder().encode(value)) : value;
  };

  class Playground extends HTMLElement {
    static observedAttributes = [...OPTIONS, "title"];
    #frame;
    #changed = new Set();

    connectedCallback() {
      this.#load();
    }

    attributeChangedCallback(name, before, now) {
      if (!this.#frame || before === now) return;
      this.#changed.add(name);
      queueMicrotask(() => this.#update());
    }

    #update() {
      const changed = [...this.#changed].filter((name) => name !== "title");
      this.#changed.clear();
      this.#frame.title = this.title || this.heading || "Dynamo";
      if (changed.length === 0 || !this.isConnected) return;
      if (!running.has(this.#frame) || changed.some((name) => !LIVE.includes(name) || !this[name])) return this.#load();
      const fields = changed.map((name) => [name, name === "step" ? Number(this.step) : this[name]]);
      this.#frame.contentWindow.postMessage({ subject: "dynamo.set", ...Object.fromEntries(fields) }, "*");
    }

    // A new iframe, because a new `src` would add an entry to the host's history.
    #load(file = "") {
      // The host's page was sent in place of the playground (see `onload`), and must not nest further.
      if (location.search.startsWith("?embed") && frameElement?.slot === "frame") return;
      const option = (name) => this[name] ?? this.closest(`[data-dynamo-${name}]`)?.getAttribute(`data-dynamo-${name}`);
      const parts = (names) => names.filter(option).map((name) => `${name}=${encode(name, option(name))}`);
      const base = option("home") || home;
      if (!base) throw new Error('Dynamo Playground: add data-dynamo-home="URL of the playground" to <body>.');
      const query = [option("clicker") == null ? "embed" : "embed&clicker", ...parts(QUERY)];
      const page = new URL(base, document.baseURI);
      if (!/\/$|\.[a-z]+$/.test(page.pathname)) page.pathname += "/";
      if (page.pathname.endsWith(`/${INDEX}`)) file = INDEX;
      const src = new URL(`./${file}?${query.join("&")}#${parts(FRAGMENT).join("&")}`, page);
      // The fallback for readers without scripts has no slot, so it is not shown.
      if (!this.shadowRoot) this.attachShadow({ mode: "open" }).innerHTML = "<slot name=frame>";
      const old = this.querySelector(":scope > iframe[slot=frame]");
      this.#frame = Object.assign(document.createElement("iframe"), {
        src,
        allow: "fullscreen",
        slot: "frame",
        // For a folder, a dev server such as Vite's sends the host's own page. The file is not the
        // default, because other servers redirect it and drop the query.
        onload: ({ target }) => !file && target.contentDocument?.querySelector("meta[name=program]") === null && this.#load(INDEX),
        style: `border:0;display:block;height:${old?.style.height || "560px"};width:100%`,
      });
      // An iframe of the host's own origin could remove this sandbox, and browsers warn of that.
      const sandbox = option("sandbox") ?? (src.origin === location.origin ? null : SANDBOX);
      if (sandbox !== null) this.#frame.setAttribute("sandbox", sandbox);
      this.#changed.clear();
      this.#update();
      old?.remove();
      this.append(this.#frame);
    }
  }
  for (const name of OPTIONS) {
    Object.defineProperty(Playground.prototype, name, {
      get() { return this.getAttribute(name); },
      set(value) { value == null || value === false ? this.removeAttribute(name) : this.setAttribute(name, value); },
    });
  }
  customElements.define("dynamo-playground", Playground);

  // Every frame of ours on the page, however it came there, gets the height that it asks for, as far as
  // Play stays within the viewport.
  addEventListener("message", ({ source, data }) => {
    const frame = [...document.querySelectorAll("iframe")].find((it) => it.contentWindow === source);
    if (!frame || data?.type !== "dynamo-playground-height") return;
    running.add(frame);
    // A slide has a fixed size.
    if (!frame.closest(".reveal > .slides")) frame.style.height = `${Math.min(data.height, innerHeight * 0.9)}px`;
  });

  const blocks = ".language-dynamo, .highlight-dynamo, pre.dynamo, pre > code.dynamo";
  const tried = new WeakSet();
  const replace = async (code) => {
    if (code.hidden || !code.isConnected || tried.has(code) || code.parentNode.closest(blocks)) return;
    // reveal.js first lays out its printed pages, so that their number does not depend on who loads first.
    if (/print-pdf/i.test(location.search) && code.closest(".reveal") && !code.closest(".pdf-page")) return;
    tried.add(code);
    // reveal.js copies a block for each step of its `data-line-numbers`.
    code.closest("pre")?.querySelectorAll("code ~ code.fragment").forEach((it) => it.remove());
    // Some sites end a line with an element alone.
    code.querySelectorAll("br, .hljs-ln-code").forEach((it) => it.append("\n"));
    const text = code.textContent;
    const packed = new Response(new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw")));
    const frame = document.createElement("dynamo-playground");
    frame.run = `1.${base64url(new Uint8Array(await packed.arrayBuffer()))}`;
    frame.title = text.match(/^# *(.+)/m)?.[1] ?? "";
    const block = code.closest("pre") ?? code;
    block.after(frame);
    // The element has reported its error, and the code stays.
    if (!frame.firstChild) return frame.remove();
    // Hidden and not removed: a framework may hold on to what it has drawn.
    code.hidden = true;
    block.style.display = "none";
  };

  // Sites draw pages anew, and nothing may change before they have taken over what the server has drawn.
  const look = () => document.readyState === "complete"
    && (window.requestIdleCallback ?? setTimeout)(() => document.querySelectorAll(blocks).forEach(replace));
  look();
  addEventListener("load", look);
  new MutationObserver(look).observe(document, { childList: true, subtree: true });
}
