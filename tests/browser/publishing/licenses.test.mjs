// Every published copy of the page carries its licence notices, and can make a complete package.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { journey } from "../helpers/journey.mjs";
import { button, tool } from "../helpers/page.mjs";
import { DIST, opened } from "../helpers/support.mjs";

const read = (name) => readFileSync(new URL(`../../../${name}`, import.meta.url), "utf8");
const NOTICES = read("web/licenses/licenses.txt");
const ADAPTER = read("web/assets/scorm.js");
const inZip = (path, name = "licenses.txt") => Buffer.from(unzipSync(readFileSync(path))[name]).toString();

function assertComplete(zip) {
  assert.equal(inZip(zip), NOTICES);
  assert.equal(inZip(zip, "scorm.js"), ADAPTER);
  assert.equal(inZip(zip, "playground.html").split(/<meta name="scorm.js" content="\/\//).length, 2, "It has the adapter once.");
}

async function download(page, control) {
  const [file] = await Promise.all([page.waitForEvent("download"), control.click()]);
  const path = `${await file.path()}-${file.suggestedFilename()}`;
  await file.saveAs(path);
  return path;
}

async function underHelp(page) {
  await page.keyboard.press("?");
  const text = readFileSync(await download(page, page.getByRole("link", { name: "Licences" })), "utf8");
  await page.keyboard.press("Escape");
  return text;
}

journey("the site, the single files and the SCORM packages have the licences", { hash: "#lesson=gossip" }, async ({ page, browser }) => {
  for (const text of [read("LICENSE-MIT"), read("LICENSE-APACHE"), "\nyew v"]) assert.ok(NOTICES.includes(text));
  assert.equal(await underHelp(page), NOTICES);
  assertComplete(join(DIST, "scorm", "gossip.zip"));
  await tool(page, "Share");
  assertComplete(await download(page, button(page, "SCORM package")));

  const files = [await download(page, button(page, "HTML file")), join(DIST, "playground.html")];
  const context = await browser.newContext({ offline: true });
  for (const file of files) {
    const offline = await context.newPage();
    await opened(offline, `file://${file}#lesson=gossip`);
    assert.equal(await underHelp(offline), NOTICES);
    await tool(offline, "Share");
    const zip = await download(offline, button(offline, "SCORM package"));
    assertComplete(zip);
    assert.equal(inZip(zip, "playground.html").split(/globalThis\.packedProgram = \{ script: document\.currentScript, data: "H4sI/).length, 2, "It has the packed module once.");
  }
  await context.close();
});
