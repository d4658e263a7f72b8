// Writes FILE.js, a script that holds the Wasm module FILE with xz, and its decoder. xz is a fifth
// smaller than gzip, which keeps SCORM packages well below PHP's upload limit.
//
// Run it as a process: 7-Zip blocks its thread, and sets the exit code.
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import "../assets/package.js";

const require = createRequire(import.meta.url);
/** @type {import("7z-wasm").SevenZipModuleFactory} */
const startSevenZip = require("7z-wasm");

/** @param {Uint8Array} bytes */
async function xz(bytes) {
  const { FS, callMain } = await startSevenZip({ print() {} });
  FS.writeFile("module", bytes);
  // `pb=0`, because Wasm instructions are not aligned.
  callMain(["a", "-txz", "-mx=9", "-m0=LZMA2:fb=273:lc=4:pb=0", "module.xz", "module"]);
  return Buffer.from(FS.readFile("module.xz"));
}

const file = process.argv[2];
const license = readFileSync(new URL("../licenses/xz-decompress.txt", import.meta.url), "utf8");
const decoder = readFileSync(require.resolve("xz-decompress/dist/package/xz-decompress.min.js"), "utf8");
const packed = Reflect.get(globalThis, "dynamoPackage").packedScript(
  (await xz(readFileSync(file))).toString("base64"),
  '(stream) => new globalThis["xz-decompress"].XzReadableStream(stream)',
);
writeFileSync(`${file}.js`, `/*\n${license}*/\n${decoder}\n${packed}\n`);
