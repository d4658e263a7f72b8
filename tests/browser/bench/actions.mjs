// Times every feature of the page and the CLI on inputs of growing size, and prints one table with
// the worst row first. Exits with 1 if a row fails or is over budget, and with 2 if the arguments
// are wrong.
import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { launch, serve } from "../helpers/support.mjs";
import { makeInput } from "./actions/inputs.mjs";
import { timeCommand, timePuts, timeSequences } from "./actions/measure.mjs";
import { DIMENSIONS } from "./actions/rows.mjs";
import { format, judge } from "./actions/table.mjs";
import { quantile } from "./rounds.mjs";

const USAGE = `Usage: node actions.mjs DIST [OPTIONS]
  --cli FILE       Also time this build of \`dynamo\`
  --measure TEXT   Only rows whose "dimension: action" contains this text; can be repeated
  --sizes N        Only the N smallest sizes of each input [default: 3]
  --rounds N       Report the median of N rounds [default: 1]
  --seed N         The seed of the inputs [default: 1]
  --limit SECONDS  Give up on an action after this time [default: 60]
  --inputs FOLDER  Keep the scripts in this folder, and reuse those that it has`;

function readOptions() {
  const text = { type: "string" };
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: { cli: text, measure: { ...text, multiple: true }, sizes: text, rounds: text, seed: text, limit: text, inputs: text },
  });
  if (positionals.length !== 1) throw new Error(`Expected one folder, found ${positionals.length}.`);
  const [dist] = positionals;
  if (!existsSync(join(dist, "index.html"))) throw new Error(`${dist} has no index.html. Name a folder built by \`cargo xtask dist\`.`);
  if (values.cli && !existsSync(values.cli)) throw new Error(`${values.cli} does not exist.`);
  const integer = (name, least, fallback) => {
    const number = Number(values[name] ?? fallback);
    if (Number.isSafeInteger(number) && number >= least) return number;
    throw new Error(`--${name} must be an integer of at least ${least}, found "${values[name]}".`);
  };
  const cli = values.cli && resolve(values.cli);
  const filters = values.measure ?? [""];
  for (const filter of filters) {
    if (select([filter], cli).length === 0) throw new Error(`No row matches "${filter}".`);
  }
  return {
    dist: resolve(dist),
    cli,
    dimensions: select(filters, cli),
    sizes: integer("sizes", 1, 3),
    rounds: integer("rounds", 1, 1),
    seed: integer("seed", 0, 1),
    limit: integer("limit", 1, 60),
    inputs: values.inputs,
  };
}

// The dimensions with only the chosen rows, and the rows that lead to those.
function select(filters, cli) {
  return DIMENSIONS.map((dimension) => {
    const matches = (action) => filters.some((filter) => `${dimension.name}: ${action}`.toLowerCase().includes(filter.toLowerCase()));
    const sequences = dimension.sequences
      .map((rows) => rows.map((row) => ({ ...row, isChosen: matches(row.name) })))
      .map((rows) => rows.slice(0, rows.findLastIndex((row) => row.isChosen) + 1))
      .filter((rows) => rows.length > 0);
    const commands = cli ? dimension.commands.filter((command) => matches(`dynamo ${command}`)) : [];
    return { ...dimension, sequences, commands };
  }).filter(({ sequences, commands }) => sequences.length + commands.length > 0);
}

// Returns a sample for each row, size and round, and the longest tasks of the Puts in between.
async function measure(build, { dimensions, sizes, rounds, seed, limit, cli }, folder) {
  const samples = [];
  const puts = [];
  for (let round = 1; round <= rounds; round += 1) {
    for (const dimension of dimensions) {
      if (dimension.sequences.length > 0) puts.push(...await timePuts(build, limit));
      for (const size of dimension.sizes.slice(0, sizes)) {
        const record = (action, figures) => {
          samples.push({ dimension: dimension.name, size, action, ...figures });
          // An interrupted benchmark still leaves its figures.
          console.error(`${dimension.name}: ${action}, at ${size}: ${JSON.stringify(figures)}`);
        };
        try {
          const input = await makeInput(build, dimension, { size, seed, folder });
          await timeSequences(build, { ...input, limit }, dimension.sequences, record);
          for (const command of dimension.commands) record(`dynamo ${command}`, timeCommand(cli, command, input.file, limit));
        } catch (error) {
          record("the input", { failure: error.message });
        }
      }
    }
  }
  return { samples, puts };
}

function temporaryFolder() {
  const folder = mkdtempSync(join(tmpdir(), "dynamo-actions-"));
  process.once("exit", () => rmSync(folder, { recursive: true }));
  return folder;
}

let options;
try {
  options = readOptions();
} catch (error) {
  console.error(`${error.message}\n${USAGE}`);
  process.exit(2);
}
const folder = options.inputs ?? temporaryFolder();
mkdirSync(folder, { recursive: true });
const site = await serve({ folder: options.dist });
const browser = await launch();
try {
  const { samples, puts } = await measure({ browser, site }, options, folder);
  const put = quantile(puts, 0.5);
  const rows = judge(samples, put);
  console.log(format(rows));
  if (puts.length > 0) console.log(`  The longest task of a Put on the default cluster takes ${put.toFixed(1)} ms (median of ${puts.length}).`);
  const over = rows.filter((row) => row.worst > 1).length;
  console.log(`  Seed ${options.seed}. Rows that failed or are over budget: ${over} of ${rows.length}.`);
  if (over > 0) process.exitCode = 1;
} finally {
  await browser.close();
  site.stop();
}
