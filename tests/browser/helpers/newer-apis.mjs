// ESLint rules against the APIs that an old browser lacks, from MDN's compatibility data.
// eslint-plugin-compat misses most static methods, and every method that is called on a variable.
import { createRequire } from "node:module";

// `oldest` maps MDN's name of each browser to its oldest supported version.
export function newerApiRules(oldest, allowed) {
  const { api, javascript, webassembly } = createRequire(import.meta.url)("@mdn/browser-compat-data");
  const isPlain = (support) => !support.flags && !support.prefix && !support.alternative_name;
  const since = (support) => parseFloat(String(support.version_added).replace("≤", ""));
  const isSupported = (feature) => Object.entries(oldest).every(([browser, version]) =>
    [feature.__compat.support[browser]].flat().some((support) => isPlain(support) && since(support) <= version));

  const interfaces = [api, javascript.builtins, webassembly.api].flatMap(Object.entries).filter(([, feature]) => feature.__compat);
  const members = interfaces.flatMap(([object, feature]) => Object.entries(feature)
    .filter(([name, member]) => member.__compat && /^\w+$/.test(name))
    .map(([name, member]) => ({ object, property: name.replace(/_static$/, ""), isOld: isSupported(member), isOfOldObject: isSupported(feature) })));
  const oldNames = new Set(members.filter((member) => member.isOld).map((member) => member.property));
  const additions = members.filter((member) => !member.isOld && member.isOfOldObject && !allowed.includes(member.property));
  // The type of a variable is unknown, so a call is rejected only if no old API has a method of that name.
  const methods = new Set(additions.map((member) => member.property).filter((name) => !oldNames.has(name)));
  const globals = interfaces.filter(([name, feature]) => !isSupported(feature) && !allowed.includes(name)).map(([name]) => name);
  const properties = new Map(additions.map(({ object, property }) => [`${object}.${property}`, { object, property }]));
  return {
    "no-restricted-globals": ["error", ...new Set(globals)],
    "no-restricted-properties": ["error", ...properties.values()],
    "no-restricted-syntax": ["error", {
      selector: `CallExpression > MemberExpression.callee[computed=false] > Identifier.property[name=/^(${[...methods].join("|")})$/]`,
      message: "This method is too new.",
    }],
  };
}
