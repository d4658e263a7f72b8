// Compares two builds of the page in alternating rounds. Exits with 1 if a median of the candidate
// is over budget, and with 2 if the arguments are wrong.
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { crowd, keys, traffic, usual } from "./bench/frames.mjs";
import { article, click, documents, homework, load, memory, paint, press, replay, risks, seek, why } from "./bench/measures.mjs";
import { alternate, compare, ROUNDS } from "./bench/rounds.mjs";
import { launch, serve } from "./helpers/support.mjs";

const MEASURES = { load, press, paint, homework, article, usual, crowd, keys, traffic, click, documents, risks, why, replay, seek, memory };
// The baseline lacks these features, and their budgets are relative to a click.
const CANDIDATE_ONLY = ["why", "replay"];
const USAGE = `Usage: node bench.mjs BASELINE_DIST CANDIDATE_DIST [--rounds N] [--measure ${Object.keys(MEASURES).join("|")}]`;

function options() {
  try {
    const { positionals, values: { rounds = ROUNDS, measure = Object.keys(MEASURES) } } = parseArgs({
      allowPositionals: true,
      options: { rounds: { type: "string" }, measure: { type: "string", multiple: true } },
    });
    if (positionals.length !== 2) throw new Error(`Expected two folders, found ${positionals.length}.`);
    for (const folder of positionals) {
      if (!existsSync(join(folder, "index.html"))) throw new Error(`${folder} has no index.html. Name a folder built by \`cargo xtask dist\`.`);
    }
    if (!/^[1-9]\d*$/.test(rounds)) throw new Error(`--rounds must be a positive integer, found "${rounds}".`);
    for (const name of measure) {
      if (!Object.hasOwn(MEASURES, name)) throw new Error(`Unknown measure "${name}".`);
    }
    return { folders: positionals.map((folder) => resolve(folder)), rounds: Number(rounds), names: measure };
  } catch (error) {
    console.error(`${error.message}\n${USAGE}`);
    process.exit(2);
  }
}

const print = (name, ...cells) => console.log(`  ${name.padEnd(42)}${cells.map((cell) => cell.padEnd(28)).join("")}`.trimEnd());
const spread = ({ median, min, max }) => `${median.toFixed(1)} (${min.toFixed(1)} to ${max.toFixed(1)})`;

const { folders, rounds, names } = options();
const sites = await Promise.all(folders.map((folder) => serve({ folder, packed: true })));
const browser = await launch();
try {
  print(`median of ${rounds} (min to max)`, "baseline", "candidate", "ratio (budget)");
  for (const name of names) {
    const hasBaseline = !CANDIDATE_ONLY.includes(name);
    const samples = await alternate(hasBaseline ? sites : sites.slice(1), rounds, (site) => MEASURES[name]({ browser, site }));
    for (const { label, baseline, candidate, ratio, budget, passes } of compare(samples[0], samples.at(-1))) {
      const verdict = budget === Infinity ? "" : `(${budget.toFixed(2)}) ${passes ? "ok" : "OVER BUDGET"}`;
      print(label, hasBaseline ? spread(baseline) : "", spread(candidate), `${ratio.toFixed(2)} ${verdict}`);
      if (!passes) process.exitCode = 1;
    }
  }
  if (rounds < ROUNDS) console.log(`  This is only an estimate: the budgets require at least ${ROUNDS} rounds.`);
} finally {
  await browser.close();
  for (const site of sites) site.stop();
}
