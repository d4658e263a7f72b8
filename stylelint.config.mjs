/** The sheets that predate this check. Add nothing here. */
const OLDER = "advice,charts,chips,controls,desk,embed,figures,focus,forced-colors,gallery,health,inspect,ladder,lesson,main,overview,panels,print,risks,steps,timebar,twins,views";

const TOKEN = "var\\(--text-(xs|s|m|l|xl|xxl)\\)";
/** A token, or a size that scales between two of them. */
const SIZE = `${TOKEN}|clamp\\(${TOKEN}, .+, ${TOKEN}\\)`;
/** On a projector, text grows from a token without a limit, and its parts grow with it. */
const PROJECTED = `${SIZE}|max\\(${TOKEN}, .+\\)|1(\\.\\d+)?em`;

/** @param {string} size */
const fontSizes = (size) => ({
  "declaration-property-value-allowed-list": {
    "font-size": ["inherit", new RegExp(`^(${size})$`)],
    "font": ["inherit", new RegExp(`^(italic )?(\\d00 )?(${size}) `)],
  },
});

/** @type {import("stylelint").Config} */
export default {
  extends: "stylelint-config-standard",
  ignoreFiles: [`web/styles/{${OLDER}}.css`],
  overrides: [{ files: ["web/styles/present.css"], rules: fontSizes(PROJECTED) }],
  rules: {
    "declaration-no-important": true,
    ...fontSizes(SIZE),
    // Rules are ordered by topic, and most of those that it compares never match the same element.
    "no-descending-specificity": null,
  },
};
