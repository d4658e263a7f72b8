// Places similar functions of the Wasm module next to each other, so that gzip, which looks back only
// 32 KB, finds their common code. The order of functions has no effect on behaviour.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

const WASM_OPT = fileURLToPath(new URL("../../node_modules/binaryen/bin/wasm-opt", import.meta.url));
const FEATURES = ["bulk-memory", "bulk-memory-opt", "multivalue", "nontrapping-float-to-int", "reference-types", "sign-ext"];
const CODE_SECTION = 10;
// The length of the byte sequences that are compared, and how far back they count.
const [GRAM, WINDOW] = [6, 24_000];
// A sequence that occurs in more functions than this says nothing about similarity.
const COMMON = 300;

/** @param {number} value @returns {number[]} */
const leb = (value) => (value < 128 ? [value] : [(value & 127) | 128, ...leb(value >>> 7)]);
/** @param {Buffer} bytes */
const sized = (bytes) => Buffer.concat([Buffer.from(leb(bytes.length)), bytes]);

/** @param {Buffer} wasm @returns {Buffer[]} The bodies of its functions. */
function bodies(wasm) {
  let at = 8;
  const number = () => {
    let value = 0;
    for (let shift = 0, more = true; more; shift += 7) {
      more = wasm[at] > 127;
      value |= (wasm[at++] & 127) << shift;
    }
    return value;
  };
  const chunk = () => {
    const length = number();
    return wasm.subarray(at, (at += length));
  };
  while (wasm[at++] !== CODE_SECTION) chunk();
  number();
  return Array.from({ length: number() }, chunk);
}

/** @param {Buffer} body @returns {number[]} The hashes of its distinct sequences. */
function sequences(body) {
  const hashes = new Set();
  for (let start = 0; start + GRAM <= body.length; start++) {
    let hash = 0;
    for (let at = start; at < start + GRAM; at++) hash = Math.imul(hash, 16777619) ^ body[at];
    hashes.add(hash >> 2);
  }
  return [...hashes];
}

/**
 * Always takes the function next that shares the most with the ones just before it.
 * @param {Buffer[]} functions
 * @returns {number[]} The new position of each.
 */
function positions(functions) {
  /** @type {Map<number, { users: number[], inWindow: number }>} */
  const index = new Map();
  const shared = functions.map((body, user) => sequences(body).map((hash) => {
    const entry = index.get(hash) ?? { users: [], inWindow: 0 };
    index.set(hash, entry);
    entry.users.push(user);
    return entry;
  })).map((entries) => entries.filter(({ users }) => users.length > 1 && users.length <= COMMON));
  const scores = new Float64Array(functions.length);
  const costs = Float64Array.from(functions, (body) => body.length + 20);
  /** @param {number} moved @param {1 | -1} change */
  const slide = (moved, change) => {
    for (const entry of shared[moved]) {
      const wasUnused = entry.inWindow === 0;
      entry.inWindow += change;
      if (!wasUnused && entry.inWindow > 0) continue;
      const weight = change / Math.sqrt(entry.users.length);
      for (const user of entry.users) scores[user] += weight;
    }
  };
  const result = functions.map(() => 0);
  const window = [];
  let size = 0;
  for (let position = 0; position < functions.length; position++) {
    let best = 0;
    for (let it = 1; it < scores.length; it++) if (scores[it] / costs[it] > scores[best] / costs[best]) best = it;
    result[best] = position;
    scores[best] = -Infinity;
    window.push(best);
    slide(best, 1);
    for (size += functions[best].length; size > WINDOW && window.length > 1; window.shift()) {
      size -= functions[window[0]].length;
      slide(window[0], -1);
    }
  }
  return result;
}

/**
 * Rewrites a module in place. It names the functions by position, and wasm-opt sorts them by name.
 * @param {string} file
 */
export function reorder(file) {
  const wasm = readFileSync(file);
  const imported = WebAssembly.Module.imports(new WebAssembly.Module(wasm)).filter(({ kind }) => kind === "function").length;
  const names = positions(bodies(wasm)).map((position, own) =>
    Buffer.concat([Buffer.from(leb(imported + own)), sized(Buffer.from(`z${String(position).padStart(6, "0")}`))]));
  const functionNames = sized(Buffer.concat([Buffer.from(leb(names.length)), ...names]));
  const section = sized(Buffer.concat([sized(Buffer.from("name")), Buffer.from([1]), functionNames]));
  writeFileSync(file, Buffer.concat([wasm, Buffer.from([0]), section]));
  const passes = ["--reorder-functions-by-name", "--generate-stack-ir", "--optimize-stack-ir"];
  execFileSync(process.execPath, [WASM_OPT, file, "-o", file, ...FEATURES.map((name) => `--enable-${name}`), ...passes]);
}
