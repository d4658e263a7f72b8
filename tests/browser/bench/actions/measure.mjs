// The figures of one action: its longest task and its whole CPU time in milliseconds, and the Wasm
// memory of its tab and the size of its result in bytes.
import { spawnSync } from "node:child_process";
import { rmSync, statSync } from "node:fs";
import { useFixedFrames } from "../../helpers/frame-clock.mjs";
import { opened } from "../../helpers/support.mjs";
import { inTab } from "../tools.mjs";
import { sinceBegin, trace, union } from "../trace.mjs";
import { click } from "./gestures.mjs";
import { watchWork } from "./idle.mjs";

// The most that playback accepts in one frame, in milliseconds. Any machine draws the same frames.
const FRAME = 100;
// How many milliseconds of playback belong to an action.
const PLAYBACK = 10_000;
const PLAYBACK_OF_TRAFFIC = 1_500;

const finished = (page, { script }) => page.evaluate(
  (playback) => window.work.finished(playback),
  script?.includes("length=unlimited") ? PLAYBACK_OF_TRAFFIC : PLAYBACK,
);

// A frozen page answers nothing, so the limit is kept outside it.
function within(seconds, work) {
  let timer;
  const limit = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`not finished after ${seconds} s`)), seconds * 1000);
  });
  return Promise.race([work, limit]).finally(() => clearTimeout(timer));
}

const inFreePlay = (build, measure) => inTab(build, null, async (tab) => {
  await tab.page.addInitScript(`(${useFixedFrames})(${FRAME}); (${watchWork})();`);
  await opened(tab.page, `${build.site.url}#free`);
  tab.page.setDefaultTimeout(10_000);
  return measure(tab);
});

async function timeRow(tab, input, { setup, action }) {
  const { page } = tab;
  if (setup) await setup(page, input);
  await finished(page, input);
  const start = await action(page, input);
  let bytes;
  const events = await trace(tab, ["toplevel"], async () => {
    await page.evaluate(() => performance.mark("begin"));
    bytes = await start();
    await finished(page, input);
  });
  const tasks = sinceBegin(events).filter((event) => event.ph === "X" && event.tdur > 0);
  if (tasks.length === 0) throw new Error("the trace has no CPU times");
  const { memory, notice } = await page.evaluate(() => ({
    memory: window.work.memory(),
    // A refused action would look fast.
    notice: document.querySelector(".notice.is-error p")?.textContent.slice(0, 80),
  }));
  return {
    task: tasks.reduce((longest, { tdur }) => Math.max(longest, tdur), 0) / 1e3,
    cpu: union(tasks.map(({ tts, tdur }) => [tts, tts + tdur])) / 1e3,
    memory,
    bytes,
    notice,
  };
}

// The longest tasks of the first Puts on the default cluster.
export const timePuts = (build, limit) => inFreePlay(build, async (tab) => {
  const tasks = [];
  for (let put = 0; put < 3; put += 1) tasks.push((await within(limit, timeRow(tab, {}, { action: click("Put") }))).task);
  return tasks;
});

// Closes what the last sequence left open, and shows the input at its end.
async function reset(page, input) {
  for (let layer = 0; layer < 2; layer += 1) await page.keyboard.press("Escape");
  await finished(page, input);
  await page.evaluate((script) => dynamo.open(script), input.script);
  await finished(page, input);
  await page.evaluate((end) => dynamo.seek(end), input.end);
  const oneKey = page.getByRole("radio", { name: "One key", checked: false });
  if (await oneKey.count() > 0) await oneKey.check();
}

// Returns whether the tab is still usable. A failure ends the sequence.
async function timeSequence(tab, input, rows, record) {
  for (const [index, row] of rows.entries()) {
    try {
      if (index === 0) await within(input.limit, reset(tab.page, input));
      const figures = await within(input.limit, timeRow(tab, input, row));
      if (row.isChosen) record(row.name, figures);
    } catch (error) {
      record(row.name, { failure: error.message });
      for (const later of rows.slice(index + 1).filter(({ isChosen }) => isChosen)) record(later.name, { notice: `not reached after "${row.name}"` });
      return false;
    }
  }
  return true;
}

// Times sequences of rows in one tab, and in a new one after each failure.
export async function timeSequences(build, input, sequences, record) {
  const waiting = [...sequences];
  while (waiting.length > 0) {
    const before = waiting.length;
    await inFreePlay(build, async (tab) => {
      let isUsable = true;
      while (isUsable && waiting.length > 0) isUsable = await timeSequence(tab, input, waiting.shift(), record);
    }).catch((error) => {
      if (waiting.length === before) throw error;
      record("errors in the console", { failure: error.actual?.join(" ") ?? error.message });
    });
  }
}

// Node does not report the CPU time of a child process, but a shell does.
const TIMED = 'ulimit -t "$1"; TIMEFORMAT="%3U %3S"; time "${@:3}" > "$2"';

export function timeCommand(cli, command, file, limit) {
  const output = `${file}.out`;
  const args = ["-c", TIMED, "bash", String(limit), output, cli, ...command.split(" "), file];
  const { error, status, stderr } = spawnSync("bash", args, { encoding: "utf8", env: { ...process.env, LC_ALL: "C" } });
  if (error) return { failure: error.message };
  const bytes = statSync(output).size;
  rmSync(output);
  // 1 is a violated check, and 3 a truncated run.
  if (![0, 1, 3].includes(status)) return { failure: `exit code ${status}: ${stderr}` };
  const [user, system] = stderr.trim().split("\n").at(-1).split(" ").map(Number);
  return { cpu: Math.max(1, (user + system) * 1e3), bytes, notice: status === 3 ? "truncated" : undefined };
}
