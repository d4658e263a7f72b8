// Embeds of the Dynamo Playground: docs/embedding.md
// It does nothing during server-side rendering, or if a page loads it twice.
if (globalThis.customElements && !customElements.get("dynamo-playground")) {
  // A bundler's module has no address: there the option `home` says where the page is.
  const home = document.currentScript?.src;
  const QUERY = ["theme", "controls"];
  const FRAGMENT = ["open", "chapter", "lesson", "practice", "seed", "salt", "md", "run", "step", "t", "key", "view", "mode", "heading", "description"];
  const FLAGS = ["clicker", "autoplay", "merge", "power", "quorums"];
  const OPTIONS = [...QUERY, ...FRAGMENT, ...FLAGS, "home", "sandbox", "script", "focus-key", "loading"];
  // A running embed changes these without a reload, which would discard what the reader has done.
  const LIVE = ["theme", "step", "t", "mode", "view"];
  const SANDBOX = "allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox allow-downloads";
  const INDEX = "index.html";
  const EVENTS = ["dynamo.ready", "dynamo.result", "dynamo.error"];
  const RESPONSES = ["dynamo.done", "dynamo.url", "dynamo.rejected"];
  // The methods that wait for a response, each with the first version that sends one.
  const SINCE = { queue: "0.2.2", link: "0.2.3" };
  const HEIGHT_MESSAGE = "dynamo-playground-height";
  // The iframe keeps the height that it asks for, unless the element has one.
  const STYLE = `:host { display: block; overflow: hidden }
    :host([hidden]), :not(.is-covered) > [name=picture] { display: none }
    div { display: flex; flex-direction: column; height: 100%; max-height: inherit; min-height: inherit; position: relative }
    span, ::slotted(iframe) { flex: auto; height: 560px; min-height: 0 }
    [name=picture] { display: block; font-size: 0; inset: 0; position: absolute }
    .is-covered ::slotted(iframe) { opacity: 0 }`;
  const PICTURE_STYLE = { height: "100%", inset: "0", margin: "0", objectFit: "contain", position: "absolute", width: "100%" };

  const base64url = (bytes) => btoa(String.fromCharCode(...bytes)).replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "");
  const encode = (name, value) => {
    if (["heading", "description", "controls"].includes(name)) return encodeURIComponent(value);
    return name === "key" && /[^\w-]/.test(value) ? base64url(new TextEncoder().encode(value)) : value;
  };
  /** @param {string} script @returns {Promise<string>} the value of `run=` */
  const pack = async (script) => {
    const packed = new Response(new Blob([script]).stream().pipeThrough(new CompressionStream("deflate-raw")));
    return `1.${base64url(new Uint8Array(await packed.arrayBuffer()))}`;
  };
  /** @param {string} script */
  const titleOf = (script) => script.match(/^\s*# *(.+)/m)?.[1] ?? "";

  /**
   * Gives an iframe the height that it asks for, as far as Play stays within the viewport.
   * @param {HTMLIFrameElement} frame
   * @param {number} height
   */
  const resize = (frame, height) => {
    // A slide has a fixed size.
    if (!frame.closest(".reveal > .slides, [data-marpit-svg]")) frame.style.height = `${Math.min(height, innerHeight * 0.9)}px`;
  };

  class Playground extends HTMLElement {
    static observedAttributes = [...OPTIONS, "title"];
    #frame;
    #changed = new Set();
    /** @type {Record<string, unknown>} The live options that have changed since the iframe was created. */
    #live = {};
    /** @type {{ subject: string, id?: number }[]} The commands that wait for the embed. */
    #outbox = [];
    /** @type {Map<number, { method: string, resolve: (value: object[] | string) => void, reject: (error: Error) => void }>} */
    #calls = new Map();
    #lastId = 0;
    /** @type {{ queue?: true, link?: true } | undefined} The methods of the iframe, once it has drawn its run. */
    #running;
    /** Whether it has been near the window or been given a command, which ends `loading="lazy"`. */
    #isNeeded = false;
    /** @type {IntersectionObserver | undefined} Set while it waits for that. */
    #lazy;
    /** @type {"packing" | "loading" | "ready" | "failed"} */
    #state = "loading";
    /** @type {{ script: string, run?: string } | undefined} */
    #packed;

    connectedCallback() {
      // A property that was set before this script had loaded would hide the accessor.
      for (const name of OPTIONS.filter((name) => Object.hasOwn(this, name))) {
        const value = this[name];
        delete this[name];
        this[name] = value;
      }
      addEventListener("message", this.#receive);
      this.#load();
    }

    disconnectedCallback() {
      removeEventListener("message", this.#receive);
      this.#unload();
      // An element that is only being moved keeps the commands that wait for it.
      setTimeout(() => this.isConnected || this.#discard("The figure was removed."));
    }

    /** @param {string} line a command, such as `crash n3` */
    act(line) {
      this.#command({ subject: "dynamo.act", line: String(line) });
    }

    /**
     * @param {string | string[]} lines commands that take turns
     * @returns {Promise<object[]>} the results of their requests
     */
    queue(lines) {
      return this.#call("queue", { lines: [lines].flat().map(String) });
    }

    /** @returns {Promise<string>} the URL of the playground with the run as it is now */
    link() {
      return this.#call("link");
    }

    /** @param {"queue" | "link"} method @param {object} [fields] */
    #call(method, fields) {
      const id = ++this.#lastId;
      const results = new Promise((resolve, reject) => this.#calls.set(id, { method, resolve, reject }));
      // A button may ignore the promise, since an error also fires an event.
      results.catch(() => {});
      this.#command({ subject: `dynamo.${method}`, id, ...fields });
      return results;
    }

    play() {
      this.#command({ subject: "dynamo.play" });
    }

    pause() {
      this.#post({ subject: "dynamo.pause" });
    }

    reset() {
      this.#discard("The figure was reset.");
      this.#post({ subject: "dynamo.reset" });
    }

    /** @param {{ subject: string }} message one for which the embed loads, also out of sight */
    #command(message) {
      // Loading aborts every call that is not in the outbox.
      this.#post(message);
      this.#wake();
    }

    #wake() {
      this.#isNeeded = true;
      if (this.#lazy || this.#state === "failed") this.#load();
    }

    /** @param {{ subject: string }} message */
    #post(message) {
      this.#outbox.push(message);
      // After an attribute that has just changed, which may load another run.
      queueMicrotask(() => this.#send());
    }

    #send() {
      const post = (message) => this.#frame?.contentWindow?.postMessage(message, "*");
      for (const [id, { method }] of this.#calls) {
        if (!this.#running || this.#running[method]) continue;
        const message = `${method}() needs version ${SINCE[method]} of the playground, or a later one.`;
        this.#settle({ id, name: "Error", message });
        this.#fire("dynamo.error", { message, line: null });
      }
      if (this.#state !== "ready") {
        if (this.#outbox.length > 0) post({ subject: "dynamo.load" });
        return;
      }
      for (const message of this.#outbox.splice(0)) {
        post(message);
        // A reset returns to the iframe's address. A lesson rejects it, and must keep its step.
        if (message.subject === "dynamo.reset") post({ subject: "dynamo.set", ...this.#live, step: null });
      }
    }

    /** @param {{ id: number, results?: object[], url?: string, name?: string, message?: string }} outcome of a call */
    #settle({ id, results, url, name, message }) {
      const call = this.#calls.get(id);
      this.#calls.delete(id);
      if (results ?? url) call?.resolve(results ?? url);
      else call?.reject(Object.assign(new Error(message), { name }));
    }

    /** @param {string} message why all calls end @param {string} [name] that of their error */
    #discard(message, name = "AbortError") {
      this.#outbox = [];
      for (const id of this.#calls.keys()) this.#settle({ id, name, message });
    }

    /** @param {string} message why the calls end, except those that have yet to be sent */
    #abort(message) {
      for (const id of this.#calls.keys()) {
        if (this.#outbox.every((waiting) => waiting.id !== id)) this.#settle({ id, name: "AbortError", message });
      }
    }

    /** @param {MessageEvent} message */
    #receive = ({ source, data }) => {
      if (this.#state === "packing" || source !== this.#frame?.contentWindow) return;
      if (data?.type === HEIGHT_MESSAGE) {
        this.#running = data;
        resize(this.#frame, data.height);
        this.#cover();
        this.#send();
      }
      if (RESPONSES.includes(data?.subject)) this.#settle(data);
      if (!EVENTS.includes(data?.subject)) return;
      const { subject, ...detail } = data;
      if (subject === "dynamo.ready") this.#state = "ready";
      if (detail.fatal) {
        this.#state = "failed";
        this.#discard(detail.message, "Error");
      }
      this.#send();
      this.#fire(subject, detail);
    };

    /** @param {string} subject @param {{ message?: string }} detail */
    #fire(subject, detail) {
      const event = new CustomEvent(subject.replace(".", "-"), { detail, bubbles: true, cancelable: true });
      if (this.dispatchEvent(event) && subject === "dynamo.error") console.warn(`Dynamo Playground: ${detail.message}`);
    }

    /** Reserves the iframe's place. A fallback without a picture gets no slot, so it is not shown. */
    #layOut() {
      const sheet = new CSSStyleSheet();
      // Simulated documents, as in a host's unit tests, lack this method.
      sheet.replaceSync?.(STYLE);
      this.attachShadow({ mode: "open" }).innerHTML = "<div><slot name=frame><span></span></slot><slot name=picture></slot></div>";
      this.shadowRoot.adoptedStyleSheets = [sheet];
      // The parser adds the fallback after it has connected the element.
      new MutationObserver(() => this.#cover()).observe(this, { childList: true, subtree: true });
    }

    /** Covers the iframe with the fallback's picture until it runs. */
    #cover() {
      const pictures = this.querySelectorAll("img, svg:not(dynamo-playground svg svg)");
      for (const picture of pictures) {
        Object.assign(picture.style, PICTURE_STYLE);
        picture.closest("dynamo-playground > *").slot = "picture";
      }
      const isCovered = pictures.length > 0 && !this.#running;
      this.shadowRoot.firstChild.classList.toggle("is-covered", isCovered);
      this.#frame?.toggleAttribute("inert", isCovered);
    }

    /** Packs the script, and then loads the embed, unless a later load has begun. */
    async #pack() {
      const packed = { script: this.script };
      this.#packed = packed;
      this.#state = "packing";
      packed.run = await pack(packed.script);
      if (this.#packed === packed && this.#state === "packing") this.#load();
    }

    attributeChangedCallback(name, before, now) {
      if (name === "loading" && this.#lazy) this.#load();
      if (!this.#frame || before === now || name === "loading") return;
      // An embed reads `view=none` only when it loads.
      this.#changed.add(name === "view" && [before, now].includes("none") ? "run" : name);
      queueMicrotask(() => this.#update());
    }

    #update() {
      const changed = [...this.#changed].filter((name) => name !== "title");
      this.#changed.clear();
      this.#frame.title = this.title || this.heading || titleOf(this.script ?? "") || "Dynamo";
      if (changed.length === 0 || !this.isConnected) return;
      if (!this.#running || changed.some((name) => !LIVE.includes(name) || !this[name])) return this.#load();
      const fields = changed.map((name) => [name, name === "step" ? Number(this.step) : this[name]]);
      Object.assign(this.#live, Object.fromEntries(fields));
      this.#frame.contentWindow.postMessage({ subject: "dynamo.set", ...Object.fromEntries(fields) }, "*");
    }

    #unload() {
      this.#state = "loading";
      this.#running = undefined;
      this.#live = {};
      this.#lazy?.disconnect();
      this.#lazy = undefined;
      this.#abort("The figure was removed or loaded again.");
    }

    /**
     * The name by which the embed finds its reader's commands after Back or a reload; see
     * web/src/platform/embed_identity.rs.
     * @param {boolean} isReplacement whether the iframe replaces an earlier one, and so starts afresh
     */
    #frameName(isReplacement) {
      const index = [...document.querySelectorAll("dynamo-playground")].indexOf(this);
      // An element in a shadow tree has no position in the document.
      if (index < 0) return "";
      // Some sites keep the path of a page in the hash.
      const page = location.pathname + location.search + (location.hash.startsWith("#/") ? location.hash : "");
      return `${isReplacement ? "dynamo-changed-embed" : "dynamo-embed"} ${location.origin}${page} ${index}`;
    }

    // A new iframe, because a new `src` would add an entry to the host's history.
    #load(file = "") {
      const isRetry = file !== "";
      // The host's page was sent in place of the playground (see `onload`), and must not nest further.
      if (location.search.startsWith("?embed") && frameElement?.slot === "frame") return;
      this.#unload();
      const inherited = (name) => this.closest(`[data-dynamo-${name}]`)?.getAttribute(`data-dynamo-${name}`);
      // React keeps the attribute `key` for itself.
      const aliased = { key: this["focus-key"] ?? this.key ?? inherited("focus-key"), run: this.script ? this.#packed?.run : null };
      const option = (name) => aliased[name] ?? this[name] ?? inherited(name);
      const parts = (names) => names.filter(option).map((name) => `${name}=${encode(name, option(name))}`);
      const base = option("home") || home;
      if (!base) throw new Error('Dynamo Playground: add data-dynamo-home="URL of the playground" to <body>.');
      if (!this.shadowRoot) this.#layOut();
      this.#cover();
      if (option("loading")?.toLowerCase() === "lazy" && !this.#isNeeded && !this.#frame) {
        this.#lazy = new IntersectionObserver((changes) => changes.at(-1).isIntersecting && this.#wake(), { rootMargin: "100%" });
        return this.#lazy.observe(this);
      }
      if (this.script && (this.#packed?.script !== this.script || !this.#packed.run)) return void this.#pack();
      const query = ["embed", ...FLAGS.filter((name) => option(name) != null), ...parts(QUERY)];
      const page = new URL(base, document.baseURI);
      if (!/\/$|\.[a-z]+$/.test(page.pathname)) page.pathname += "/";
      if (page.pathname.endsWith(`/${INDEX}`)) file = INDEX;
      const src = new URL(`./${file}?${query.join("&")}#${parts(FRAGMENT).join("&")}`, page);
      const old = this.querySelector(":scope > iframe[slot=frame]");
      this.#frame = Object.assign(document.createElement("iframe"), {
        src,
        name: this.#frameName(Boolean(this.#frame) && !isRetry),
        allow: "fullscreen; clipboard-write",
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

  // Plain iframes are resized too.
  addEventListener("message", ({ source, data }) => {
    const frame = [...document.querySelectorAll("iframe")].find((it) => it.contentWindow === source);
    if (frame && data?.type === HEIGHT_MESSAGE) resize(frame, data.height);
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
    // Without a layout, the element has reported its error, and the code stays.
    if (frame.shadowRoot) hide(true);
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
