// Drops the presses that the person did not aim at the control that would get them.
//
// - The second click of a double click reaches only the control of the first, with the same label.
//   A control with `data-once` never takes it, and one that toggles always does.
// - A tap on the ring does not click on what it has just opened.
// - An Enter that is held down counts once.
// Any other key, and so a presenter's clicker, always counts.
{
  const CONTROLS = "button, a[href], summary, label, input, select, textarea, [data-id]";
  /** They cost points, or have no label that would tell Crash from Restart. */
  const ONCE = "[data-once], .reach";
  /** Their second click undoes the first, which is what their new label says. */
  const TOGGLES = ".is-play, [role=switch], [aria-expanded], summary";
  /** The longest time between the presses of a double click, in milliseconds. */
  const INTERVAL = 500;
  /** A finger does not hit the same pixel twice. */
  const SPOT = 16;

  /** @typedef {{ down: PointerEvent, control: Element | null, label: string }} Press */

  /** @type {Press | undefined} The press before the current one. */
  let first;
  /** @type {Press | undefined} */
  let current;
  let isDropped = false;

  /** @param {Event} event */
  const controlAt = ({ target }) => {
    const control = target instanceof Element ? target.closest(CONTROLS) : null;
    // A label passes its click on to its field.
    return control instanceof HTMLLabelElement ? control.control : control;
  };

  /** @param {Element | null} control */
  const labelOf = (control) => control?.getAttribute("aria-label") ?? control?.textContent ?? "";

  /** @type {(earlier: PointerEvent, later: PointerEvent) => boolean} */
  const isDouble = (earlier, later) => later.timeStamp - earlier.timeStamp <= INTERVAL
    && Math.hypot(later.clientX - earlier.clientX, later.clientY - earlier.clientY) <= SPOT;

  /** @type {(control: Element | null, earlier: Press) => boolean} */
  const takesSecondClick = (control, earlier) => {
    if (control !== earlier.control || control?.matches(ONCE)) return false;
    return labelOf(control) === earlier.label || Boolean(control?.matches(TOGGLES));
  };

  /**
   * Stops an event of a press that is dropped. This is decided anew until the press has acted,
   * because the page may still be drawing the result of the first click.
   * @param {MouseEvent} event
   */
  const dropIfUnmeant = (event) => {
    if (!event.isTrusted) return false;
    if (first && !takesSecondClick(controlAt(event), first)) isDropped = true;
    if (isDropped) {
      event.preventDefault();
      event.stopImmediatePropagation();
    }
    return isDropped;
  };

  addEventListener("pointerdown", (down) => {
    if (!down.isPrimary) return;
    // A dropped press starts no double click, or someone who keeps clicking would never get through.
    const last = isDropped ? first : current;
    first = last && isDouble(last.down, down) ? last : undefined;
    const control = controlAt(down);
    current = { down, control, label: labelOf(control) };
    isDropped = false;
  }, true);

  // Its default action moves the focus, or opens a list.
  addEventListener("mousedown", (event) => {
    // The system counts the clicks of a mouse, by its user's settings. Safari does not count taps.
    if (current?.down.pointerType === "mouse" && event.detail < 2) first = undefined;
    dropIfUnmeant(event);
  }, true);

  // The ring acts on this event, so it is told that its press has come to nothing.
  addEventListener("pointerup", (event) => {
    if (!dropIfUnmeant(event)) return;
    event.target?.dispatchEvent(new PointerEvent("pointercancel", { bubbles: true }));
  }, true);

  // A swipe is no click.
  addEventListener("pointercancel", (event) => {
    if (event.isTrusted) current = undefined;
  }, true);

  addEventListener("click", (event) => {
    // A key or a screen reader has clicked.
    if (event.detail === 0) return;
    // After a tap, the browser clicks on whatever is under the finger by then.
    const wasOnRing = current?.control?.matches("[data-id]");
    if (wasOnRing && !controlAt(event)?.matches("[data-id]")) isDropped = true;
    dropIfUnmeant(event);
  }, true);

  addEventListener("keydown", (event) => {
    if (!event.repeat || event.key !== "Enter" || event.shiftKey) return;
    // Where Enter starts a line, it repeats like any letter.
    if (controlAt(event)?.matches("textarea:not([enterkeyhint])")) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  }, true);
}
