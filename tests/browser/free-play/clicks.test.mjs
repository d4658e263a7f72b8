// Seeded random clicks in free play: no enabled control is rejected, and nothing but New cluster replaces
// the user's run. Every sequence includes the list of steps, Traffic and Present.
import assert from "node:assert/strict";
import { journey } from "../helpers/journey.mjs";
import { eachSeed, randomIntegers } from "../helpers/seeds.mjs";

const LENGTH = 60;

// Runs in the page, because a round trip for each control would take most of the time.
async function click({ seed, length }) {
  // Chromium warns about full screen without a real click. Present then fills the window.
  Object.defineProperty(document, "fullscreenEnabled", { value: false });
  globalThis.heldFrames = [];
  let state = seed;
  const random = () => (state = Math.imul(state, 1664525) + 1013904223 >>> 0) / 2 ** 32;
  const any = (list) => list[Math.floor(random() * list.length)];
  // Playback advances only here, so that a seed repeats its clicks on a faster or slower machine.
  const frames = async (count) => {
    for (let frame = 0; frame < count; frame += 1) {
      globalThis.heldFrames.splice(0).forEach((play) => play());
      await new Promise((later) => setTimeout(later));
    }
    for (let turn = 0; turn < 2; turn += 1) await new Promise((later) => setTimeout(later));
  };
  const name = (control) => control.ariaLabel ?? (control.labels?.[0] ?? control).textContent.trim();
  const controls = (part) => [...document.querySelectorAll(`:is(${part}) :is(button, select, a.topic-link:not(.article-link), [role=button], [type=radio], [type=checkbox])`)]
    .filter((control) => control.checkVisibility({ visibilityProperty: true }) && !control.matches(":disabled, [aria-disabled=true]"))
    // These need typed text, open other sections, or make runs too long for a test.
    .filter((control) => !/^(Execute|Add keys|Share|Edit as Markdown|Try as a student)/.test(name(control)));
  const named = (part, text) => controls(part).find((control) => name(control) === text);
  const isOwn = () => document.querySelector("header [aria-current=page]")?.textContent === "Free play";
  // The commands of all branches, without the times that an inserted step changes.
  const work = () => dynamo.file().match(/(?<=^at \S+ ).*/gm) ?? [];
  const log = [];
  let own = [];

  async function press(control) {
    if (!control) return null;
    const [label, wasOwn, oldNotice] = [name(control), isOwn(), document.querySelector(".notice")?.textContent];
    const mayRemove = /^(Undo|Redo)$/.test(label) || control.closest(".step-change") || label === "Delete" && control.closest(".steps");
    const isNewCluster = /^(Start with )?\d+ nodes$/.test(label);
    if (wasOwn) own = work();
    if (control.matches("select")) control.selectedIndex = Math.floor(random() * control.length);
    // A minute of traffic in each frame would fill the run.
    if (label === "Speed" && /^\d\d+:/.test(control.value)) control.selectedIndex = 0;
    log.push(`${label}${control.matches("select") ? ` = ${control.value}` : ""} at ${dynamo.moment().micros} us`);
    control.dispatchEvent(control.matches("select") ? new Event("change", { bubbles: true }) : new MouseEvent("click", { bubbles: true, cancelable: true }));
    await frames(0);
    const error = document.querySelector(".notice [role=alert], .notice[role=alert]")?.closest(".notice");
    if (error?.textContent.trim() && error.textContent !== oldNotice) return `“${label}” failed: ${error.textContent}`;
    await frames(any([0, 0, 1, 3]));
    const now = isOwn() ? work() : own;
    const lost = own.filter((line) => !now.includes(line));
    return lost.length > 0 && !isNewCluster && !(wasOwn && mayRemove) ? `“${label}” lost ${lost.join("; ")}` : null;
  }

  // The steps of a detour, each a function that finds its control once the page shows it.
  const detours = [
    [() => named("header", "Tools"), () => named(".tool-list", "Faults and partitions"), () => any(controls(".tool .node-links")), () => document.querySelector(".inspector .menu"), () => any(controls(".inspector > .actions"))],
    [() => named("header", "Lessons"), () => document.querySelector(".topic-examples:not([open]) > summary"), () => any(controls(".topic-examples")), () => any(controls(".cluster")), () => named(".cluster", "New cluster"), () => any(controls(".cluster-sizes")), () => named("header", "Free play")],
    [() => named("header", "Tour"), () => document.querySelector("button.next"), () => named("header", "Free play")],
    [() => named("header", "Undo")],
  ];
  const some = (count, ...parts) => Array(count).fill(() => any(controls("dialog[open]")) ?? any(controls(any(parts))));
  const required = new Map([
    ["Edit steps", [...some(8, ".steps"), () => document.querySelector(".step-edit[aria-expanded=true]")]],
    ["Traffic", [...some(4, ".cluster", ".write"), () => controls(".cluster").find((it) => name(it) === "Traffic" && it.ariaChecked === "true")]],
    ["Present", [...some(4, ".timebar", ".stage-room"), () => named(".timebar", "Exit")]],
  ]);
  const parts = [".cluster", ".cluster", ".write", ".write", ".modes", ".mode", ".status", ".stage-room", ".card-room", ".inspector > .actions", ".inspector > .actions", ".steps", ".merge", ".timebar"];
  function nextSteps() {
    if (document.querySelector("dialog[open]")) return some(1);
    const label = any([...required.keys()]);
    const find = (part) => controls(part).find((it) => name(it) === label && it.ariaExpanded !== "true");
    const share = () => [...document.querySelectorAll("header button")].find((it) => name(it) === "Share");
    // Without a text of the user's, a teacher's controls are only under Share.
    const way = find("body") ? [() => find("body")] : label !== "Traffic" && [share, () => find("dialog[open]")];
    if (!way || random() >= log.length / length / 4) return random() < 0.12 ? any(detours) : some(1, ...parts);
    const steps = [...way, ...required.get(label)];
    required.delete(label);
    return steps;
  }

  for (let turn = 0; log.length < length || required.size > 0; turn += 1) {
    if (turn > 20 * length) return `The clicks are stuck. Still to try: ${[...required.keys()]}\n${log.join("\n")}`;
    const steps = nextSteps();
    for (const find of steps) {
      const failure = await press(find());
      if (failure) return `${failure}\n${log.join("\n")}\n${dynamo.file()}`;
    }
  }
  return null;
}

eachSeed(import.meta, 1, (seed) => {
  journey("in random clicks no enabled control is rejected, and only New cluster replaces the user's run", { hash: "#free" }, async ({ page, problems }) => {
    const failure = await page.evaluate(click, { seed: randomIntegers(seed)(2 ** 32), length: LENGTH });
    assert.ok(!failure, [...problems, failure].join("\n"));
  });
});
