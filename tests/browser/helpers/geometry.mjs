// Finds the faults of a layout from geometry alone. It knows nothing about the page's regions.

// Runs in the page. `together` lists selectors that must be in view without scrolling.
export function layoutFaults(together) {
  const faults = new Set();
  const html = document.documentElement;
  // A dialog and the menu of a replay cover the page while they are open.
  const scope = document.querySelector("dialog[open], .replay-head .alternatives") ?? document.body;
  const cached = (compute, known = new Map()) => (key) => (known.has(key) ? known : known.set(key, compute(key))).get(key);
  const style = cached(getComputedStyle);
  const name = (it) => `${it.localName}.${it.classList[0] ?? it.parentElement?.classList[0] ?? ""} “${(it.ariaLabel ?? it.textContent).trim().slice(0, 24)}”`;
  const isForReaders = cached((it) => it !== null && (style(it).clipPath === "inset(50%)" || isForReaders(it.parentElement)));
  const isShown = (it) => it.checkVisibility({ visibilityProperty: true }) && !isForReaders(it);
  const AXES = [
    { start: "left", end: "right", overflow: "overflowX", at: "scrollLeft", size: "scrollWidth" },
    { start: "top", end: "bottom", overflow: "overflowY", at: "scrollTop", size: "scrollHeight" },
  ];

  // The element and those of its ancestors that cut their content, from the inside out.
  const frames = cached((it) => {
    if (it === document.body) return [html];
    const { overflow, contain, position, display } = style(it);
    const cuts = display !== "contents" && (overflow !== "visible" || /strict|content|paint/.test(contain));
    return [...cuts ? [it] : [], ...position === "fixed" ? [html] : frames(it.parentElement)];
  });
  const box = (it) => (it === html ? new DOMRect(0, 0, html.clientWidth, html.clientHeight) : it.getBoundingClientRect());
  const restingBox = cached(box);
  const scrolls = (it, axis) => (it === html ? style(document.body)[axis.overflow] !== "hidden" : /auto|scroll/.test(style(it)[axis.overflow]));
  const shared = (a, b) => ({ left: Math.max(a.left, b.left), right: Math.min(a.right, b.right), top: Math.max(a.top, b.top), bottom: Math.min(a.bottom, b.bottom) });
  const hasArea = (it) => it.right - it.left > 2 && it.bottom - it.top > 2;

  const lines = [];
  for (const texts = document.createTreeWalker(scope, NodeFilter.SHOW_TEXT), range = new Range(); texts.nextNode();) {
    const element = texts.currentNode.parentElement;
    if (!texts.currentNode.data.trim() || !isShown(element) || !element.checkVisibility({ opacityProperty: true })) continue;
    range.selectNodeContents(texts.currentNode);
    // The ink of a line is lower than its box.
    for (const { left, right, top, bottom, height } of range.getClientRects()) {
      lines.push({ node: texts.currentNode, element, left, right, top: top + height / 5, bottom: bottom - height / 5 });
    }
  }

  // Two lines in one scrolling part can be scrolled into view together, so only their other frames hide them.
  // A line that ends in an ellipsis is reported twice, so a text is not compared with itself.
  const beside = (line, other) => frames(line.element).filter((it) => !frames(other.element).includes(it)).map(restingBox).reduce(shared, line);
  // A long status, a notice and a long caption are opaque, and grow over the picture.
  const liesOver = (line, other) => line.element.closest(".status-bar") && other.element.closest(".stage-room")
    || line.element.closest(".has-fixed-room, .stage-notes > :is(.notice, .aside)") && other.element.closest(".stage");
  for (const [index, a] of lines.entries()) {
    for (const b of lines.slice(0, index)) {
      if (a.node !== b.node && a.top < b.bottom && b.top < a.bottom && hasArea(shared(a, b)) && hasArea(shared(beside(a, b), beside(b, a)))) {
        if (liesOver(a, b) || liesOver(b, a)) continue;
        faults.add(`${name(a.element)} overprints ${name(b.element)}`);
      }
    }
  }

  if (html.scrollWidth > html.clientWidth) faults.add("the page is wider than the window");
  for (const line of lines.filter(hasArea)) {
    for (const axis of AXES) {
      let [start, end] = [line[axis.start], line[axis.end]];
      for (const frame of frames(line.element)) {
        // An ellipsis says that the text goes on.
        if (style(frame).textOverflow === "ellipsis" || style(frame).webkitLineClamp !== "none") break;
        const [from, to] = [restingBox(frame)[axis.start], restingBox(frame)[axis.end]];
        if (start > from - 2 && end < to + 2) continue;
        const isReached = style(frame).flexDirection === "column-reverse" || start > from - frame[axis.at] - 2;
        if (!scrolls(frame, axis) || !isReached || to - from < 24) faults.add(`${name(line.element)} is cut by .${frame.classList[0]}`);
        else if (axis.start === "left" && frame.matches(".pane-body:not(.view), .region, .page")) faults.add(`${name(line.element)} needs scrolling sideways`);
        [start, end] = [from, to];
      }
    }
  }

  const controls = [...scope.querySelectorAll("button, a[href], input, select, textarea, summary")]
    .filter((it) => isShown(it) && !it.closest("[inert]") && style(it).pointerEvents !== "none");
  const positions = new Map([...new Set(controls.flatMap(frames))].map((it) => [it, [it.scrollLeft, it.scrollTop]]));
  const centre = (rect, axis) => (rect[axis.start] + rect[axis.end]) / 2;
  for (const control of controls) {
    const at = (axis) => centre(control.getClientRects()[0], axis);
    const top = () => document.elementFromPoint(...AXES.map(at));
    const isHit = () => (control.closest("label") ?? control).contains(top());
    if (isHit()) continue;
    // Not `scrollIntoView`, which also scrolls what a user cannot.
    for (const frame of frames(control.parentElement)) {
      for (const axis of AXES.filter((it) => scrolls(frame, it))) frame[axis.at] += at(axis) - centre(box(frame), axis);
    }
    if (!isHit()) faults.add(`a click on ${name(control)} reaches ${top() ? name(top()) : "nothing"}`);
  }

  for (const frame of positions.keys()) frame.scrollTo(0, 0);
  for (const selector of together) {
    const element = [...document.querySelectorAll(selector)].find(isShown);
    const seen = element && frames(element).map(box).reduce(shared, box(element));
    const least = element?.matches("button") ? 24 : 150;
    const isWhole = (axis) => seen[axis.end] - seen[axis.start] >= Math.max(least, box(element)[axis.end] - box(element)[axis.start] - 1);
    if (!element || !AXES.every(isWhole)) faults.add(`${selector} is not in view`);
  }
  for (const [frame, position] of positions) frame.scrollTo(...position);
  return [...faults];
}
