// A long walk of the monkey. Any four seeds in a row start each device in every kind of activity.
import { hastyWalks, walks } from "../helpers/monkey.mjs";
import { eachSeed } from "../helpers/seeds.mjs";

eachSeed(import.meta, 1, (seed) => {
  walks("a long walk", seed, 300);
  hastyWalks("a long hasty walk", seed, 150);
});
