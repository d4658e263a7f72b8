// A teacher edits a lesson on the page and publishes it.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { unzipSync } from "fflate";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, button, card, clean, more, notice, readAndGoOn, step, tool, useSecondFallback } from "../helpers/page.mjs";
import { hosted } from "../helpers/hosted.mjs";
import { platform, recorded } from "../helpers/scorm.mjs";
import { BASE, opened } from "../helpers/support.mjs";
import { FREE, perform } from "../helpers/views.mjs";

const sample = (name) => readFileSync(new URL(`../../../crates/dynamo-lessons/tests/cases/${name}.md`, import.meta.url), "utf8");
const LOCAL = "work only on this computer";
const editor = (page) => page.getByLabel("Lesson in Markdown");
const lesson = (page) => page.locator(".lesson");

async function apply(page, text) {
  await tool(page, "Edit lesson");
  await editor(page).fill(text);
  await button(page, "Apply").click();
}

async function download(page, control) {
  const [file] = await Promise.all([page.waitForEvent("download"), control.click()]);
  const path = `${await file.path()}-${file.suggestedFilename()}`;
  await file.saveAs(path);
  return path;
}

// The text, the quiz and the hidden answer of fragen.md.
async function isWhole(page) {
  await lesson(page).getByText("Ein Knoten fällt aus.").waitFor();
  await step(page);
  await lesson(page).getByText("Warum?").waitFor();
  assert.ok(await lesson(page).getByText("Weil W=2.").isHidden());
  await lesson(page).getByText("Antwort").click();
  await lesson(page).getByText("Weil W=2.").waitFor();
}

journey("a built-in lesson is edited with a preview that also reports errors", { hash: "#lesson=gossip" }, async ({ page }) => {
  await button(page, "Share").click();
  await button(page, "Edit lesson").click();
  const [source, preview] = [await editor(page).inputValue(), page.getByRole("region", { name: "Preview" })];
  await editor(page).fill(source.replace("until change-received", "until change-herd"));
  await preview.getByText(/^line \d+: change-herd is not an event/).waitFor();
  await editor(page).fill(source.replace("# Gossip", "# Rumours"));
  await preview.getByRole("heading", { name: "Rumours" }).waitFor();
  await clean(page, "the editor", { part: "dialog" });
  await button(page, "Apply").click();
  await page.waitForURL(/#md=/);
  await page.reload();
  await lesson(page).getByText(/^Rumours/).waitFor();
});

journey("the link, the iframe, the HTML file and the SCORM package each contain the whole lesson", FREE, async (visit) => {
  const { page, browser } = visit;
  await apply(page, sample("fragen").replace("Quoren", 'Quoren "></script><b> & $&'));
  // An experiment starts a branch, which must not displace the lesson.
  await page.evaluate(() => dynamo.act("crash n5"));
  await button(page, "Share").click();
  const [link, line] = await Promise.all(["#share-link", "#share-embed"].map((id) => page.locator(id).inputValue()));
  const html = await download(page, button(page, "HTML file"));
  await expect(page.getByText(LOCAL)).toContainText("served by your own computer");
  await page.keyboard.press("Escape");
  const chooser = page.waitForEvent("filechooser");
  await tool(page, "Open a file");
  await (await chooser).setFiles(html);
  await notice(page).getByText(/it is a web page for students\. Double-click it/).waitFor();
  await page.goto("about:blank");
  await opened(page, link);
  await isWhole(page);
  await hosted(visit, { html: line }, (_, frame) => isWhole(frame));

  const offline = await (await browser.newContext({ offline: true })).newPage();
  await opened(offline, `file://${html}`);
  await isWhole(offline);
  await button(offline, "Share").click();
  await offline.getByText(LOCAL).waitFor();
  assert.match(await download(offline, button(offline, "Save a file to send")), /\.html$/);
  const zip = readFileSync(await download(offline, button(offline, "SCORM package")));
  await offline.context().close();
  await hosted(visit, platform(zip), async (host, frame) => {
    await isWhole(frame);
    await readAndGoOn(frame);
    await host.waitForFunction(() => window.API.cmi.core.lesson_status === "completed");
    assert.equal((await recorded(host)).core.score.raw, "100");
  });
});

journey("an unsolved goal is rejected by Apply and by Share, but its file opens", FREE, async ({ page }) => {
  await tool(page, "Edit lesson");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.locator(".file-actions button").first().click()]);
  await chooser.setFiles({ name: "unsolved.md", mimeType: "text/markdown", buffer: Buffer.from(sample("unsolved")) });
  await page.waitForURL(/#md=/);
  await page.reload();
  await lesson(page).getByRole("heading", { name: "Store a hint" }).waitFor();
  await button(page, "Share").click();
  await page.getByRole("alert").getByText(/^Edit the lesson before you publish it: line 17/).first().waitFor();
  assert.ok(await button(page, "SCORM package").isDisabled());
  await button(page, "Edit lesson").click();
  await button(page, "Apply").click();
  await page.getByRole("alert").getByText(/^line 17: the solution does not reach the goal/).waitFor();
  await editor(page).fill(sample("unsolved").replace("from 1s", "from 1s\nsolution at 1s crash n3"));
  await button(page, "Apply").click();
  await step(page);
});

