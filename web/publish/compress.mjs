// Compresses the Wasm module with xz, which is a quarter smaller than the gzip of a static host. The
// result is a module without code that holds the archive in a custom section, so that every host
// serves it as before. web/assets/start.js extracts it.
import { createHash } from "node:crypto";
import { createReadStream, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import lzma from "lzma-native";

const HEADER = Buffer.from("\0asm\x01\0\0\0");
const CUSTOM_SECTION = Buffer.from([0]);

/** @type {(value: number) => number[]} */
const leb128 = (value) => (value < 128 ? [value] : [(value & 127) | 128, ...leb128(value >>> 7)]);
/** @param {Buffer[]} parts */
const withLength = (...parts) => Buffer.concat([Buffer.from(leb128(Buffer.concat(parts).length)), ...parts]);

/**
 * Replaces a module with its compressed form, and writes the decoder beside it.
 * @param {string} file
 * @returns {Promise<string>} The file name of the decoder.
 */
export async function compress(file) {
  const archive = await buffer(createReadStream(file).pipe(lzma.createCompressor()));
  const section = withLength(withLength(Buffer.from("xz")), archive);
  writeFileSync(file, Buffer.concat([HEADER, CUSTOM_SECTION, section]));
  const decoder = readFileSync(createRequire(import.meta.url).resolve("xz-decompress/dist/package/xz-decompress.min.js"));
  const name = `xz-${createHash("sha256").update(decoder).digest("hex").slice(0, 16)}.js`;
  writeFileSync(join(dirname(file), name), decoder);
  return name;
}
