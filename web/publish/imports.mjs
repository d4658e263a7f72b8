// wasm-bindgen ends the name of each import with a hash, which does not compress. A number in its
// place takes 6 KB off the download.
import { readFileSync, writeFileSync } from "node:fs";

const HASH = /[0-9a-f]{16}$/;

/**
 * Renames the imports in the Wasm module and in the script that provides them.
 * @param {string} modulePath
 * @param {string} scriptPath
 */
export function numberImports(modulePath, scriptPath) {
  const module = readFileSync(modulePath);
  let script = readFileSync(scriptPath, "utf8");
  const imports = WebAssembly.Module.imports(new WebAssembly.Module(module));
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const { name } of imports.filter(({ name }) => name.startsWith("__wbg_") && HASH.test(name))) {
    const stem = name.replace(HASH, "");
    const number = counts.get(stem) ?? 0;
    counts.set(stem, number + 1);
    // The length stays the same, so nothing in the module moves.
    const renamed = stem + String(number).padStart(name.length - stem.length, "0");
    if (!script.includes(name)) throw new Error(`${scriptPath} does not provide the import ${name}.`);
    script = script.replaceAll(name, renamed);
    module.write(renamed, module.indexOf(name));
  }
  writeFileSync(modulePath, module);
  writeFileSync(scriptPath, script);
}
