// A figure of the article in somebody else's page.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { hosted } from "../helpers/hosted.mjs";
import { inside } from "../helpers/hosts.mjs";
import { hostJourney, journey } from "../helpers/journey.mjs";
import { button, text } from "../helpers/page.mjs";

const DOCS = readFileSync(new URL("../../../docs/embedding.md", import.meta.url), "utf8");
const SNIPPET = DOCS.match(/## A figure with buttons.*?```html\n(.*?)```/s)[1];
const OWN = "<main><figure><figcaption><button type=reset>Own</button><select></select></figcaption><output>1</output></figure></main>";

// Runs in the page: the host's own elements whose looks depend on the figure's style sheet.
function restyled() {
  const own = [...document.querySelectorAll("html, body, main, main *")];
  const looks = (element) => JSON.stringify([...element.computedStyleMap()].map(String));
  const before = own.map(looks);
  document.querySelector("link").sheet.disabled = true;
  return own.filter((element, index) => looks(element) !== before[index]).map(({ tagName }) => tagName);
}

hostJourney("the manual's whole figure works on another site, and styles nothing else", async (visit) => {
  await hosted(visit, { html: SNIPPET.replaceAll("https://HOST/", visit.url) + OWN }, async (page) => {
    const drawing = page.frameLocator("iframe").locator(".quorums");
    await expect(button(page, "crash n3")).toHaveCSS("background-color", "rgb(24, 32, 48)");
    await page.getByLabel("W =").selectOption("3");
    for (const name of ["crash n3", "write"]) await button(page, name).click();
    await expect(drawing).toContainText("The put timed out: 2 of W = 3");
    await button(page, "Reset").click();
    await expect(drawing).toContainText("W = 2 confirmed the put");
    await expect(page.getByLabel("W =")).toHaveValue("2");
    assert.deepEqual(await page.evaluate(restyled), []);
  });
});

hostJourney("the figure fits a laptop's window in a theme with large text and narrow figures", async (visit) => {
  // The rules of Material for MkDocs.
  const theme = "<style>html { font-size: 125% } .text figure { width: 480px } .text figcaption { margin: 1em auto; max-width: 24rem }</style>";
  await hosted(visit, { html: `${theme}<div class="text">${SNIPPET.replaceAll("https://HOST/", visit.url)}</div>` }, async (page) => {
    await expect(button(page, "Reset")).toHaveCSS("display", "block");
    const { height } = await page.locator("figure").boundingBox();
    assert.ok(height <= 560, `${height} px`);
  });
});

hostJourney("a choice applies although the script has no such field, unless its name is no setting", async (visit) => {
  const html = SNIPPET.replaceAll("https://HOST/", visit.url).replace(" w=2", "").replace("<small>", "<select name=size><option>1</select><small>");
  await hosted(visit, { html }, async (page) => {
    await page.getByLabel("W =").selectOption("3");
    await expect(page.frameLocator("iframe").locator(".quorums")).toContainText("W = 3 confirmed the put");
  });
});

hostJourney("the manual's choice of a fault restarts the figure with that fault", async (visit) => {
  const [choice] = DOCS.match(/<select><option>healthy.*?<\/select>/);
  const html = SNIPPET.replaceAll("https://HOST/", visit.url).replace("<small>", `${choice}<small>`);
  await hosted(visit, { html }, async (page) => {
    const crashed = page.frameLocator("iframe").getByRole("button", { name: /^n3\b.*\bdown\b/ });
    await page.locator("select:not([name])").selectOption("n3 is down");
    await expect(crashed).not.toHaveCount(0);
    await page.locator("select:not([name])").selectOption("healthy");
    await expect(crashed).toHaveCount(0);
  });
});

journey("after a failed download, a figure says so, and a retry plays what was pressed", { hash: "chapter.html", blank: true }, async ({ page, url, problems }) => {
  await page.route("**/*.wasm", (route) => route.abort());
  await page.goto(url);
  const figure = page.locator("#outage");
  const status = figure.getByRole("status");
  await expect(status).toContainText("could not be loaded");
  await button(figure, "Crash all three").click();
  await expect(status).toContainText("could not be loaded");
  await page.unroute("**/*.wasm");
  await button(status, "Try again").click();
  await expect(button(figure, "Crash all three")).toHaveAttribute("data-state", "done");
  await expect(figure.locator("output")).toBeEmpty();
  assert.match(await text(await inside(figure.locator("iframe"))), /crash n3/);
  assert.deepEqual(problems.splice(0).filter((problem) => !/ERR_FAILED|Failed to fetch/.test(problem)), []);
});

hostJourney("`power` adds no other command, and a lesson has neither it, the quorums nor a link", async (visit) => {
  const script = "setup textbook\ndelay write c1.1 n1 n3 by 3600s\nput basket milk via n1";
  const html = `<script src="${visit.url}embed.js"></script>
    <dynamo-playground power controls="none" t="end" script="${script}"></dynamo-playground>
    <dynamo-playground power quorums lesson="n-r-and-w"></dynamo-playground>`;
  await hosted(visit, { html }, async (page) => {
    const run = await inside(page.locator("[script] iframe"));
    await expect(button(run, /^Crash/)).toHaveCount(5);
    await expect(button(run, /^Held/)).toBeVisible();
    await expect(button(run, /Release|Get through|heal/i)).toHaveCount(0);
    assert.match(await page.locator("[lesson]").evaluate((element) => element.link().catch(String)), /takes no commands/);
    const lesson = await inside(page.locator("[lesson] iframe"));
    await expect(lesson.locator(".stage-field")).toBeVisible();
    await expect(lesson.locator(".power, .quorums")).toHaveCount(0);
  });
});
