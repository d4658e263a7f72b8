// The seeds of all random browser tests. DYNAMO_SEED is the first one, and DYNAMO_SCALE multiplies
// their number, as in tests/seeds.
import { createHash } from "node:crypto";
import { join, relative } from "node:path";
import { decorated } from "../suite.mjs";

const ROOT = join(import.meta.dirname, "..", "..", "..");

function read(name, least, most) {
  const number = Number(process.env[name] || least);
  if (Number.isInteger(number) && number >= least && number <= most) return number;
  throw new Error(`${name} is "${process.env[name]}". Enter a whole number from ${least} to ${most}.`);
}

const [SEED, SCALE] = [read("DYNAMO_SEED", 0, 1e15), read("DYNAMO_SCALE", 1, 10_000)];

// Declares tests once for each of usually `count` seeds. A failure ends with the command that repeats it.
export function eachSeed({ filename }, count, declare) {
  for (let seed = SEED; seed < SEED + count * SCALE; seed += 1) {
    decorated((claim, options, body) => {
      const name = `${claim}, seed ${seed}`;
      const command = `DYNAMO_SEED=${seed} node --test --test-name-pattern='${name.replace(/[^\w ,]/g, ".")}$' ${relative(ROOT, filename)}`;
      return [name, options, () => body().catch((cause) => {
        throw new Error(`${cause.stack}\nTo repeat: ${command}`, { cause });
      })];
    }, () => declare(seed));
  }
}

// Numbers from 0 up to 1 that follow from a seed, and from whatever else tells tests apart.
export function randomNumbers(...seed) {
  let count = 0;
  return () => createHash("md5").update(`${seed} ${count += 1}`).digest().readUInt32LE() / 2 ** 32;
}

// The same as whole numbers below a bound.
export function randomIntegers(...seed) {
  const random = randomNumbers(...seed);
  return (bound) => Math.floor(random() * bound);
}
