// Starts the program of the page. Trunk writes the names of its two files into the meta element; the
// inline script that Trunk would write is forbidden by the page's policy.
//
// All scripts are plain ones, not modules: those also run in a frame that is locked into a sandbox,
// and in a file on somebody's disk, whatever server or none they come from.
{
  const files = document.querySelector('meta[name="program"]').dataset;
  const root = document.documentElement;
  const options = new URLSearchParams(location.search);
  const isFrame = options.has("embed");
  const [visit] = performance.getEntriesByType("navigation");
  // Then the module is usually cached too, and a picture or a count of its bytes would only delay it.
  const isCached = visit?.deliveryType === "cache";
  const parsed = new Promise((parsed) => addEventListener("DOMContentLoaded", parsed, { once: true }));
  // Until `pageshow`, a browser may fill fields with the last visit's values, by position and without an event.
  const restored = visit?.type === "navigate" ? parsed : new Promise((shown) => addEventListener("pageshow", shown, { once: true }));

  /** Whether the browser has what the style sheets need: `:has()` and the final syntax of nesting. */
  const isSupported = () => {
    if (!CSS.supports("selector(:has(a))") || !CSSStyleSheet.prototype.replaceSync) return false;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync("a { b { color: red } }");
    return sheet.cssRules[0]?.cssRules?.length === 1;
  };

  if (!isSupported()) {
    const warning = Object.assign(document.createElement("div"), { className: "outdated" });
    warning.setAttribute("role", "alert");
    const button = Object.assign(document.createElement("button"), { className: "button is-main", textContent: "Continue anyway" });
    button.onclick = () => warning.remove();
    warning.append(document.querySelector('meta[name="outdated"]').content, button);
    // Beside the body, whose content the module replaces.
    parsed.then(() => document.body.before(warning));
  }

  const script = (name, parent = document.head) => new Promise((loaded, failed) => {
    const element = document.createElement("script");
    element.src = new URL(name, document.baseURI);
    element.onload = loaded;
    element.onerror = () => failed(new Error(`${name} could not be loaded`));
    parent.append(element);
  });

  /**
   * Shows how much of the module has arrived. Only the release build records its size: Content-Length
   * counts compressed bytes, and the stream does not.
   * @param {Response} response
   */
  const showProgress = async (response) => {
    const size = Number(document.querySelector('meta[name="program-size"]')?.getAttribute("content"));
    const reader = size ? response.clone().body?.getReader() : undefined;
    if (!reader) return;
    await parsed;
    const bar = document.querySelector(".loading progress");
    let loaded = 0;
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      loaded += chunk.value.length;
      bar?.setAttribute("value", String(loaded / size));
    }
  };

  /** Gives the opening put the caption of its result, once its animation has got there. */
  const followFilm = () => {
    const [caption, film] = [document.querySelector(".caption[data-result]"), document.querySelector(".is-drawn .stage")];
    if (!(caption instanceof HTMLElement && film instanceof SVGSVGElement)) return;
    const left = Number(caption.dataset.at) - film.getCurrentTime();
    if (left > 0 && !matchMedia("(prefers-reduced-motion: reduce)").matches) setTimeout(followFilm, Math.max(left * 1000, 50));
    else caption.textContent = caption.dataset.result;
  };

  /** Shows the next of the first chapter's steps, which the document holds as text. False after the last. */
  const showStep = async () => {
    await new Promise((arrived) => {
      // A step is complete only once something follows it.
      const check = () => {
        if (document.readyState === "loading" && !document.querySelector(".tour-step + *")) return;
        observer.disconnect();
        arrived();
      };
      const observer = new MutationObserver(check);
      observer.observe(root, { childList: true, subtree: true });
      parsed.then(check);
      check();
    });
    const step = document.querySelector(".tour-step");
    if (!step) return false;
    document.querySelector(".is-drawn")?.remove();
    step.outerHTML = step.textContent;
    // The step after the prediction has a verdict for each answer.
    for (const verdict of document.querySelectorAll(".tour-verdict")) {
      if (verdict.dataset.for !== root.dataset.answer) verdict.remove();
    }
    followFilm();
    return true;
  };

  /**
   * The link of the static page that was pressed last, and its place among those like it.
   * @type {{ link: HTMLElement, index: number, name: string } | undefined}
   */
  let chosen;

  /** @param {HTMLElement} [link] */
  const choose = (link) => {
    chosen?.link.classList.remove("is-chosen");
    link?.classList.add("is-chosen");
    chosen = link && {
      link,
      index: [...document.querySelectorAll(link.dataset.group)].indexOf(link),
      name: `“${(link.querySelector("b") ?? link).innerText}”`,
    };
  };

  addEventListener("hashchange", () => choose());

  /** Presses the same link in the running page, so that it does exactly what it would have done. */
  const follow = async () => {
    if (!chosen) return;
    // The module renders in microtasks.
    await new Promise((rendered) => setTimeout(rendered));
    const { link, index } = chosen;
    // After the last step of the static page, the running one no longer has its links to lessons.
    const control = link.matches("a") ? link : document.querySelectorAll(link.dataset.group)[index];
    control?.focus({ preventScroll: true });
    control?.click();
  };

  /** @param {string} text for the status beside the progress bar, which screen readers announce */
  const say = (text) => document.querySelector("#loading-text")?.replaceChildren(text);

  /**
   * Shows a note where the visitor is looking: at the pointer, or at the control that a key has pressed.
   * @param {string} text
   * @param {MouseEvent} click
   */
  const note = (text, { target, detail, clientX, clientY }) => {
    const box = target.getBoundingClientRect();
    const [x, y] = detail ? [clientX, clientY] : [box.x + box.width / 2, box.y + box.height / 2];
    const bubble = Object.assign(document.createElement("p"), { className: "loading-note", ariaHidden: "true", textContent: text });
    document.querySelector(".is-drawn").append(bubble);
    const { offsetWidth: width, offsetHeight: height } = bubble;
    bubble.style.left = `${Math.max(8, Math.min(x - width / 2, innerWidth - width - 8))}px`;
    bubble.style.top = `${y < 160 ? y + 32 : y - height - 32}px`;
  };

  /**
   * The module repeats these presses, with the answer to the chapter's prediction.
   * @param {string} [answer] its number
   */
  const pressNext = async (answer) => {
    if (answer) root.dataset.answer ??= answer;
    if (chosen) say("Loading the simulator …");
    choose();
    root.dataset.presses = String(Number(root.dataset.presses ?? 0) + 1);
    const isShown = await showStep();
    const button = document.querySelector(".next");
    button.focus({ preventScroll: true });
    if (isShown) return;
    button.setAttribute("aria-disabled", "true");
    say(document.querySelector(".loading")?.getAttribute("data-pressed-text"));
  };

  addEventListener("click", (click) => {
    const control = click.target.closest?.(".is-drawn :is(button, a:not(.article-link), summary, label, .scrubber)");
    // With a modifier key, the browser opens a link elsewhere.
    if (!control || control.matches("a") && (click.ctrlKey || click.metaKey || click.shiftKey)) return;
    click.preventDefault();
    document.querySelector(".loading-note")?.remove();
    if (control.matches(".tour-answers > :not([aria-disabled])")) return pressNext(control.dataset.answer);
    // The module has failed, and a notice says so.
    if (!document.querySelector(".loading")) return;
    if (control.dataset.group) {
      choose(control);
      say(`Loading ${chosen.name} …`);
      note(`${chosen.name} opens when the simulator has loaded.`, click);
    } else {
      say(`Still loading ${chosen?.name ?? "the simulator"} …`);
      note("The simulator is still loading. Try this again in a moment.", click);
    }
  });

  // A browser hands files to a page without an origin only as scripts, so the program is there as one,
  // too: packed, and written in letters.
  const program = async () => {
    if (files.wasm && window.origin !== "null") {
      const response = await fetch(new URL(files.wasm, document.baseURI));
      // Reported like a missing script, for `retryAfterRedeploy` in web/publish/head.mjs.
      if (!response.ok) document.querySelector('meta[name="program"]').dispatchEvent(new Event("error"));
      if (!response.ok) throw new Error(`${files.wasm}: ${response.status}`);
      // `compile` reports a download that breaks off.
      if (!isCached) showProgress(response).catch(() => {});
      return response;
    }
    // It stays out of the head, or package.js would copy the module twice.
    if (files.wasm) await script(`${files.wasm}.js`, root);
    const { data } = globalThis.packedProgram;
    // `Uint8Array.from` would take 300 ms longer.
    const binary = atob(data);
    const bytes = new Uint8Array(binary.length);
    for (let at = 0; at < bytes.length; at += 1) bytes[at] = binary.charCodeAt(at);
    return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")));
  };

  /**
   * Compiles the module while it arrives, which needs the right content type.
   * @param {Response} response
   */
  const compile = async (response) => (response.headers.get("content-type") === "application/wasm"
    ? WebAssembly.compileStreaming(response)
    : WebAssembly.compile(await response.arrayBuffer()));

  // A slide deck says that its slide has come before the program can hear it: it is told again, once
  // the program is there.
  const early = [];
  /** Ends the wait of a frame that nobody has looked at. */
  let wake = () => {};
  const woken = new Promise((resolve) => { wake = resolve; });
  /** @param {MessageEvent} event */
  const keep = (event) => {
    early.push(event);
    const subject = event.source === parent && event.data?.subject;
    if (["dynamo.act", "dynamo.queue", "dynamo.play", "dynamo.link", "dynamo.load"].includes(subject)) wake();
    // The module listens shortly before `tellAgain`, and must get each command once and in order.
    if (String(subject).startsWith("dynamo.")) event.stopImmediatePropagation();
  };
  addEventListener("message", keep);
  const tellAgain = () => {
    removeEventListener("message", keep);
    for (const { data, source } of early) dispatchEvent(new MessageEvent("message", { data, source }));
  };

  const run = async () => {
    // Where the whole page is one file, both are in it.
    if (!files.js) await parsed;
    const wasm = program().then(compile);
    // Whoever waits for the other script first has not left this one alone.
    wasm.catch(() => {});
    if (files.js) await script(files.js);
    await restored;
    await wasm;
    // The module continues the opening put where its animation is.
    const film = document.querySelector(".is-drawn .stage");
    if (film) root.dataset.played = String(Math.round(film.getCurrentTime() * 1000));
    clearTimeout(reveal);
    const start = () => wasm_bindgen({ module_or_path: wasm }).then(follow);
    // The picture was drawn for a similar size. If the visitor has had time to look, it dissolves.
    const isSeen = film && (root.dataset.presses || Number(root.dataset.played) > 1_000);
    const transition = isSeen ? document.startViewTransition?.(start) : undefined;
    transition?.ready.catch(() => {});
    await (transition?.updateCallbackDone ?? start());
    setTimeout(tellAgain);
  };

  // A frame first shows a picture of its run. The program starts once somebody looks at it or presses
  // it: a chapter with ten frames costs no more than what is read.
  const wanted = async () => {
    await parsed;
    const [, kind, name] = location.hash.match(/[#&](open|lesson)=([a-z0-9-]+)/) ?? [];
    // What stands there for readers without scripts tells which pictures there are.
    const stills = document.querySelector(".stills")?.textContent;
    const theme = options.get("theme") ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");
    const poster = document.createElement("button");
    poster.className = "poster";
    poster.setAttribute("aria-label", "Play");
    if (stills?.includes(`"${kind}=${name}"`)) {
      const picture = new Image();
      picture.alt = "";
      picture.src = new URL(`pictures/${kind}-${name}-${theme}.svg`, document.baseURI);
      poster.append(picture);
    }
    const loading = document.querySelector(".loading");
    loading?.toggleAttribute("hidden", true);
    loading?.after(poster);
    await new Promise((start) => {
      poster.onclick = () => {
        root.dataset.pressed = "";
        start();
      };
      woken.then(start);
      // Any other run has no picture until it starts, and printing does not wait for that.
      if (!kind) return start();
      // Whoever scrolls past does not look.
      let looks;
      new IntersectionObserver((changes) => {
        clearTimeout(looks);
        if (changes.at(-1).isIntersecting) looks = setTimeout(start, 250);
      }).observe(poster);
    });
    loading?.toggleAttribute("hidden", false);
  };

  // The document holds a picture of the page as it opens (`cargo xtask dist`). A link, a frame and a
  // reload show something else.
  let isPlain = !location.search && ["", "#chapter=handoff"].includes(location.hash) && visit?.type === "navigate";
  if (options.has("theme")) root.dataset.theme = options.get("theme");
  try {
    // Whoever has been here goes on elsewhere.
    isPlain &&= location.hash !== "" || !localStorage.getItem("dynamo.lessons") && !localStorage.getItem("dynamo.chapters");
    if (!location.search) root.dataset.theme = localStorage.getItem("dynamo.theme") ?? "system";
  } catch {
    // Storage is blocked: nothing was chosen.
  }
  const showPicture = () => {
    if (isPlain) return showStep();
    // See web/publish/preview.mjs. It stays out of the head, whose scripts package.js copies.
    if (files.wasm && files.preview && location.hash && !isFrame && !options.has("print")) script(files.preview, root).catch(() => {});
  };
  const reveal = isCached ? setTimeout(showPicture, 500) : undefined;
  if (!isCached) showPicture();

  (isFrame ? wanted().then(run) : run()).catch((error) => {
    if ("retrying" in root.dataset) return;
    console.error(error);
    choose();
    const card = document.createElement("p");
    card.setAttribute("role", "alert");
    card.className = "notice is-error";
    card.textContent = `${document.querySelector('meta[name="broken"]').content} (${error.message ?? error})`;
    for (const part of document.querySelectorAll(".loading, .loading-preview")) part.remove();
    document.body.append(card);
    // The host's picture may cover the card.
    const message = `The simulator could not be loaded (${error.message ?? error}).`;
    if (isFrame) parent.postMessage({ subject: "dynamo.error", message, line: null, fatal: true }, "*");
  });
}
