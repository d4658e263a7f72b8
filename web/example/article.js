// Connects each figure to the buttons and choices in its caption: see docs/embedding.md. The element's
// queue makes the buttons tell the same story however fast they are pressed.
// Other sites load this script too, so it declares no global name.
{
  const LOADING = "Loading the simulator …";
  /** An iframe whose document never arrives cannot report that. After this many ms, a retry is offered. */
  const PATIENCE = 15_000;
  /** Scrolling has ended when nothing has moved for this many ms. Safari has no `scrollend`. */
  const STILL = 120;
  /** The fields of a `setup` line. */
  const SETTINGS = `nodes n r w mode not-found coordinator driven ring-poll-every seed names scale positions key-positions
    strategy tokens partitions weights zones client-zones latency zone-latency latencies loss copies zone-delay zone-delays disk-write
    disk-read client-timeout retries answer-within deadline read-repair detector probe-every hint-scan-every exchange-every
    engine flush-every buffer-write versions clock-pairs tombstone-life foreground-target health-window background-slices
    hinted-handoff max-hint-window gc-grace gossip-every transfer-retry seeds
    sloppy rf replication-factor num-tokens anti-entropy replica-timeout duplicates conflict`.split(/\s+/);

  /**
   * Unlike `disabled`, this lets a button keep the keyboard focus.
   * @param {Element} button
   * @param {boolean} isAvailable
   */
  const setAvailable = (button, isAvailable) => button.setAttribute("aria-disabled", String(!isAvailable));

  /**
   * Resolves when the figure is in view. Out of sight, it would skip to the result.
   * @param {HTMLElement} figure
   */
  const reveal = async (figure) => {
    const box = () => figure.getBoundingClientRect();
    if (box().top > -1 && box().bottom < innerHeight + 1) return;
    figure.scrollIntoView({ block: "nearest" });
    let before;
    while (before !== box().top) {
      before = box().top;
      await new Promise(requestAnimationFrame);
      await new Promise((waited) => setTimeout(waited, STILL));
      await new Promise(requestAnimationFrame);
    }
  };

  /**
   * Writes the value of each named choice into the `setup` line. A setting that it lacks is added.
   * @param {string} script
   * @param {HTMLSelectElement[]} choices
   */
  const withChoices = (script, choices) => choices.reduce((text, { name, value, options }) => {
    const field = new RegExp(`^(\\s*setup(?: .*)? ${CSS.escape(name)}=)\\S+`, "m");
    if (field.test(text)) return text.replace(field, (_, start) => start + value);
    // A choice whose options queue commands is not a setting, even if it has the name of one.
    if (!SETTINGS.includes(name) || [...options].some((option) => option.dataset.queue)) return text;
    if (/^\s*setup\b/m.test(text)) return text.replace(/^\s*setup\b[^#\n]*?(?=\s*(?:#|$))/m, (setup) => `${setup} ${name}=${value}`);
    return text.replace(/^\s*(?:(?:dynamo |#).*\n\s*)*/, (head) => `${head}setup ${name}=${value}\n`);
  }, script);

  /** @param {HTMLElement} figure */
  const connect = (figure) => {
    const playground = figure.querySelector("dynamo-playground");
    const reset = figure.querySelector("[type=reset]");
    const status = figure.querySelector("output");
    if (!playground || !reset || !status) return;
    const steps = [...figure.querySelectorAll("[data-queue]:not(option)")];
    const choices = [...figure.querySelectorAll("select")];
    // Whoever can switch nodes may leave the suggested path. Otherwise each button applies once, in order.
    const isFree = playground.hasAttribute("power");
    const retry = Object.assign(document.createElement("button"), { type: "button", textContent: "Try again" });
    let next = 0;
    let isReady = false;
    let hasFailed = false;
    let restarts = 0;
    let revealed = Promise.resolve();
    /** @type {Element[]} The buttons and options that have yet to play, which a retry repeats. */
    let unplayed = [];

    const canReset = () => isFree || next > 0 || choices.some((choice) => !choice.selectedOptions[0]?.defaultSelected);

    const update = () => {
      steps.forEach((step, index) => {
        setAvailable(step, isFree || index === next);
        step.setAttribute("aria-current", index === next ? "step" : "false");
      });
      setAvailable(reset, canReset());
    };

    const showLoading = () => {
      if (isReady) return status.replaceChildren();
      status.value = LOADING;
      setTimeout(() => status.value === LOADING && status.append(retry), PATIENCE);
    };

    const becomeReady = () => {
      isReady = true;
      hasFailed = false;
      status.value = "";
    };

    /** @param {unknown} error */
    const showError = (error) => {
      // A restart aborts the commands that are still waiting.
      if (!(error instanceof Error) || error.name === "AbortError") return;
      status.value = error.message;
      if (!isReady) status.append(retry);
    };

    /** @param {Element} step */
    const play = async (step) => {
      const began = restarts;
      unplayed.push(step);
      step.setAttribute("data-state", "playing");
      showLoading();
      await (revealed = revealed.then(() => reveal(figure)));
      if (began !== restarts) return;
      try {
        await playground.queue(step.getAttribute("data-queue") ?? "");
        // On a slow page, the element is ready before this script listens.
        if (!isReady) becomeReady();
      } catch (error) {
        showError(error);
        if (!isReady || began !== restarts) return;
      }
      unplayed.splice(unplayed.indexOf(step), 1);
      if (!unplayed.includes(step)) step.setAttribute("data-state", "done");
    };

    const cancel = () => {
      restarts += 1;
      unplayed = [];
      playground.reset();
    };

    const loadAgain = () => {
      const waiting = unplayed;
      hasFailed = false;
      cancel();
      // An element loads whenever it is attached.
      playground.replaceWith(playground);
      showLoading();
      waiting.forEach(play);
    };

    const restart = () => {
      const script = playground.script && withChoices(playground.script, choices);
      status.value = "";
      if (script !== playground.script) {
        playground.script = script;
        isReady = false;
        playground.toggleAttribute("data-changed", true);
        showLoading();
      }
      cancel();
      next = 0;
      update();
      for (const step of steps) step.removeAttribute("data-state");
      figure.querySelectorAll("option[data-queue]:checked").forEach(play);
    };

    const chooseDefaults = () => {
      for (const option of figure.querySelectorAll("option")) option.selected = option.defaultSelected;
    };

    for (const step of steps) {
      step.addEventListener("click", () => {
        if (step === steps[next]) next += 1;
        else if (!isFree) return;
        update();
        // The earlier presses have failed with the download, and must come first.
        if (hasFailed) loadAgain();
        play(step);
      });
    }

    for (const choice of choices) {
      // A browser would restore the choice after a reload, but not its run.
      choice.autocomplete = "off";
      choice.disabled = false;
      choice.addEventListener("change", restart);
    }

    reset.addEventListener("click", () => {
      if (!canReset()) return;
      chooseDefaults();
      restart();
    });

    retry.addEventListener("click", () => {
      loadAgain();
      figure.querySelector("button")?.focus({ preventScroll: true });
    });

    figure.querySelector("[data-open]")?.addEventListener("click", () => {
      if (hasFailed) loadAgain();
      showLoading();
      playground.link().then((url) => {
        becomeReady();
        const tab = open(url);
        if (tab) tab.opener = null;
        // A browser blocks the tab if loading has taken long.
        else status.replaceChildren(Object.assign(document.createElement("a"), { href: url, target: "_blank", textContent: "Open in the playground" }));
      }, showError);
    });

    playground.addEventListener("dynamo-ready", becomeReady);
    playground.addEventListener("dynamo-error", ({ detail }) => {
      if (!detail.fatal) return;
      hasFailed = true;
      showError(new Error(detail.message));
    });
    chooseDefaults();
    if (playground.script && withChoices(playground.script, choices) !== playground.script) restart();
    update();
  };

  document.querySelectorAll("figure").forEach(connect);
}
