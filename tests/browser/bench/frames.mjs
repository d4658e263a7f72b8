// Frame time during playback: the main thread's CPU time from the start of one frame to the start of
// the next. The CPU is not throttled: throttling would make that time depend on the machine's load.
import { quantile } from "./rounds.mjs";
import { inTab } from "./tools.mjs";
import { sinceBegin, trace, union } from "./trace.mjs";

// Some 300 messages are on their way at any time.
const LOADS = [1_000, 1_000, 1_000, 300];
const CROWD = `dynamo 1
# A crowd
setup nodes=32 n=3 r=2 w=2 seed=5 latency=uniform-11ms-12ms
${LOADS.map((rate) => `at 0s workload clients=24 rate=${rate} reads=0.5 keys=40 skew=0 length=4s`).join("\n")}
until 5s
`;
// Four people at their shopping, with a dead node.
const USUAL = `dynamo 1
# A usual load
setup nodes=5 n=3 r=2 w=2 seed=5
at 0s workload clients=4 rate=20 reads=0.5 keys=10 length=60s
at 200ms crash n3
until 60s
`;
const TRAFFIC = "workload clients=3 rate=100 reads=0.5 keys=20 skew=0";
const TWELVE = "dynamo 1\nsetup nodes=12 n=3 r=2 w=2 seed=5\n";
const LIVE = `${TWELVE}# [step mode=keys view=traffic]\nat 0s ${TRAFFIC} length=unlimited\n`;
// All of 1,000 keys are written within 8 s, and then read and written in real time while a node is down.
const KEYS = `dynamo 1
setup nodes=32 n=3 r=2 w=2 seed=5 anti-entropy=off
${[0, 4].map((at) => `at ${at}s workload clients=1 rate=900 reads=0 keys=1000 skew=0 length=4s`).join("\n")}
at 9s workload clients=3 rate=100 reads=0.5 keys=1000 skew=0 length=unlimited
at 9s crash n3
`;
const BEGIN = 400_000;
const PLAY_MS = 4_000;

export const usual = async (build) => ({ "frame, usual load, p95, ms": await frameTime(build, USUAL) });
export const crowd = async (build) => ({ "frame, crowd, p95, ms": await frameTime(build, CROWD) });

export const keys = (build) => inTab(build, KEYS, async (tab) => ({ "all keys frame, p95, ms": await play(tab, 10e6, PLAY_MS) }));

export const traffic = (build) => inTab(build, LIVE, async (tab) => {
  const [start, end] = [await play(tab, 10e6, 2 * PLAY_MS), await play(tab, 112e6, 2 * PLAY_MS)];
  return { "traffic frame, at 10 s, p95, ms": start, "traffic frame, at 2 min, p95, ms": end, "traffic slowdown": end / start };
});

const frameTime = (build, script) => inTab(build, script, (tab) => play(tab, BEGIN, PLAY_MS));

// The p95 frame time while the page plays from a simulation time for some real milliseconds.
async function play(tab, begin, millis) {
  const { page } = tab;
  await page.evaluate((begin) => dynamo.seek(begin), begin);
  await page.locator(".timebar .is-play").click();
  const events = await trace(tab, ["devtools.timeline"], async () => {
    await page.evaluate(() => performance.mark("begin"));
    await page.waitForTimeout(millis);
  });
  // A page that had stopped playing would look fast.
  const now = await page.evaluate(() => dynamo.moment().micros);
  await page.waitForFunction((now) => dynamo.moment().micros > now, now);
  return quantile(frameTimes(events), 0.95);
}

// The CPU time of each frame in a trace, in milliseconds.
function frameTimes(all) {
  const events = sinceBegin(all);
  const named = (name, ph) => events.filter((event) => event.name === name && event.ph === ph);
  // Only complete events ("X") have thread times, so a frame starts at its first callback.
  const callbacks = named("FireAnimationFrame", "X");
  const firsts = named("AnimationFrame", "b").map((frame) => callbacks.find(({ ts }) => ts >= frame.ts));
  const starts = [...new Set(firsts)].filter(Boolean);
  return starts.slice(1).map((to, index) => union(spans(events, starts[index], to)) / 1e3);
}

// When events of the thread were under way between two marks, by its clock.
function spans(events, from, to) {
  return events
    .filter((event) => event.ph === "X")
    .map(({ tts, tdur = 0 }) => [Math.max(tts, from.tts), Math.min(tts + tdur, to.tts)])
    .filter(([begin, end]) => begin < end);
}
