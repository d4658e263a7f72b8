/** The sheets that predate this check. Add nothing here. */
const OLDER = "advice,charts,chips,controls,desk,embed,figures,focus,forced-colors,gallery,health,inspect,ladder,lesson,main,merge,overview,panels,print,risks,steps,timebar,twins,views";

/** @type {import("stylelint").Config} */
export default {
  extends: "stylelint-config-standard",
  ignoreFiles: [`web/styles/{${OLDER}}.css`],
  rules: {
    "declaration-no-important": true,
    // Rules are ordered by topic, and most of those that it compares never match the same element.
    "no-descending-specificity": null,
  },
};
