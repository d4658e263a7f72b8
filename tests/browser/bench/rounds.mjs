// The order of the benchmark's rounds and its verdict.

// The highest allowed ratio of the candidate's median to the baseline's, by the start of a label.
const BUDGETS = {
  "slow first visit": 1.08,
  "repeat visit": 1.1,
  "fast first visit": 1.1,
  "homework": 1.1,
  "first press": 1.1,
  "frame": 1.1,
  "traffic frame": 1.1,
  "all keys frame": 1.1,
  "seek": 1.1,
  "first paint": 1.1,
  "click to first feedback": 1.1,
  "memory": 1.1,
  // This is mostly the time that playback leaves for reading the captions.
  "click to result": Infinity,
};
// The highest allowed median of the candidate, for figures that need no baseline.
const OWN_BUDGETS = { "traffic slowdown": 1.2, "risks": 2, "why": 2, "replay": 2, "article": Infinity };
export const ROUNDS = 5;

// Interpolates between the two nearest values. Returns NaN for an empty list.
export function quantile(numbers, share) {
  const sorted = numbers.toSorted((a, b) => a - b);
  const at = (sorted.length - 1) * share;
  const [low, high] = [sorted[Math.floor(at)], sorted[Math.ceil(at)]];
  return low + (high - low) * (at % 1);
}

// Measures every build in each round. They take turns going first, so that drift affects them alike.
export async function alternate(builds, rounds, measure) {
  const [samples, sides] = [builds.map(() => []), [...builds.keys()]];
  for (let round = 0; round < rounds; round += 1) {
    for (const side of round % 2 === 0 ? sides : sides.toReversed()) samples[side].push(await measure(builds[side]));
  }
  return samples;
}

// Takes the samples of the baseline and the candidate, `{ label: figure }` per round, and returns a row per label.
export function compare(...sides) {
  return Object.keys({ ...sides[0][0], ...sides[1][0] }).map((label) => {
    const name = label.split(",")[0];
    const isOwn = Object.hasOwn(OWN_BUDGETS, name);
    const [baseline, candidate] = sides.map((samples) => {
      const figures = samples.map((sample) => sample[label]);
      if (!figures.every((figure) => figure > 0)) throw new Error(`A round measured nothing for "${label}": ${figures}`);
      return { median: quantile(figures, 0.5), min: Math.min(...figures), max: Math.max(...figures) };
    });
    const budget = BUDGETS[name] ?? OWN_BUDGETS[name];
    const ratio = isOwn ? candidate.median : candidate.median / baseline.median;
    return { label, baseline, candidate, ratio, budget, passes: ratio <= budget };
  });
}
