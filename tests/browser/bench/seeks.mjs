// Opening a long run, going anywhere in it, acting in it: from the call at the start of a frame, as a
// hand does that drags the playhead, to the first task behind that frame, which is painted by then.
// Stage and clock come first; "all" is when the other rooms have followed.
import { tool } from "../page.mjs";
import { freshTab, told } from "./tools.mjs";

// Calls a method of `window.dynamo` once for each of `given`.
async function times(page, what, method, given) {
  const times = await page.evaluate(
    async ([method, given]) => {
      const [first, all] = [[], []];
      for (const it of given) {
        await bench.moved();
        const begin = performance.now();
        dynamo[method](it);
        const { micros } = dynamo.moment();
        const bar = document.querySelector(".range");
        // The thumb moves by steps shorter than a pixel.
        const isPainted = () => Math.abs(bar.value - micros) < bar.max / innerWidth;
        await bench.painted();
        // What is too much for one task is drawn in several.
        while (!isPainted()) {
          await bench.painted();
          if (performance.now() - begin > 60_000) throw new Error(`the time bar never showed ${micros} µs`);
        }
        first.push(performance.now() - begin);
        await bench.settled();
        all.push(performance.now() - begin);
      }
      return { first, all };
    },
    [method, given],
  );
  told(what, times.first);
  told(`all ${what}`, times.all);
}

export async function seeks(given) {
  const tab = await freshTab(given);
  const { page } = tab;
  await times(page, "open", "open", [given.longRun]);
  for (const name of ["Nodes", "Log", "Checks", "Message diagram"]) {
    await tool(page, name);
    await times(page, `seek ${name}`, "seek", given.places);
  }
  await page.evaluate((end) => dynamo.seek(end), Math.max(...given.places));
  await times(page, "act", "act", Array(10).fill("heal"));
  await tab.close();
}
