// A short walk of the monkey. `monkey.full.mjs` has the long one.
import { hastyWalks, walks } from "../helpers/monkey.mjs";
import { eachSeed } from "../helpers/seeds.mjs";

eachSeed(import.meta, 1, (seed) => {
  walks("a short walk", seed, 60);
  hastyWalks("a short hasty walk", seed, 25);
});
