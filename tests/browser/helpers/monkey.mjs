// A monkey that knows nothing of the page. It presses, types, resizes, reloads and goes Back at random.
// A walk fails on an error of the page, a focus that a key has lost, or a press that does not arrive.
import assert from "node:assert/strict";
import { focusIsVisible } from "./access.mjs";
import { eventually } from "./expect.mjs";
import { handOn, LAPTOP, PHONE } from "./hands.mjs";
import { journey } from "./journey.mjs";
import { ask, button, fits, go, menu, settled, text } from "./page.mjs";
import { randomIntegers } from "./seeds.mjs";
import { begun } from "./support.mjs";
import { openLargeRun, useRealSlices } from "./waiting.mjs";

const DEVICES = {
  laptop: { screen: LAPTOP, sizes: [[1366, 700], [1280, 585], [900, 700], [320, 256]] },
  phone: { screen: PHONE, sizes: [[390, 664], [734, 343], [360, 640], [820, 1180]] },
};
const STARTS = ["free", "chapter=handoff", "lesson=a-write-while-a-node-is-dead&step=5", "practice=preference-list:2&seed=7"];

// Everything that opens or closes something, and nothing that changes a run.
const MENUS = ".nav-item, .tool-list button, .tool-head button, [role=tab], a.topic-link:not(.article-link), summary, .menu, .why, .is-close, .dialog-head button, .present-exit";
const BUTTONS = "button:enabled, summary, [role=button], [type=checkbox], [type=radio], [type=range]";
// The controls that give commands, and those that change the view while one waits.
const COMMANDS = "[data-region] :is(.button, .switch):enabled, .history button:enabled";
const FIELDS = ":is(textarea, input:not([type]), [type=search]):enabled:not([readonly])";
const KEYS = ["Tab", "Tab", "Shift+Tab", "Enter", "Space", "Escape", "ArrowRight", "Shift+ArrowLeft", "Shift+ArrowRight",
  "PageDown", "Home", "Control+z", "k", "x", "c", "[", "?"];
const TEXTS = ["milk", "sloppy q", "7", "0", "-1", "0.5", "99999999999", "200ms", "n1 from n2", "n1: 2", "🛒 <b>\"", '{"a": 1}'];

// Text that is squeezed to a word per line, or cut off by a box that does not scroll.
const brokenText = (page) => page.evaluate(() => {
  const found = [];
  const walker = document.createTreeWalker(document.querySelector("dialog[open]") ?? document.querySelector(".page"), NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { data, parentElement: parent } = walker.currentNode;
    if (!data.trim() || parent.closest("svg, select, textarea, .hidden, .topic-link, .version") || !parent.checkVisibility({ visibilityProperty: true })) continue;
    const range = document.createRange();
    range.selectNode(walker.currentNode);
    const box = range.getBoundingClientRect();
    const lines = new Set([...range.getClientRects()].map((it) => Math.round(it.top))).size;
    if (lines > 3 && box.width < 90) found.push(`collapsed: ${data}`);
    for (let frame = parent; frame; frame = frame.parentElement) {
      const { overflowX, overflowY, clipPath, textOverflow } = getComputedStyle(frame);
      if (clipPath !== "none" || textOverflow === "ellipsis" || /auto|scroll/.test(overflowY)) break;
      const { left, right, top, bottom } = frame.getBoundingClientRect();
      const isOutside = box.left < left - 2 || box.right > right + 2 || box.top < top - 4 || box.bottom > bottom + 4;
      if (overflowX !== "visible" && box.width > 0 && isOutside) found.push(`clipped by ${frame.className}: ${data}`);
    }
  }
  return found;
});

// Runs in the page. Finds one of the controls that a person could scroll to and press.
function reachable([selector, draw]) {
  const all = [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility({ visibilityProperty: true }));
  for (let tried = 0; tried < all.length; tried += 1) {
    const control = all[(draw + tried) % all.length];
    // A label draws its hidden input.
    const drawn = control.closest("label") ?? control;
    drawn.scrollIntoView({ block: "nearest" });
    const box = drawn.getClientRects()[0] ?? new DOMRect();
    const at = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    // Nothing is hit behind a modal dialog, whether that can be seen or not.
    if (!drawn.contains(document.elementFromPoint(at.x, at.y))) continue;
    globalThis.hasPressArrived = false;
    drawn.addEventListener("pointerdown", () => { globalThis.hasPressArrived = true; }, { once: true });
    return { at, control, name: (control.ariaLabel || control.id || control.textContent).slice(0, 30) };
  }
  return null;
}

class Monkey {
  /** What it has done so far. */
  path = [];

  constructor(page, hand, random, sizes) {
    Object.assign(this, { page, hand, random, sizes });
  }

  any(list) {
    return list[this.random(list.length)];
  }

  async find(selector) {
    const found = await this.page.evaluateHandle(reachable, [selector, this.random(10_007)]);
    const facts = await found.evaluate((it) => it && { at: it.at, name: it.name });
    return facts && { ...facts, control: await found.getProperty("control") };
  }

  async press(selector = BUTTONS) {
    // Playback may move a control away before the press, but not every time.
    for (let attempt = 0; attempt < 5; attempt += 1) {
      const found = await this.find(selector);
      assert.ok(found, "The page ignores the pointer: no control can be hit.");
      this.path.push(`press “${found.name}”`);
      await this.hand.press(found.at);
      if (await this.page.evaluate(() => globalThis.hasPressArrived !== false)) return;
    }
    assert.fail("The page ignores the pointer: five presses did not arrive.");
  }

