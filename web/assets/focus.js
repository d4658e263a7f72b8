// Keeps the keyboard focus on a visible control.
//
// - An element with `data-focus` takes the focus when that value is new on the page.
// - A control that is removed, hidden or disabled hands the focus on.
// - A dialog that starts with a text field gives it the focus, unless that would open a phone's keyboard.
// - A link with `data-skip` moves it to the first match of that selector.
// Nothing runs before the first input, or for a frame of playback.
{
  const CONTROLS = "button, a[href]:not([data-skip]), summary, input, select, textarea, [tabindex='0']";
  /** When one of these closes, the focus returns to where it came from. */
  const LAYERS = "dialog, .card-room, .selection-bar, .tool, .hand, .notice, .replay";
  /** These are pressed again and again, so a new heading leaves the focus on them. */
  const REPEATED = ".timebar :not(.step-edit), [role=tab], dialog *";
  /** Fields for a value, which grow with their text. */
  const VALUES = "textarea[enterkeyhint]";
  /** For a part of the page, what is next when one of its controls goes. Elsewhere, the nearest is. */
  const SUCCESSORS = {
    ".merge": ["#merge-put", ".next", "#merge-open", ".write [type=submit]"],
    ".status": [".status button", ".quick-faults button", ".cluster-actions button"],
    ".goal-advice": [".goal :checked"],
    ".views": [".views .view-size"],
    ".lesson, .lesson-feedback": [".lesson-actions > .is-main", ".lesson-body > h2", ".lesson-back", ".desk"],
    ".earlier-work": [".lesson-body > h2", ".desk"],
    ".tour": [".next", ".desk"],
  };

  /** @type {Element[]} What has had the focus, the latest last. */
  let trail = [];
  /** @type {{ part: Element, before: Element | null }[]} The latest of them and its ancestors. */
  let path = [];
  /** @type {WeakSet<Element>} The dialogs that have had the focus. */
  const startedDialogs = new WeakSet();
  /** @type {Map<string | null, Element> | undefined} */
  let headings;
  let [isPointer, isScrolling, frame] = [false, false, 0];
  let isFinger = false;
  let isTabbing = false;
  /** While Tab moves the focus, nothing has it, and the field that it leaves may render the page. */
  let isFocusMoving = false;

  /** @type {(selector: string, within?: ParentNode) => Element[]} */
  const all = (selector, within = document) => [...within.querySelectorAll(selector)];

  /** @type {(element: Element) => boolean} */
  const isUsable = (element) => !element.matches(":disabled")
    && (element.checkVisibility?.({ visibilityProperty: true }) ?? element.getClientRects().length > 0);

  /** @type {(element: Element) => boolean} */
  const take = (element) => {
    if (!isUsable(element)) return false;
    /** @type {HTMLElement} */ (element).focus({ preventScroll: true });
    return document.activeElement === element;
  };

  const readHeadings = () => new Map(all("[data-focus]").map((it) => [it.getAttribute("data-focus"), it]));

  /** The candidates for a focus that was lost, the best first. */
  function* successors() {
    // A new layout, as after a turn of the phone, may have replaced a field by its like.
    const replacement = document.getElementById(path[0].part.id);
    if (replacement) yield replacement;
    const layer = path.find(({ part }) => part.matches(LAYERS))?.part;
    // Not after a click: Space would then press the button instead of playing.
    if (layer && !isUsable(layer) && !isPointer) yield* trail.toReversed();
    for (const [within, selectors] of Object.entries(SUCCESSORS)) {
      if (path.some(({ part }) => part.matches(within))) yield* selectors.flatMap((it) => all(it));
    }
    if (isPointer) return;
    for (const [index, { part }] of path.slice(1).entries()) {
      const [controls, { before }] = [all(CONTROLS, part), path[index]];
      yield* controls.filter((it) => !before?.isConnected || before.compareDocumentPosition(it) === Node.DOCUMENT_POSITION_FOLLOWING);
      yield* controls.toReversed();
    }
  }

  /** Scrolls the focus into view, also from behind the head of a table, which browsers do not do. */
  const reveal = () => {
    const element = document.activeElement;
    if (!element || element === document.body || isPointer || isScrolling || !document.hasFocus()) return;
    const isSeen = () => {
      const { x, y, width, height } = element.getClientRects()[0] ?? new DOMRect();
      const top = document.elementFromPoint(x + width / 2, y + Math.min(height / 2, 24));
      return (element.closest("label, .stage-room") ?? element).contains(top);
    };
    if (!isSeen()) element.scrollIntoView({ block: "nearest" });
    if (!isSeen()) element.scrollIntoView({ block: "center" });
  };

  const keep = () => {
    if (!headings || isFocusMoving) return;
    const [before, active] = [headings, document.activeElement];
    headings = readHeadings();
    // An embed never takes the focus from the page around it.
    if (!document.hasFocus()) return;
    const isHeld = active !== null && active !== document.body && isUsable(active);
    const fresh = [...headings].filter(([value]) => !before.has(value)).map(([, it]) => it);
    const hasMoved = !(isHeld && active.matches(REPEATED)) && fresh.reverse().some(take);
    if (hasMoved) isScrolling = false;
    // Moving an element in the document also takes its focus.
    if (!hasMoved && !isHeld && path.length > 0 && (isPointer ? !isUsable(path[0].part) : !take(path[0].part))) {
      for (const it of successors()) if (take(it)) break;
    }
    cancelAnimationFrame(frame);
    // While an action plays, a small embed scrolls to its ring.
    if (!document.querySelector(".is-embed ~ [data-busy]")) frame = requestAnimationFrame(reveal);
  };

  // An element that goes without an input has lost its size.
  const observer = new ResizeObserver(() => setTimeout(keep));

  addEventListener("focusin", ({ target }) => {
    if (!(target instanceof Element)) return;
    trail = [...trail.filter((it) => it.isConnected && it !== target), target];
    path = [];
    for (let part = target; part.parentElement; part = part.parentElement) path.push({ part, before: part.previousElementSibling });
    observer.disconnect();
    observer.observe(target);
  });

  // A browser starts at Close, where the first Enter or Space would discard the dialog.
  addEventListener("focusin", ({ target }) => {
    const dialog = target instanceof Element ? target.closest(".dialog-head")?.parentElement : null;
    if (!dialog || isFinger || startedDialogs.has(dialog)) return;
    startedDialogs.add(dialog);
    all(":scope > .form textarea", dialog).some(take);
  });

  // Tab selects the text of an input, and these fields look like one.
  addEventListener("focusin", ({ target }) => {
    if (isTabbing && target instanceof HTMLTextAreaElement && target.matches(VALUES)) target.select();
  });

  // A control that is still there was left on purpose, as a screen reader's cursor does.
  addEventListener("focusout", ({ target }) => setTimeout(() => {
    if (path[0]?.part === target && document.activeElement !== target && isUsable(path[0].part)) path = [];
    keep();
  }));

  addEventListener("keydown", (event) => {
    // An input method's keys are not the page's. Safari sends the last one after the composition.
    if (event.isComposing || event.keyCode === 229) {
      if (event.key === "Escape") event.preventDefault();
      return event.stopImmediatePropagation();
    }
    headings ??= readHeadings();
    isFinger = false;
    isTabbing = event.key === "Tab";
    // The browser may still be scrolling for the previous key.
    if (isScrolling) addEventListener("scrollend", keep, { capture: true, signal: AbortSignal.timeout(1_000) });
    [isPointer, isScrolling] = [false, /^(Page.*|ArrowUp|ArrowDown|End)$/.test(event.key)];
    isFocusMoving = isTabbing;
    setTimeout(() => {
      isFocusMoving = false;
      keep();
    });
  }, true);

  addEventListener("wheel", () => { isScrolling = true; }, { passive: true });

  addEventListener("pointerdown", ({ target, pointerType }) => {
    headings ??= readHeadings();
    // A screen reader's click has pointer events too, but no pointer over the control.
    isFinger = pointerType === "touch";
    isTabbing = false;
    isPointer = isFinger || target instanceof Element && target.matches(":hover");
  }, true);

  addEventListener("click", (event) => {
    headings ??= readHeadings();
    setTimeout(keep);
    const selector = event.target instanceof Element && event.target.closest("[data-skip]")?.getAttribute("data-skip");
    if (!selector) return;
    // The fragment is the address of the run.
    event.preventDefault();
    all(selector).some(take);
  }, true);

  // After all effects of the render, which may place the focus themselves.
  addEventListener("dynamo:rendered", () => queueMicrotask(keep));
}
