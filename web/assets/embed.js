// Embeds of the Dynamo Playground: docs/embedding.md
// It does nothing during server-side rendering, or if a page loads it twice.
if (globalThis.customElements && !customElements.get("dynamo-playground")) {
  // A bundler's module has no address: there the option `home` says where the page is.
  const home = document.currentScript?.src;
  const QUERY = ["theme", "controls"];
  const FRAGMENT = ["open", "chapter", "lesson", "practice", "seed", "salt", "md", "run", "step", "t", "key", "view", "mode", "heading", "description"];
  const OPTIONS = [...QUERY, ...FRAGMENT, "home", "sandbox", "clicker", "script", "focus-key"];
  // A running embed changes these without a reload, which would discard what the reader has done.
  const LIVE = ["theme", "step", "t", "mode", "view"];
  const SANDBOX = "allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox allow-downloads";
  const INDEX = "index.html";
  const EVENTS = ["dynamo.ready", "dynamo.result", "dynamo.error"];
  const running = new WeakSet();

  const base64url = (bytes) => btoa(String.fromCharCode(...bytes)).replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "");
  const encode = (name, value) => {
    if (name === "heading" || name === "description") return encodeURIComponent(value);
    return name === "key" && /[^\w-]/.test(value) ? base64url(new TextEncoder().encode(value)) : value;
  };
  /** @param {string} script @returns {Promise<string>} the value of `run=` */
  const pack = async (script) => {
    const packed = new Response(new Blob([script]).stream().pipeThrough(new CompressionStream("deflate-raw")));
    return `1.${base64url(new Uint8Array(await packed.arrayBuffer()))}`;
  };
  /** @param {string} script */
  const titleOf = (script) => script.match(/^\s*# *(.+)/m)?.[1] ?? "";

  class Playground extends HTMLElement {
    static observedAttributes = [...OPTIONS, "title"];
    #frame;
    #changed = new Set();
    /** @type {string[]} The commands that wait for the embed. */
    #lines = [];
    /** @type {"packing" | "loading" | "ready"} */
    #state = "loading";
    /** @type {{ script: string, run?: string } | undefined} */
    #packed;

    connectedCallback() {
      addEventListener("message", this.#receive);
      this.#load();
    }

    disconnectedCallback() {
      removeEventListener("message", this.#receive);
      this.#state = "loading";
    }

    /** @param {string} line a command, such as `crash n3` */
    act(line) {
      this.#lines.push(String(line));
      // After an attribute that has just changed, which may load another run.
      queueMicrotask(() => this.#send());
    }

    #send() {
      const post = (message) => this.#frame?.contentWindow?.postMessage(message, "*");
      if (this.#state === "ready") for (const line of this.#lines.splice(0)) post({ subject: "dynamo.act", line });
      else if (this.#lines.length > 0) post({ subject: "dynamo.load" });
    }

    /** @param {MessageEvent} message */
    #receive = ({ source, data }) => {
      if (this.#state === "packing" || source !== this.#frame?.contentWindow || !EVENTS.includes(data?.subject)) return;
      const { subject, ...detail } = data;
      if (subject === "dynamo.ready") this.#state = "ready";
      this.#send();
      const event = new CustomEvent(subject.replace(".", "-"), { detail, bubbles: true, cancelable: true });
      if (this.dispatchEvent(event) && subject === "dynamo.error") console.warn(`Dynamo Playground: ${detail.message}`);
    };

    /** Packs the script, and then loads the embed, unless a later load has begun. */
    async #pack() {
      const packed = { script: this.script };
      this.#packed = packed;
      this.#state = "packing";
      packed.run = await pack(packed.script);
      if (this.#packed === packed && this.#state === "packing") this.#load();
    }

    attributeChangedCallback(name, before, now) {
      if (!this.#frame || before === now) return;
      this.#changed.add(name);
      queueMicrotask(() => this.#update());
    }

    #update() {
      const changed = [...this.#changed].filter((name) => name !== "title");
      this.#changed.clear();
      this.#frame.title = this.title || this.heading || titleOf(this.script ?? "") || "Dynamo";
      if (changed.length === 0 || !this.isConnected) return;
      if (!running.has(this.#frame) || changed.some((name) => !LIVE.includes(name) || !this[name])) return this.#load();
      const fields = changed.map((name) => [name, name === "step" ? Number(this.step) : this[name]]);
      this.#frame.contentWindow.postMessage({ subject: "dynamo.set", ...Object.fromEntries(fields) }, "*");
    }

    // A new iframe, because a new `src` would add an entry to the host's history.
    #load(file = "") {
      // The host's page was sent in place of the playground (see `onload`), and must not nest further.
      if (location.search.startsWith("?embed") && frameElement?.slot === "frame") return;
      if (this.script && (this.#packed?.script !== this.script || !this.#packed.run)) return void this.#pack();
      this.#state = "loading";
      // React keeps the attribute `key` for itself.
      const aliased = { key: this["focus-key"], run: this.script ? this.#packed.run : null };
      const option = (name) => aliased[name] ?? this[name] ?? this.closest(`[data-dynamo-${name}]`)?.getAttribute(`data-dynamo-${name}`);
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
      this.#frame.addEventListener("load", () => this.#send());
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
    if (!frame.closest(".reveal > .slides, [data-marpit-svg]")) frame.style.height = `${Math.min(data.height, innerHeight * 0.9)}px`;
  });

  const blocks = ".language-dynamo, .highlight-dynamo, pre.dynamo, pre > code.dynamo";
  /** @type {Map<HTMLElement, { block: HTMLElement, frame: Playground, script?: string }>} */
  const embeds = new Map();

  /** @param {HTMLElement} code @returns {string} the same text before and after a site has decorated it */
  const scriptOf = (code) => {
    const copy = (code.querySelector("code") ?? code.querySelector("pre") ?? code).cloneNode(true);
    // Some sites end a line with an element alone.
    copy.querySelectorAll("br, .hljs-ln-code").forEach((end) => end.append("\n"));
    return copy.textContent.trim();
  };

  /** @param {HTMLElement} code */
  const add = (code) => {
    if (code.hidden || !code.isConnected || embeds.has(code) || code.parentNode.closest(blocks)) return;
    // reveal.js first lays out its printed pages, so that their number does not depend on who loads first.
    if (/print-pdf/i.test(location.search) && code.closest(".reveal") && !code.closest(".pdf-page")) return;
    embeds.set(code, { block: code.closest("pre") ?? code, frame: new Playground() });
    // reveal.js copies a block for each step of its `data-line-numbers`.
    code.closest("pre")?.querySelectorAll("code ~ code.fragment").forEach((it) => it.remove());
  };

  /** @param {HTMLElement} code a block that is new, or that a framework may have changed, moved or removed */
  const follow = async (code) => {
    const embed = embeds.get(code);
    const { block, frame } = embed;
    // Hidden and not removed: a framework may hold on to what it has drawn.
    const hide = (isHidden) => {
      code.hidden = isHidden;
      block.style.display = isHidden ? "none" : "";
    };
    if (!code.isConnected || !code.matches(blocks)) {
      embeds.delete(code);
      frame.remove();
      return hide(false);
    }
    let above = frame;
    while (above instanceof Playground) above = above.previousElementSibling;
    if (code.hidden && above !== block) block.after(frame);
    const script = scriptOf(code);
    if (script === embed.script) return;
    embed.script = script;
    // Packed here, so that the iframe replaces the block without a gap in the layout.
    const run = await pack(script);
    if (embeds.get(code) !== embed || script !== embed.script) return;
    Object.assign(frame, { run, title: titleOf(script) });
    if (!frame.isConnected) block.after(frame);
    // Without an iframe, the element has reported its error, and the code stays.
    if (frame.firstChild) hide(true);
    else frame.remove();
  };

  // Sites draw pages anew, and nothing may change before they have taken over what the server has drawn.
  let isScheduled = false;
  const look = () => {
    if (isScheduled || document.readyState !== "complete") return;
    isScheduled = true;
    (window.requestIdleCallback ?? setTimeout)(() => {
      isScheduled = false;
      document.querySelectorAll(blocks).forEach(add);
      for (const code of embeds.keys()) follow(code);
    });
  };
  look();
  addEventListener("load", look);
  new MutationObserver(look).observe(document, { attributeFilter: ["class"], characterData: true, childList: true, subtree: true });
}
