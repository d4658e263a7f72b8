// The sources of the built-in lessons.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const FOLDER = join(import.meta.dirname, "..", "..", "..", "crates", "dynamo-lessons", "lessons");

export const NAMES = readdirSync(FOLDER).map((file) => file.replace(".md", "")).filter((name) => !["README", "glossary"].includes(name));
export const markdown = (name) => readFileSync(join(FOLDER, `${name}.md`), "utf8");
