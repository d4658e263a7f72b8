// Each lesson as a SCORM 1.2 package, which learning platforms take as an activity with a grade.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import "../assets/package.js";
import { DIST } from "./browser.mjs";
import { attachments } from "./bundle.mjs";

const LESSONS = join(import.meta.dirname, "..", "..", "crates", "dynamo-lessons", "lessons");

/** @returns {Promise<number>} The size of a package without a lesson of its own, in bytes. */
export async function packageSize() {
  const zip = await dynamoPackage.scorm("", readFileSync(join(DIST, "playground.html")), "", attachments());
  return zip.size;
}

export async function packLessons() {
  const playground = readFileSync(join(DIST, "playground.html"));
  mkdirSync(join(DIST, "scorm"), { recursive: true });
  for (const file of readdirSync(LESSONS).filter((file) => !["README.md", "glossary.md"].includes(file))) {
    const name = file.replace(/\.md$/, "");
    const title = readFileSync(join(LESSONS, file), "utf8").match(/^# (.+)$/m)[1].trim();
    const zip = await dynamoPackage.scorm(title, playground, name, attachments());
    writeFileSync(join(DIST, "scorm", `${name}.zip`), Buffer.from(await zip.arrayBuffer()));
  }
}
