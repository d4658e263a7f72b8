// Writes FILE.js, a script that holds the Wasm module FILE with gzip. Zopfli's gzip is 4% smaller than
// zlib's, which keeps SCORM packages below PHP's upload limit.
//
// Run it as a process: the library blocks its thread, and takes over the reporting of uncaught errors.
import { readFileSync, writeFileSync } from "node:fs";
import { gzipAsync } from "@gfx/zopfli";

const file = process.argv[2];
const packed = await gzipAsync(readFileSync(file), { numiterations: 3 });
writeFileSync(`${file}.js`, `globalThis.packedProgram = "${Buffer.from(packed).toString("base64")}";\n`);
