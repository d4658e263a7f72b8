// Decides what Enter does in a value's field, which has `enterkeyhint` and is sent by its `keydown`.
//
// - Inside an open bracket, Enter starts a line, so that half of a JSON value is never sent.
// - A phone's keyboard that is composing a word reports no key, and only types a line break. That
//   counts as Enter. The Enter that confirms Japanese input types none, so it sends nothing.
{
  const STRINGS = /"(?:\\.|[^"\\])*"/g;

  /** Whether the browser is handling an Enter that the page has seen as a key. */
  let isKeyKnown = false;

  /** @param {Event} event */
  const fieldOf = ({ target }) => (target instanceof HTMLTextAreaElement && target.matches("[enterkeyhint]") ? target : null);

  /** @param {string} text */
  function hasOpenBracket(text) {
    let depth = 0;
    for (const character of text.replace(STRINGS, "")) {
      if ("{[".includes(character)) depth += 1;
      if ("}]".includes(character) && depth > 0) depth -= 1;
    }
    return depth > 0;
  }

  /** @param {HTMLTextAreaElement} field */
  function startsLine({ value, selectionStart }) {
    const before = value.slice(0, selectionStart);
    const isInString = before.replace(STRINGS, "").includes('"');
    // In a complete value, Enter after an edited number sends it, but after a comma an item follows.
    return hasOpenBracket(value) || (hasOpenBracket(before) && !isInString && /[{[,]\s*$/.test(before));
  }

  /**
   * Takes back the line break before the caret, and presses Enter instead.
   * @param {HTMLTextAreaElement} field
   */
  function sendWithoutLineBreak(field) {
    const caret = field.selectionStart;
    if (field.value[caret - 1] !== "\n" || startsLine(field)) return;
    field.setRangeText("", caret - 1, caret, "end");
    field.dispatchEvent(new Event("input", { bubbles: true }));
    // The form has the corrected text only after its next render.
    setTimeout(() => field.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true, cancelable: true })));
  }

  // `focus.js` has already stopped the keys of an input method.
  addEventListener("keydown", (event) => {
    const field = fieldOf(event);
    if (!field || event.key !== "Enter" || !event.isTrusted) return;
    isKeyKnown = true;
    setTimeout(() => { isKeyKnown = false; });
    if (startsLine(field)) event.stopPropagation();
  }, true);

  addEventListener("beforeinput", (event) => {
    const field = fieldOf(event);
    const { inputType, data } = event;
    const endsWord = ["insertText", "insertCompositionText"].includes(inputType) && /^.*\n$/.test(data ?? "");
    const isLineBreak = endsWord || ["insertLineBreak", "insertParagraph"].includes(inputType);
    // The input of a composition cannot be cancelled, so it is corrected afterwards.
    if (field && isLineBreak && !isKeyKnown) setTimeout(() => sendWithoutLineBreak(field));
  }, true);
}
