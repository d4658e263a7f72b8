// Seeded random clicks in free play: no enabled control is rejected, and nothing but Reset replaces
// the user's run. `CLICKS=50` tries that many seeds, with longer runs.
import assert from "node:assert/strict";
import { journey } from "./journey.mjs";

const SEEDS = Number(process.env.CLICKS ?? 1);
const FIRST = Number(process.env.FIRST_SEED ?? 1);
const LENGTH = process.env.CLICKS ? 120 : 50;

// Runs in the page, because a round trip for each control would take most of the time.
async function click({ seed, length }) {
  let state = seed * 2654435761 >>> 0;
  const random = () => (state = Math.imul(state, 1664525) + 1013904223 >>> 0) / 2 ** 32;
  const any = (list) => list[Math.floor(random() * list.length)];
  const frames = async (count) => {
    for (let frame = 0; frame < count; frame += 1) await new Promise(requestAnimationFrame);
    for (let turn = 0; turn < 2; turn += 1) await new Promise((later) => setTimeout(later));
  };
  const name = (control) => control.ariaLabel ?? (control.labels?.[0] ?? control).textContent.trim();
  const controls = (part) => [...document.querySelectorAll(`:is(${part}) :is(button, select, [role=button], [type=radio], [type=checkbox])`)]
    .filter((control) => control.checkVisibility({ visibilityProperty: true }) && !control.matches(":disabled, [aria-disabled=true]"))
    // These need typed text, open other sections, or make runs too long for a test.
    .filter((control) => !/^(Execute|Traffic|Present|Edit steps|Add keys)/.test(name(control)));
  const named = (part, text) => controls(part).find((control) => name(control) === text);
  const isOwn = () => document.querySelector("header [aria-current=page]")?.textContent === "Free play";
  // The commands of all branches, without the times that an inserted step changes.
  const work = () => dynamo.file().match(/(?<=^at \S+ ).*/gm) ?? [];
  const log = [];
  let own = [];

  async function press(control) {
    if (!control) return null;
    const [label, wasOwn, oldNotice] = [name(control), isOwn(), document.querySelector(".notice")?.textContent];
    if (wasOwn) own = work();
    if (control.matches("select")) control.selectedIndex = Math.floor(random() * control.length);
    log.push(`${label}${control.matches("select") ? ` = ${control.value}` : ""} at ${dynamo.moment().micros} us`);
    control.dispatchEvent(control.matches("select") ? new Event("change", { bubbles: true }) : new MouseEvent("click", { bubbles: true, cancelable: true }));
    await frames(0);
    const error = document.querySelector(".notice [role=alert], .notice[role=alert]")?.closest(".notice");
    if (error?.textContent.trim() && error.textContent !== oldNotice) return `“${label}” failed: ${error.textContent}`;
    await frames(any([0, 0, 1, 3]));
    const lost = isOwn() ? own.filter((line) => !work().includes(line)) : [];
    return lost.length > 0 && !(wasOwn && /^(Reset|Undo|Redo)$/.test(label)) ? `“${label}” lost ${lost.join("; ")}` : null;
  }

  // The steps of a detour, each a function that finds its control once the page shows it.
  const detours = [
    [() => named("header", "Tools"), () => named(".tool-list", "Faults and partitions")],
    [() => named("header", "Examples"), () => any(controls(".gallery")), () => any(controls(".cluster")), () => named(".cluster", "Reset"), () => named("header", "Free play")],
    [() => named("header", "Tour"), () => document.querySelector("button.next"), () => named("header", "Free play")],
    [() => named("header", "Undo")],
  ];
  const parts = [".cluster", ".cluster", ".write", ".write", ".modes", ".stage-room", ".card-room", ".tool .nodes-list", ".tool .nodes-list", ".timebar"];
  while (log.length < length) {
    const dialog = document.querySelector("dialog[open]");
    const steps = dialog ? [() => any(controls("dialog[open]"))] : random() < 0.12 ? any(detours) : [() => any(controls(any(parts)))];
    for (const find of steps) {
      const failure = await press(find());
      if (failure) return `${failure}\n${log.join("\n")}\n${dynamo.file()}`;
    }
  }
  return null;
}

for (let seed = FIRST; seed < FIRST + SEEDS; seed += 1) {
  journey(`in random clicks no enabled control is rejected, and only Reset replaces the user's run, seed ${seed}`, { hash: "#free" }, async ({ page }) => {
    const failure = await page.evaluate(click, { seed, length: LENGTH });
    assert.ok(!failure, failure);
  });
}
