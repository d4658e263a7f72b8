// A run is a thing: branched, sent, saved, opened again.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { journey } from "../helpers/journey.mjs";
import { crash } from "../helpers/nodes.mjs";
import { branches, card, example, fits, moment, notice, onRing, rested, seek, text, tool } from "../helpers/page.mjs";
import { opened, openTab } from "../helpers/support.mjs";

const hash = (page) => page.evaluate(() => dynamo.traceHash());
const trace = (page) => page.evaluate(() => JSON.stringify(dynamo.trace()));
const button = (page, name) => page.getByRole("button", { name, exact: true });
const tracks = (page) => page.getByRole("group", { name: "Branches" });

// In the past of the run that the page opens with, a second node dies.
const crashInThePast = (page) => page.evaluate(() => {
  dynamo.seek(500_000);
  dynamo.act("crash n2");
});

// Visits an address in a profile that has never seen the page.
async function fresh({ browser, origin }, url, look) {
  const tab = await openTab(browser, origin);
  try {
    await opened(tab.page, url);
    await look(tab.page);
    assert.deepEqual(tab.problems, []);
  } finally {
    await tab.context.close();
  }
}

journey("an act in the past makes a branch, and the way back leads to the run that was", async ({ page }) => {
  const [before, original] = [await text(page), await hash(page)];
  await seek(page, 500_000);
  await crash(page, "n2");
  await rested(page);
  await tool(page, "Branches");
  await tracks(page).getByRole("button", { name: "crash n2", pressed: true }).waitFor();
  assert.match(await text(page), /at 500ms crash n2\nat 1s restart n3/, "later acts stay");
  const branch = await hash(page);
  assert.notEqual(branch, original);

  const { micros } = await moment(page);
  await tracks(page).getByRole("button", { name: "Original run" }).click();
  assert.equal(await text(page), before);
  assert.equal(await hash(page), original);
  assert.equal((await moment(page)).micros, micros, "time stays");
  await page.keyboard.press("]");
  assert.equal(await hash(page), branch);
  await page.keyboard.press("[");
  assert.equal(await hash(page), original);

  await page.keyboard.press("Control+z");
  await tracks(page).waitFor({ state: "detached" });
  assert.equal(await text(page), before);
  assert.deepEqual(await moment(page), { micros: 500_000, after: 0 }, "just before the act");
});

journey("a branch is dragged along to another time, and across to another run", async ({ page }) => {
  const original = await text(page);
  await crashInThePast(page);
  const branch = await text(page);
  await tool(page, "Branches");
  const names = tracks(page).getByRole("button");
  const lines = await tracks(page).locator("svg").boundingBox();
  // A place on the track of a run, and a share of the time that it spans.
  const at = async (name, share) => {
    const { y, height } = await names.filter({ hasText: name }).boundingBox();
    return [lines.x + lines.width * share, y + height / 2];
  };
  const stands = (micros) =>
    page.waitForFunction((micros) => Math.abs(dynamo.moment().micros - micros) < 200_000, micros);
  await page.mouse.move(...await at("crash n2", 0.25));
  await page.mouse.down();
  await page.mouse.move(...await at("crash n2", 0.5), { steps: 4 });
  await stands(4_000_000);
  assert.equal(await text(page), branch);
  await page.mouse.move(...await at("Original run", 0.75), { steps: 4 });
  await stands(6_000_000);
  await page.mouse.up();
  assert.equal(await text(page), original);
  // A press that is no drag leads across at the same time.
  await page.mouse.click(...await at("crash n2", 0.1));
  assert.equal(await text(page), branch);
  await stands(6_000_000);
});

