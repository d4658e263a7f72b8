// Puts similar functions of the Wasm module next to each other. gzip finds repetitions only within
// 32 KB, so the order changes the download by about 7%.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/** Functions are similar if they share sequences of this many bytes. */
const SEQUENCE = 6;
/** A sequence in more functions than this is in every window anyway. */
const MOST_USERS = 6_000;
/** The next function is compared with this many bytes before it. Near repetitions have shorter codes. */
const WINDOWS = [{ size: 32_000, weight: 1 }, { size: 500, weight: 0.2 }];
const CODE_SECTION = 10;

/**
 * @param {Buffer} module
 * @returns {Buffer[]} The bodies of its functions.
 */
function bodies(module) {
  let at = 8;
  const number = () => {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      value |= (module[at] & 127) << shift;
      if (module[at++] < 128) return value;
    }
  };
  const skip = () => {
    const length = number();
    return module.subarray(at, at += length);
  };
  while (module[at++] !== CODE_SECTION) skip();
  number();
  return Array.from({ length: number() }, skip);
}

/**
 * @typedef {object} Sequence
 * @property {number[]} users The indices of the functions that contain it.
 * @property {number[]} inWindows How many of them each window has.
 */

/**
 * @param {Buffer[]} functions
 * @returns {Sequence[][]} For each function, the sequences that make it similar to others.
 */
function sharedSequences(functions) {
  /** @type {Map<number, Sequence>} */
  const sequences = new Map();
  const contents = functions.map((body, index) => {
    const own = [];
    for (let start = 0; start + SEQUENCE <= body.length; start += 1) {
      let hash = 0;
      for (let at = start; at < start + SEQUENCE; at += 1) hash = Math.imul(hash ^ body[at], 16_777_619);
      const sequence = sequences.get(hash >> 1) ?? { users: [], inWindows: WINDOWS.map(() => 0) };
      sequences.set(hash >> 1, sequence);
      if (sequence.users.at(-1) === index) continue;
      sequence.users.push(index);
      own.push(sequence);
    }
    return own;
  });
  return contents.map((own) => own.filter(({ users }) => users.length > 1 && users.length <= MOST_USERS));
}

/**
 * Repeatedly takes the function of which the windows already have the largest share.
 * @param {Buffer[]} functions
 * @returns {number[]} Their indices in the new order.
 */
function bySimilarity(functions) {
  const contents = sharedSequences(functions);
  // Both exponents are fitted: rare sequences and, mildly, long functions count for more.
  const weights = Float64Array.from(functions, (body) => body.length ** -0.7);
  const scores = new Float64Array(functions.length);
  const windows = WINDOWS.map((window, number) => ({ ...window, number, oldest: 0, bytes: 0 }));
  /** @type {(window: typeof windows[0], index: number, change: 1 | -1) => void} Adds or removes a function. */
  const move = (window, index, change) => {
    window.bytes += change * functions[index].length;
    for (const { users, inWindows } of contents[index]) {
      const wasInWindow = inWindows[window.number] > 0;
      inWindows[window.number] += change;
      if (wasInWindow && inWindows[window.number] > 0) continue;
      const gain = window.weight * change / users.length ** 0.3;
      for (const user of users) scores[user] += gain * weights[user];
    }
  };
  /** @type {number[]} */
  const order = [];
  while (order.length < functions.length) {
    let best = 0;
    for (let index = 1; index < scores.length; index += 1) if (scores[index] > scores[best]) best = index;
    scores[best] = -Infinity;
    order.push(best);
    for (const window of windows) {
      move(window, best, 1);
      while (window.bytes > window.size && window.oldest < order.length - 1) move(window, order[window.oldest++], -1);
    }
  }
  return order;
}

/** @type {(number: number) => number[]} */
const encoded = (number) => (number < 128 ? [number] : [number % 128 + 128, ...encoded(number >> 7)]);
/** @type {(bytes: number[] | Buffer) => number[]} */
const sized = (bytes) => [...encoded(bytes.length), ...bytes];

/**
 * Names each function after its new place, and has wasm-opt sort them by name.
 * @param {string} path
 */
export function reorderFunctions(path) {
  const module = readFileSync(path);
  const imported = WebAssembly.Module.imports(new WebAssembly.Module(module)).filter((it) => it.kind === "function").length;
  /** @type {number[][]} */
  const names = [];
  bySimilarity(bodies(module)).forEach((index, place) => {
    names[index] = [...encoded(imported + index), ...sized(Buffer.from(`z${String(place).padStart(6, "0")}`))];
  });
  const section = [0, ...sized([...sized(Buffer.from("name")), 1, ...sized([...encoded(names.length), ...names.flat()])])];
  writeFileSync(path, Buffer.concat([module, Buffer.from(section)]));
  const wasmOpt = fileURLToPath(import.meta.resolve("binaryen/bin/wasm-opt"));
  // Reading the module moves values from the stack into locals. Only at these levels does writing undo that.
  const compact = ["--optimize-level=2", "--shrink-level=2", "--reorder-locals"];
  // No tool reads the module after this one.
  const strip = ["--strip-producers", "--strip-target-features"];
  execFileSync(process.execPath, [wasmOpt, path, ...compact, "--reorder-functions-by-name", ...strip, "--output", path]);
}