journey("a lesson with named nodes is applied and played", FREE, async ({ page }) => {
  await apply(page, sample("named-nodes"));
  await step(page);
  await lesson(page).locator("code").getByText("B", { exact: true }).click();
  await card(page).getByRole("heading", { name: /\bn2\b/ }).waitFor();
  // This prediction has three right options.
  for (const name of ["A", "C"]) await lesson(page).getByRole("checkbox", { name, exact: true }).check();
  await button(page, "Submit").click();
  await lesson(page).getByText("Incorrect: you need all right options and no others.").waitFor();
  await readAndGoOn(page);
  await step(page);
  await page.getByRole("heading", { name: "Review questions" }).waitFor();
});

journey("a lesson that is too long for a link is offered as a file, and a damaged link says so", FREE, async ({ page, url }) => {
  const padding = randomBytes(9_000).toString("base64");
  await apply(page, `${sample("fragen")}\n<!-- ${padding} -->`);
  await button(page, "Share").click();
  await page.getByText(/too long for a link.*HTML file/).first().waitFor();
  assert.ok(readFileSync(await download(page, button(page, "HTML file")), "utf8").includes(padding));
  await page.reload();
  await isWhole(page);
  await page.goto(url.replace("#free", "#md=1.abc"));
  await notice(page).getByRole("alert").waitFor();
});

journey("ordinary Markdown is rendered, and no image is fetched", FREE, async ({ page }) => {
  const pixel = "data:image/gif;base64,R0lGODlhAQABAAAAACH5BAEKAAEALAAAAAABAAEAAAICTAEAOw==";
  for (const [text, selector] of [
    [sample("front-matter"), ".lesson-place:has-text('Übung 3: Quoren')"],
    [sample("table"), "table:has(th:has-text('W')) td:has-text('3')"],
    [sample("quote"), "blockquote:has-text('always writeable')"],
    [sample("numbered"), "ol > li:has-text('Zweitens')"],
    [sample("image"), "em:has-text('Image not shown')"],
    [sample("image").replace("ring.png", pixel), "img[alt='Abbildung 2']"],
  ]) {
    await apply(page, text);
    await lesson(page).locator(selector).waitFor();
    assert.doesNotMatch(await lesson(page).textContent(), /Lösung|Verteilte/);
  }
});

journey("the page for teachers offers packages in a release folder, which has no package files", FREE, async ({ page, origin }) => {
  const { version } = JSON.parse(readFileSync(new URL("../../../package.json", import.meta.url), "utf8"));
  await opened(page, `${origin}${BASE}${version}/?print`);
  const packages = page.getByRole("button", { name: "Package" });
  assert.equal(await packages.count(), await page.evaluate(() => dynamo.names().lesson.length));
  const files = unzipSync(readFileSync(await download(page, packages.nth(1))));
  assert.match(Buffer.from(files["imsmanifest.xml"]).toString(), /<title>Hinted handoff</);
});

journey("Put works by click and by Enter inside the sandboxed line that Share produces", FREE, async (visit) => {
  const line = async (fragment) => {
    await visit.page.goto("about:blank");
    await opened(visit.page, visit.origin + BASE + fragment);
    await button(visit.page, "Share").click();
    return { html: await visit.page.locator("#share-embed").inputValue() };
  };
  await hosted(visit, await line("#free"), async (_, frame) => {
    await frame.locator("#put-value").press("Enter");
    await more(frame);
    await answer(frame).getByText(/Acknowledged by n[123] and n[123], later by n[123]\./).waitFor();
    await button(frame, "Create a conflict").click();
    await perform(frame, "Put both");
    await button(frame, "Merge siblings").click();
    await button(frame, /^Union/).click();
    await button(frame, "Put merged value").click();
    await answer(frame).getByText(/^Put succeeded/).waitFor();
  });
  await hosted(visit, await line("#lesson=the-hint-that-comes-home&step=5"), async (_, frame) => {
    await useSecondFallback(frame);
  });
});