  async type() {
    const found = await this.find(FIELDS);
    if (!found) return;
    const typed = this.any(TEXTS);
    this.path.push(`type “${typed}” into “${found.name}”`);
    await found.control.evaluate((field) => field.focus());
    await this.page.keyboard.press("ControlOrMeta+a");
    for (const character of typed) {
      await this.page.keyboard.type(character);
      assert.ok(await found.control.evaluate((field) => field === document.activeElement), `“${character}” took the focus from its field.`);
    }
    if (this.random(2) === 0) await this.key("Enter");
  }

  async choose() {
    const found = await this.find("select:enabled");
    if (!found) return;
    const index = this.random(await found.control.evaluate((list) => list.options.length));
    this.path.push(`choose option ${index} of “${found.name}”`);
    await found.control.asElement().selectOption({ index }, { force: true });
  }

  /** Without a key, it presses a random one on a random control. */
  async key(key) {
    if (!key) {
      const found = await this.find(BUTTONS);
      await found?.control.evaluate((control) => control.focus());
      this.path.push(`focus “${found?.name}”`);
    }
    const pressed = key ?? this.any(KEYS);
    this.path.push(pressed);
    const before = await this.page.evaluateHandle(() => document.activeElement);
    await this.page.keyboard.press(pressed);
    // Beyond the first and the last control, Tab leads to the browser.
    if (pressed.endsWith("Tab")) await before.evaluate((it) => document.activeElement === document.body && it.focus());
    await focusIsVisible(this.page, pressed, pressed === "PageDown" || pressed === "Space");
  }

  async resize() {
    const [width, height] = this.any(this.sizes);
    this.path.push(`resize to ${width}×${height}`);
    await this.page.setViewportSize({ width, height });
  }

  async reload() {
    this.path.push("reload");
    await this.page.reload();
    await begun(this.page);
  }

  /** It never leaves the site. */
  async travel(way) {
    this.path.push(way);
    await this.page.evaluate((way) => {
      const isPossible = way === "back" ? navigation.canGoBack : navigation.canGoForward;
      return isPossible && navigation[way]().finished.then(() => {}, () => {});
    }, way);
  }

  /** Makes so many moves, and checks the page after each. */
  async walk(length, moves, check) {
    const anywhere = [() => this.travel("back"), () => this.travel("back"), () => this.travel("forward"), () => this.reload()];
    for (let step = 0; step < length; step += 1) {
      await this.any(this.random(5) === 0 ? anywhere : moves)();
      await settled(this.page);
      if (check) await eventually(check);
    }
  }
}

// Looking around breaks no text, and leads back to the same run.
async function lookAround(monkey, length) {
  const { page } = monkey;
  await ask(page, "Put", { value: "Alice" });
  const own = await text(page);
  await monkey.walk(length, [() => monkey.press(`${MENUS}, [data-id="stop.n2"]`)], async () => {
    assert.deepEqual(await brokenText(page), []);
    await fits(page);
  });
  await page.keyboard.press("Escape");
  if (await button(page, "Free play").count() === 0) await menu(page).click();
  await button(page, "Free play").click();
  await settled(page);
  assert.equal(await text(page), own);
}

// Whatever else it does, the run that it leaves behind opens again.
async function tryEverything(monkey, length, problems) {
  const { page } = monkey;
  const moves = ["press", "press", "press", "press", "key", "key", "type", "type", "choose", "resize"].map((move) => () => monkey[move]());
  await monkey.walk(length, moves);
  const script = await text(page);
  assert.deepEqual(problems, [], script);
  await page.evaluate((script) => dynamo.open(script), script);
  assert.equal(await text(page), script);
}

// On a large run, presses come while a command waits. In the end, none waits and no control is left disabled.
async function hurry(monkey, length, problems) {
  const { page } = monkey;
  await openLargeRun(page);
  await useRealSlices(page);
  const press = () => monkey.press(COMMANDS);
  const moves = [press, press, press, press, () => monkey.type(), () => monkey.choose(), () => monkey.travel("back"), () => monkey.reload()];
  for (let step = 0; step < length; step += 1) await monkey.any(moves)();
  await page.locator(":root:not([data-locked])").waitFor();
  const script = await text(page);
  await settled(page);
  assert.equal(await page.locator("button[aria-busy=true]").count(), 0);
  assert.deepEqual(problems, [], script);
}

/** Declares a walk on each device. `walk` gets the monkey, the problems of the page and the device's index. */
function declare(name, seed, walk) {
  for (const [index, [device, { screen, sizes }]] of Object.entries(DEVICES).entries()) {
    journey(`${name} on a ${device} finds no fault`, { hash: "#free", reducedMotion: "reduce", ...screen }, async ({ page, problems }) => {
      // A chooser or another tab would take the keyboard, and the article has no playground to return to.
      page.on("filechooser", () => {});
      const stayHere = () => addEventListener("click", (click) => click.target.closest?.("a[href]:not([href^='#'])") && click.preventDefault());
      await page.addInitScript(stayHere);
      await page.evaluate(stayHere);
      const monkey = new Monkey(page, await handOn(page), randomIntegers(seed, name, device), sizes);
      try {
        await walk(monkey, problems, index);
      } catch (cause) {
        throw new Error(`${cause.stack}\nAfter: ${monkey.path.join(" > ")}`, { cause });
      }
    });
  }
}

/** Declares a walk of so many moves on each device. */
export function walks(name, seed, length) {
  declare(name, seed, async (monkey, problems, index) => {
    await lookAround(monkey, length / 3);
    const start = STARTS[(seed + index) % STARTS.length];
    if (start !== "free") await go(monkey.page, start);
    await tryEverything(monkey, length * 2 / 3, problems);
  });
}

/** Declares so many hasty moves on a large run, whose work is done in slices as it is for users. */
export function hastyWalks(name, seed, length) {
  declare(name, seed, (monkey, problems) => hurry(monkey, length, problems));
}