journey("a branch is renamed and dropped, shown or not, and Undo brings it back", async ({ page }) => {
  await crashInThePast(page);
  await tool(page, "Branches");
  const name = page.getByRole("textbox", { name: /^Branch name/ });
  await name.fill("Original run");
  await button(page, "Rename").click();
  await notice(page).getByText(/a unique branch name/).waitFor();
  await name.fill("two are dead");
  await button(page, "Rename").click();
  assert.deepEqual(await branches(page), ["two are dead"]);
  await name.fill(" ");
  await button(page, "Rename").click();
  await notice(page).getByText(/name of 1 to 60 characters/).waitFor();
  await button(page, "Delete branch").click();
  assert.deepEqual(await branches(page), []);
  await button(page, "Undo").click();
  assert.deepEqual(await branches(page), ["two are dead"]);

  await tracks(page).getByRole("button", { name: "Original run" }).click();
  await page.getByText("Rename or delete").click();
  await name.fill("n2 as well");
  await button(page, "Rename").click();
  assert.deepEqual(await branches(page), ["n2 as well"]);
  await button(page, "Delete branch").click();
  assert.deepEqual(await branches(page), []);
});

journey("what no longer applies in a branch is shown with its reason", async ({ page }) => {
  await page.evaluate(() => {
    dynamo.seek(500_000);
    dynamo.act("restart n3");
  });
  await notice(page).getByText("1 later action in this branch no longer applies: “restart n3”: n3 is up.").waitFor();
  await tool(page, "Branches");
  await page.getByText("“restart n3” does not apply: n3 is up.").waitFor();
  await seek(page, 1_200_000);
  await tool(page, "Log");
  await page.getByText("rejected: n3 is up").waitFor();
});

journey("a download has its media type, and its URL outlasts the click", async ({ page }) => {
  await page.evaluate(() => {
    const create = URL.createObjectURL;
    window.calls = [];
    URL.createObjectURL = (blob) => window.calls.push(blob.type) && create(blob);
    URL.revokeObjectURL = () => window.calls.push("revoked");
  });
  await Promise.all([page.waitForEvent("download"), tool(page, "Save as a file")]);
  await page.getByText(/^Saved as /).first().waitFor();
  assert.deepEqual(await page.evaluate(() => window.calls), ["text/plain;charset=utf-8"]);
});

// Chromium without windows asks nobody whether a page may copy.
const MAY_COPY = { permissions: ["clipboard-write"] };

