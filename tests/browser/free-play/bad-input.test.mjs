// Nothing that a person types breaks the page or is lost.
import assert from "node:assert/strict";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { answer, ask, seek, text, tool } from "../helpers/page.mjs";
import { begun } from "../helpers/support.mjs";

const field = (page, name) => page.getByRole("textbox", { name, exact: true });

journey("a wrong field says what is wrong and what to do, and keeps what was typed", async ({ page }) => {
  const before = await text(page);
  await page.getByText("More options").click();
  await page.getByLabel("W for put").fill("4");
  await ask(page, "Put", { key: "", value: "é".repeat(2049) });
  const alerts = page.getByRole("alert");
  await alerts.first().waitFor();
  assert.deepEqual(await alerts.allTextContents(), [
    "Enter a key, such as cart.",
    "The value has 4098 bytes, at most 4096 are accepted.",
    "W must be a whole number from 1 to N = 3.",
  ]);
  assert.equal((await field(page, "Value").inputValue()).length, 2049);
  assert.equal(await text(page), before);
});

journey("markup and every script of the world are shown as typed", async ({ page }) => {
  await seek(page, 5_000_000);
  const value = '<img src=x onerror="window.hit=1"> 🛒 שלום\u202e"\\';
  await ask(page, "Put", { key: "<b>cart</b>", value });
  await answer(page).getByText(/^Put succeeded/).waitFor();
  await ask(page, "Get");
  await answer(page).getByText(/^Get succeeded/).waitFor();
  assert.equal(await answer(page).locator(".value").textContent(), value);
  assert.equal(await page.locator("img, b:text-is('cart')").count(), 0);
  assert.equal(await page.evaluate(() => window.hit), undefined);
  const script = await text(page);
  assert.equal(await page.evaluate((script) => { dynamo.open(script); return dynamo.text(); }, script), script);
});

journey("a new cluster that cannot be says so at its field", async ({ page }) => {
  await tool(page, "Settings");
  for (const [nodes, said] of [
    ["2", "Expected a number from 1 to the number of nodes, 2."],
    ["65", "Expected a number from 1 to 64."],
  ]) {
    await field(page, "Nodes").fill(nodes);
    await page.getByRole("button", { name: "Start new run" }).click();
    await page.getByRole("alert").getByText(said).waitFor();
  }
  assert.match(await text(page), /nodes=5/);
});

journey("a wrong setting stays typed and says what was expected", async ({ page }) => {
  await tool(page, "Settings");
  for (const [name, typed, said] of [
    ["R", "0", "R must be a whole number from 1 to N = 3."],
    ["Latency", "fast", "Expected constant-5ms, uniform-1ms-9ms"],
    ["Loss rate", "2", "Expected a rate from 0 to 0.9, such as 0.05."],
  ]) {
    await field(page, name).fill(typed);
    await page.getByRole("button", { name: "Apply", exact: true }).click();
    await page.getByRole("alert").getByText(said).waitFor();
    assert.equal(await field(page, name).inputValue(), typed);
  }
  assert.doesNotMatch(await text(page), /set /);
});

journey("a wrong run text shows line and column, selects the place and stays typed", async ({ page }) => {
  await tool(page, "Script");
  const area = field(page, "Script of this run");
  const wrong = "dynamo 1\nsetup nodes=5\nat 1s c1 put cart \"x\" vai n1\n";
  await area.fill(wrong);
  await page.getByRole("button", { name: "Apply" }).click();
  await page.getByRole("alert").getByText(/^Line 3, column 23:/).waitFor();
  await page.getByRole("alert").getByText("vai is not recognized, did you mean via? Example: c1 put basket").waitFor();
  const selected = await area.evaluate((area) => area.value.slice(area.selectionStart, area.selectionEnd));
  assert.equal(selected, "vai");
  for (const [script, code] of [
    ["until 2s\nat 1s crash n1", ["expect", "until", "expect", "at 2s crash n1 n2"]],
    ["1. put basket milk", ["1.", "put basket milk"]],
    ["at 1s `crash n1`", ["crash n1 n2"]],
  ]) {
    await area.fill(script);
    await page.getByRole("button", { name: "Apply" }).click();
    await expect(page.getByRole("alert").locator("code")).toHaveText(code);
  }
  await expect(page.getByRole("alert")).toContainText("found `.");
  await area.fill(wrong);
  await page.keyboard.press("Escape");
  await tool(page, "Script");
  assert.equal(await area.inputValue(), wrong);
  await area.fill(wrong.replace("vai", "via"));
  await page.getByRole("button", { name: "Apply" }).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  assert.match(await text(page), /at 1s c1\.1 put cart "x" via n1\n/);
  await tool(page, "Script");
  await area.fill("put cart=milk w=3");
  await page.getByRole("button", { name: "Apply" }).click();
  await page.getByRole("dialog").getByText('the key is "cart=milk"').waitFor();
  await area.fill(await area.getAttribute("placeholder"));
  await page.getByRole("button", { name: "Apply" }).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  assert.match(await text(page), /seed=2424 [^]*at 6s restart n3\nat 9s c1\.2 get basket\n/);
});

journey("window.dynamo refuses what it does not understand, in words", async ({ page }) => {
  const said = await page.evaluate(() => {
    const attempt = (act) => { try { act(); return "no error"; } catch (error) { return error.message; } };
    return [
      attempt(() => dynamo.open("dynamo 2")),
      attempt(() => dynamo.act("crash n9")),
      attempt(() => dynamo.act("explode n1")),
      attempt(() => dynamo.seek(-1)),
      attempt(() => dynamo.seek(0.5)),
      attempt(() => dynamo.act("heal\nheal")),
    ];
  });
  assert.match(said[0], /^line 1, column 8: expected 1, the script format version/);
  assert.match(said[1], /“crash n9” was rejected: there is no n9/);
  assert.match(said[2], /^line 1, column 1: expected a command, .*, found explode/);
  assert.match(said[3], /^micros: expected a whole number/);
  assert.match(said[4], /^micros: expected a whole number/);
  assert.equal(said[5], "expected one action on one line");
});

journey("blocked storage changes nothing", async ({ page, url }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, "localStorage", { get() { throw new DOMException("no", "SecurityError"); } });
  });
  await page.goto(url);
  await begun(page);
  await page.getByRole("button", { name: "Tools" }).click();
  await page.getByLabel("Theme").selectOption("dark");
  assert.equal(await page.locator("html").getAttribute("data-theme"), "dark");
});

journey("after a trap a plain card hands over the text of the run", async ({ page, problems }) => {
  const script = await text(page);
  await page.evaluate(() => { try { dynamo.trap(); } catch { /* it has to */ } });
  const card = page.getByRole("alertdialog", { name: "The playground has stopped" });
  assert.equal(await card.getByLabel("Script of this run").inputValue(), script);
  await card.getByRole("link", { name: "Reload" }).click();
  await begun(page);
  assert.equal(await page.getByRole("alertdialog").count(), 0);
  assert.ok(problems.every((problem) => /trapped on purpose|unreachable/.test(problem)), problems.join());
  problems.length = 0;
});
