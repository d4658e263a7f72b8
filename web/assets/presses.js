// Drops the presses that the person did not aim at the control that would get them.
//
// - The second click of a double click reaches only the control of the first, and only if that has
//   kept its label or is a toggle.
// - A tap on the stage does not click on the panel that it has just opened.
// - An Enter that is held down counts once.
// Any other key, and so a presenter's clicker, always counts.
{
  /** `data-id` marks the shapes on the stage that can be pressed. */
  const CONTROLS = "button, a[href], summary, label, input, select, textarea, [data-id]";
  /** Their second click undoes the first, which is what their new label says. */
  const TOGGLES = ".is-play, [role=switch], [aria-expanded], summary, [data-id='stop.scale']";
  /**
   * These never take a second click. `data-once` marks a button that costs points. `.reach` is a
   * finger's target for a power button, which has no label that would tell Crash from Restart.
   */
  const ONCE = "[data-once], .reach";
  /** The longest time between the presses of a double tap, in milliseconds. */
  const INTERVAL = 500;
  /** A finger does not hit the same pixel twice. */
  const SPOT = 16;

  /** @typedef {{ down: PointerEvent, control: Element | null, label: string, isOnStage: boolean }} Press */

  /** @type {Press | undefined} The latest press. */
  let current;
  /** @type {Press | undefined} The last press before it that was not dropped. */
  let lastCounted;
  /** @type {Press | undefined} That press, if the two are a double click. */
  let firstOfDouble;
  let isDropped = false;
  let releasedAt = 0;

  /** @type {(event: Event, selector: string) => Element | null} */
  const closest = ({ target }, selector) => (target instanceof Element ? target.closest(selector) : null);

  /** @param {Event} event */
  const controlAt = (event) => {
    const control = closest(event, CONTROLS);
    // A label passes its click on to its field.
    return control instanceof HTMLLabelElement ? control.control : control;
  };

  /** @param {Element | null} control */
  const labelOf = (control) => control?.getAttribute("aria-label") ?? control?.textContent ?? "";

  /** @param {Event} event */
  const isOnStage = (event) => closest(event, ".stage-field") !== null;

  /** @type {(earlier: PointerEvent, later: PointerEvent) => boolean} */
  const isDouble = (earlier, later) => later.timeStamp - earlier.timeStamp <= INTERVAL
    && Math.hypot(later.clientX - earlier.clientX, later.clientY - earlier.clientY) <= SPOT;

  /** @type {(control: Element | null, first: Press) => boolean} */
  const takesSecondClick = (control, first) => {
    if (control !== first.control || control?.matches(ONCE)) return false;
    return labelOf(control) === first.label || Boolean(control?.matches(TOGGLES));
  };

  /** @param {Event} event */
  const stop = (event) => {
    event.preventDefault();
    event.stopImmediatePropagation();
  };

  /**
   * Each event of a press decides anew, because the page may still be drawing the result of the
   * first click. Once a press is dropped, its later events are too.
   * @param {MouseEvent} event
   */
  const stopIfUnmeant = (event) => {
    if (!event.isTrusted) return;
    if (firstOfDouble && !takesSecondClick(controlAt(event), firstOfDouble)) isDropped = true;
    if (isDropped) stop(event);
  };

  addEventListener("pointerdown", (down) => {
    if (!down.isPrimary) return;
    // A dropped press starts no double click, or someone who keeps clicking would never get through.
    lastCounted = isDropped ? firstOfDouble : current;
    firstOfDouble = lastCounted && isDouble(lastCounted.down, down) ? lastCounted : undefined;
    const control = controlAt(down);
    current = { down, control, label: labelOf(control), isOnStage: isOnStage(down) };
    isDropped = false;
  }, true);

  // Its default action moves the focus, or opens a list.
  addEventListener("mousedown", (event) => {
    // For a mouse the system's count decides, because its user may have set another interval. That
    // count never starts over for someone who keeps clicking, so later clicks go by our own.
    if (current?.down.pointerType === "mouse" && event.detail <= 2) {
      firstOfDouble = event.detail === 2 ? lastCounted : undefined;
    }
    stopIfUnmeant(event);
  }, true);

  addEventListener("pointerup", (event) => {
    releasedAt = event.timeStamp;
    stopIfUnmeant(event);
    // The stage and the time bar act on this event, so they are told that their press is over.
    if (isDropped) event.target?.dispatchEvent(new PointerEvent("pointercancel", { bubbles: true }));
  }, true);

  // A swipe is no click.
  addEventListener("pointercancel", (event) => {
    if (event.isTrusted) current = undefined;
  }, true);

  addEventListener("click", (event) => {
    const isKeyOrScreenReader = event.detail === 0 || event.timeStamp - releasedAt > INTERVAL;
    if (isKeyOrScreenReader) return;
    // After a tap, the browser clicks on whatever is under the finger by then.
    if (current?.isOnStage && !isOnStage(event)) isDropped = true;
    stopIfUnmeant(event);
  }, true);

  addEventListener("keydown", (event) => {
    if (!event.repeat || event.key !== "Enter") return;
    // Where Enter starts a line, it repeats like any letter. A field that it submits needs Shift for that.
    const startsLine = closest(event, event.shiftKey ? "textarea" : "textarea:not([enterkeyhint])");
    if (!startsLine) stop(event);
  }, true);
}