journey("a shared link opens the same run at the same place for somebody else", MAY_COPY, async (visit) => {
  const { page } = visit;
  await crashInThePast(page);
  await page.evaluate(() => {
    dynamo.seek(600_000);
    dynamo.act('c2 put cart "tea"');
  });
  await seek(page, 650_000);
  await page.getByRole("region", { name: "Cluster" }).getByRole("button", { name: /^n4/ }).first().click();
  await page.getByRole("heading", { name: "Node n4" }).waitFor();
  await button(page, "Share").click();
  const link = await page.getByLabel("Link to this run").inputValue();
  await button(page.getByRole("dialog"), "Copy").first().click();
  await page.getByText("Copied.").waitFor();
  const [script, whole, seen, place] = [await text(page), await hash(page), await trace(page), await moment(page)];
  await fresh(visit, link, async (other) => {
    assert.equal(await hash(other), whole);
    assert.equal(await trace(other), seen);
    assert.deepEqual(await moment(other), place);
    assert.equal(await text(other), script.replace(/^(#.*)\n(#.*\n)+/m, "$1 (modified)\n"), "with a title of its own");
    await other.locator(".stage .key-name:not(.other)").getByText("cart").waitFor();
    await other.getByRole("heading", { name: "Node n4" }).waitFor();
    assert.equal(await notice(other).count(), 0);
    assert.ok(await button(other, "Undo").isDisabled(), "there is nothing to undo");
  });
});

journey("through whose eyes one looks is in the link", { hash: "" }, async (visit) => {
  const { page, url } = visit;
  await page.evaluate(() => { location.hash = "open=the-write-that-survives&t=300ms"; });
  await onRing(page, "n1").click();
  await card(page).getByRole("button", { name: /^See as/ }).click();
  await fresh(visit, `${url}#${await page.evaluate(() => dynamo.link())}`, async (other) => {
    await other.locator(".eyes-said").filter({ hasText: /^n1\b.*Show the actual state$/ }).waitFor();
  });
});

journey("a link that is put into the address of an open page opens, and Undo leads back", async ({ page }) => {
  const before = await text(page);
  await page.evaluate(() => { location.hash = "open=two-carts-merged-by-hand&t=400ms"; });
  await page.getByRole("heading", { name: "Two carts, merged by hand" }).waitFor();
  assert.equal((await moment(page)).micros, 400_000);
  await button(page, "Undo").click();
  await page.getByRole("heading", { name: "The write that survives" }).waitFor();
  assert.equal(await text(page), before);
});

journey("a broken link says what is wrong with it, and a healthy cluster stands there", { hash: "" }, async (visit) => {
  const { page, url } = visit;
  const link = await page.evaluate(() => dynamo.link());
  const packed = link.split("&")[0];
  for (const [hash, said] of [
    [packed.slice(0, packed.length / 2), /truncated or corrupted; copy it again/],
    [link.replace("run=1.", "run=9."), /version "9", but this playground reads version 1/],
    [link.replace(/&t=[^&]*/, "&t=soon"), /part “t” could not be used, and was ignored/],
    [`run=1.${"A".repeat(9000)}`, /9006 characters and the limit is 8000/],
    ["open=the-write-that-flies", /There is no example “the-write-that-flies”. Available examples: .*the-write-that-survives, /],
  ]) {
    await fresh(visit, `${url}#${hash}`, async (other) => {
      assert.match(await notice(other).getByRole("alert").textContent(), said);
      await other.getByRole("group", { name: "The ring: 5 of 5 nodes are up" }).waitFor();
    });
  }
});

journey("a run that an older version played differently says since when, and stands in no way", { hash: "" }, async (visit) => {
  const link = await visit.page.evaluate(() => dynamo.link());
  const older = link.replace(/&by=.*\.(\d+)\.(\w{28})\w{4}$/, (_, events, marks) => `&by=0.1.9.${events}.${marks}0000`);
  assert.notEqual(older, link);
  await fresh(visit, `${visit.url}#${older}`, async (page) => {
    const said = await notice(page).getByRole("paragraph").textContent();
    assert.match(said, /^This run was recorded with version 0\.1\.9\. In this version it diverges after \d+\.\d\d s\.$/);
    await notice(page).waitFor({ state: "detached" });
  });
});

journey("a run that is too long for a link is offered as a file", async ({ page }) => {
  await page.evaluate(() => {
    const word = (n) => Array.from({ length: 40 }, (_, i) => Math.abs(Math.sin(n * 41 + i) * 1e9 | 0).toString(36)).join("");
    const lines = Array.from({ length: 60 }, (_, n) => `at ${n}ms c1.${n + 1} put k "${word(n)}"`);
    dynamo.open(`dynamo 1\n# Long\nsetup nodes=3\n${lines.join("\n")}\n`);
  });
  await button(page, "Share").click();
  const dialog = page.getByRole("dialog", { name: "Share" });
  const said = await dialog.getByRole("alert").first().textContent();
  assert.match(said, /Cannot create a link: this run needs \d+ characters and the limit for a link is 8000; save it as a file instead/);
  const download = page.waitForEvent("download");
  await dialog.getByRole("button", { name: "Save as a file" }).click();
  assert.equal((await download).suggestedFilename(), "long.txt");
});

// Drops a file onto the middle of the page.
async function drop(page, name, content) {
  const held = await page.evaluateHandle(([name, content]) => {
    const held = new DataTransfer();
    held.items.add(new File([Array.isArray(content) ? Uint8Array.from(content) : content], name));
    return held;
  }, [name, content]);
  await page.dispatchEvent("main", "dragover", { dataTransfer: held });
  await page.getByText("Drop the file to open its run").waitFor();
  await page.dispatchEvent("main", "drop", { dataTransfer: held });
}

journey("a file goes out with its branches and comes in again, by choice and by dropping", async (visit) => {
  const { page } = visit;
  await crashInThePast(page);
  await page.evaluate(() => {
    dynamo.seek(300_000);
    dynamo.act("crash n5");
  });
  const download = page.waitForEvent("download");
  await tool(page, "Save as a file");
  const file = await download;
  assert.equal(file.suggestedFilename(), "the-write-that-survives.txt");
  const path = await file.path();
  const left = [await hash(page), await text(page), await moment(page)];
  assert.deepEqual(await branches(page), ["crash n2", "crash n5"]);

  const isSame = async (other) => {
    await other.waitForFunction(() => dynamo.branches().length === 2);
    assert.deepEqual([await hash(other), await text(other), await moment(other)], left);
    assert.deepEqual(await branches(other), ["crash n2", "crash n5"]);
  };
  await fresh(visit, visit.url, async (other) => {
    const chooser = other.waitForEvent("filechooser");
    await tool(other, "Open a file");
    await (await chooser).setFiles(path);
    await isSame(other);
  });
  await fresh(visit, visit.url, async (other) => {
    await drop(other, "saved.txt", readFileSync(path, "utf8"));
    await isSame(other);
  });
});

journey("a file that is no run says what is wrong and where, and nothing is lost", async ({ page }) => {
  const before = await text(page);
  const value = page.getByRole("textbox", { name: "Value" });
  await value.fill("half typed");
  for (const [content, said] of [
    ["a".repeat(10_000_000), /wrong\.txt cannot be opened: it has 10000000 bytes and the limit is 1000000/],
    ["dynamo 1\nsetup nodes=5\nat 1s explode\n", /line 3, column 7: expected a command, .*, found explode/],
    ["", /line 1, column 1: expected a command, found empty input/],
    ["\u0000\ufffd\u0001", /line 1, column 1/],
    [[...Buffer.from("dynamo 1\n# Käse\n", "latin1")], /line 2, column 4: expected UTF-8 text \(save the file with this encoding\)/],
    [[...Buffer.from("dynamo 1\n", "utf16le")], /UTF-16 without a byte order mark/],
  ]) {
    await drop(page, "wrong.txt", content);
    await notice(page).getByText(said).waitFor();
    assert.equal(await text(page), before);
  }
  assert.equal(await value.inputValue(), "half typed");
});

journey("a file opens in UTF-16 with a byte order mark, and with a U+FFFD of its own", async ({ page }) => {
  for (const [value, mark, encoding] of [["Käse", "\ufeff", "utf16le"], ["K\ufffdse", "", "utf8"]]) {
    await drop(page, "run.txt", [...Buffer.from(`${mark}dynamo 1\n# ${value}\nsetup nodes=5\n`, encoding)]);
    await page.waitForFunction((value) => dynamo.text().includes(value), value);
  }
});

journey("every run to watch is on a card, breaks no promise, and leads to the next", { hash: "#page=examples" }, async ({ page }) => {
  const cards = page.locator(".topic-examples").getByRole("link");
  await cards.first().waitFor();
  const titles = await cards.locator("b").allTextContents();
  assert.ok(titles.length >= 12);
  for (const [index, title] of titles.entries()) {
    await tool(page, "Lessons");
    await cards.nth(index).click();
    await page.getByRole("heading", { name: title }).waitFor();
    await seek(page, 60_000_000);
    const next = page.getByRole("button", { name: /^Next: / });
    assert.deepEqual(await next.allTextContents(), titles.slice(index + 1, index + 2).map((title) => `Next: ${title}`));
    await tool(page, "Checks");
    const checks = page.getByRole("region", { name: "Checks" }).getByRole("listitem", { includeHidden: true });
    assert.ok(await checks.count() > 5);
    assert.equal(await page.locator(".finding[data-status=violated]").count(), 0, title);
  }
});

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
journey("on a phone: a run to watch, a branch and a link, all by touch", PHONE, async ({ page }) => {
  const open = (name) => tool(page, name, (control) => control.tap());
  await example(page, "Two carts, merged by hand", (control) => control.tap());
  const original = await hash(page);
  await crash(page, "n2", (control) => control.tap());
  await rested(page);
  const branch = await hash(page);
  assert.notEqual(branch, original);
  await open("Branches");
  await tracks(page).getByRole("button", { name: "Original run" }).tap();
  assert.equal(await hash(page), original);
  await tracks(page).getByRole("button", { name: "crash n2" }).tap();
  assert.equal(await hash(page), branch);
  await open("Share");
  assert.match(await page.getByLabel("Link to this run").inputValue(), /#run=1\./);
  await fits(page);
});
