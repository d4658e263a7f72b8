// CPU times from Chromium's trace. They depend little on the machine's load.

// What the browser writes down meanwhile.
export async function trace({ devtools }, categories, work) {
  const events = [];
  const collect = ({ value }) => events.push(...value);
  devtools.on("Tracing.dataCollected", collect);
  await devtools.send("Tracing.start", { traceConfig: { includedCategories: [...categories, "blink.user_timing"] } });
  await work();
  const complete = new Promise((resolve) => devtools.once("Tracing.tracingComplete", resolve));
  await devtools.send("Tracing.end");
  await complete;
  devtools.off("Tracing.dataCollected", collect);
  return events;
}

// The events of the thread that has made the mark "begin", from that mark on.
export function sinceBegin(events) {
  const mark = events.find(({ name }) => name === "begin");
  return events.filter(({ pid, tid, ts }) => pid === mark.pid && tid === mark.tid && ts > mark.ts).sort((a, b) => a.ts - b.ts);
}

// How long at least one of some spans lasts.
export function union(spans) {
  let [sum, end] = [0, -Infinity];
  for (const [from, to] of spans.sort(([one], [other]) => one - other)) {
    sum += Math.max(0, to - Math.max(from, end));
    end = Math.max(end, to);
  }
  return sum;
}
