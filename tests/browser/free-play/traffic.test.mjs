// Live traffic, the health chart, and the same run with another setting.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button, card, clean, fits, moment, seek, settled, text } from "../helpers/page.mjs";

const OUTAGE = `dynamo 1
# An outage
setup nodes=5 seed=7
at 0s workload clients=3 rate=50 reads=0.5 keys=20 length=30s
at 5s crash n2
at 10s cut n1 n3 from n4 n5
at 15s heal
at 20s restart n2
until 60s
`;
const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

const totals = (page) => page.getByRole("region", { name: "Totals" });
const chart = (page) => page.getByRole("region", { name: "Health" }).getByRole("img");
const strip = (page) => page.getByRole("group", { name: "Clients and nodes" });
const period = (page) => totals(page).getByRole("combobox", { name: "Period" });
const cells = (page, name) => totals(page).getByRole("row", { name: new RegExp(`^${name}`) }).getByRole("cell").allTextContents();
const cards = async (page) => (await page.locator(".stage .detail").allTextContents()).join(" | ");

async function open(page, script) {
  await page.evaluate((script) => dynamo.open(script), script);
  await settled(page);
}

async function passes(page, seconds) {
  const { micros } = await moment(page);
  await page.waitForFunction((until) => dynamo.moment().micros > until, micros + seconds * 1e6);
}

// Clicks the chart above a time on the slider: its first lane, unless a distance from its top is given.
async function select(page, micros, y = 55) {
  const slider = page.locator(".timebar .range");
  const [axis, area, end] = [await slider.boundingBox(), await chart(page).boundingBox(), await slider.getAttribute("max")];
  await page.mouse.click(axis.x + 10 + (axis.width - 20) * micros / end, area.y + y);
}

journey("traffic keeps playing through a crash, in its own mode and in All keys", { frame: 0, hash: "#free" }, async ({ page }) => {
  const traffic = page.getByRole("switch", { name: "Traffic" });
  await traffic.click();
  await expect(page.getByRole("radio", { name: "Traffic" })).toBeChecked();
  await passes(page, 1);
  await button(strip(page), "Crash n2").click();
  await chart(page).getByText("n2 down").last().waitFor();
  await strip(page).getByRole("button", { name: /^n2: down/ }).waitFor();
  await strip(page).getByText(/^\d+ hints?$/).first().waitFor();
  await button(page, "Pause").waitFor();
  await page.getByRole("radio", { name: "All keys" }).check();
  await page.locator(".stage").getByText(/^\d+ of \d+ keys/).first().waitFor();
  assert.match(await cards(page), /\d+ keys/);
  await page.locator('[data-id="stop.key.k2"]').dispatchEvent("click");
  await page.locator(".stage").getByText("2nd replica").waitFor();
  await expect(page.locator("#put-key")).toHaveValue("k2");
  await traffic.click();
  assert.match(await text(page), /workload .* length=unlimited\n# \[step mode=keys view=traffic\]\n.* crash n2\n.* workload off\n/);
  assert.equal(await traffic.getAttribute("aria-checked"), "false");
});

journey("a slider applies when it is released, and its field takes a typed value", { hash: "#free&mode=traffic" }, async ({ page }) => {
  const slider = await page.getByRole("slider", { name: "Requests per second" }).boundingBox();
  await page.mouse.move(slider.x + slider.width / 2, slider.y + slider.height / 2);
  await page.mouse.down();
  await page.mouse.move(slider.x + 1, slider.y + slider.height / 2, { steps: 4 });
  await expect(page.locator("#load-rate")).toHaveValue("1");
  assert.doesNotMatch(await text(page), /workload/);
  await page.mouse.up();
  await expect(page.getByRole("switch", { name: "Traffic" })).toBeChecked();
  const reads = page.locator("#load-reads");
  await reads.fill("120");
  await reads.press("Enter");
  await expect(page.getByRole("alert")).toHaveText("Enter a number from 0 to 100%.");
  await expect(reads).toHaveValue("120");
  await reads.fill("12.5");
  await reads.press("Enter");
  await expect(reads).toHaveValue("12.5%");
  assert.deepEqual((await text(page)).match(/rate=\S+ reads=\S+/g), ["rate=1 reads=0.9", "rate=1 reads=0.125"]);
  await reads.fill("120");
  await reads.press("Enter");
  await page.reload();
  await settled(page);
  await expect(reads).toHaveValue("12.5%");
});

journey("a field under More follows the workload again once it is applied", { hash: "#free&mode=traffic" }, async ({ page }) => {
  await page.locator(".workload summary").click();
  const clients = page.locator("#load-clients");
  const usual = await clients.inputValue();
  await clients.fill("7");
  await button(page, "Apply").click();
  assert.match(await text(page), /clients=7/);
  await open(page, OUTAGE.replace("clients=3", "clients=5"));
  await page.getByRole("radio", { name: "Traffic" }).check();
  await seek(page, 1e6);
  await expect(clients).toHaveValue("5");
  assert.notEqual(usual, "5");
});

journey("named data centres are boxes, and the figures say which one fails", { hash: "#free&mode=traffic", viewport: { width: 1280, height: 585 } }, async ({ page, context }) => {
  await button(page, "New cluster").click();
  await page.getByRole("radio", { name: "3", exact: true }).check();
  await page.getByLabel("Name of data centre 2").fill("São Paulo");
  await button(page, "Start with 9 nodes").click();
  await expect(page.getByLabel("Name of data centre 2")).toBeFocused();
  await page.getByLabel("Name of data centre 2").fill("brazil");
  await page.getByLabel("Delay between us-east and brazil").fill("60");
  await button(page, "Start with 9 nodes").click();
  await expect(strip(page).getByText("60 ms", { exact: true })).toBeVisible();
  await button(page, "Partition").click();
  await page.getByRole("switch", { name: "Traffic" }).click();
  await seek(page, 4e6);
  await totals(page).getByRole("combobox", { name: "Same run with…" }).selectOption("strict quorum, R = 5, W = 5");
  await expect(totals(page).getByRole("row", { name: /^brazil/ }).first().getByRole("cell")).toHaveText(["none", /^100% /]);
  await expect(page.locator(".caption")).toContainText("failed, all from brazil");
  await expect(page.locator(".twin-rings, .stage-frame")).toHaveCount(0);
  await clean(page);

  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await button(page, "Copy").click();
  await page.getByText("Copied as an image, for a slide.").waitFor();
  const size = await page.evaluate(async () => {
    const { width, height } = await createImageBitmap(await (await navigator.clipboard.read())[0].getType("image/png"));
    return [width, height];
  });
  assert.deepEqual(size, [1920, 1080]);
});

journey("a frame under traffic restyles only a small part of the page", { hash: "#free" }, async ({ page, context }) => {
  await page.getByRole("switch", { name: "Traffic" }).click();
  await chart(page).waitFor();
  const devtools = await context.newCDPSession(page);
  const counts = [];
  devtools.on("Tracing.dataCollected", ({ value }) => counts.push(...value.flatMap((it) => it.args?.elementCount ?? [])));
  await devtools.send("Tracing.start", { traceConfig: { includedCategories: ["devtools.timeline"] } });
  await passes(page, 1);
  await Promise.all([new Promise((done) => devtools.once("Tracing.tracingComplete", done)), devtools.send("Tracing.end")]);
  const usual = counts.toSorted((a, b) => a - b)[Math.floor(counts.length * 0.75)];
  assert.ok(usual < await page.locator("*").count() / 5, `elements restyled: ${counts}`);
});

journey("the same run with a strict quorum shows what each mode costs", { hash: "#free" }, async ({ page }) => {
  await open(page, OUTAGE);
  await period(page).selectOption("In the whole run");
  await totals(page).getByRole("combobox", { name: "Same run with…" }).selectOption("strict quorum");
  await totals(page).getByRole("columnheader", { name: "strict quorum" }).waitFor();
  assert.match((await cells(page, "Stale reads")).join(), /^[78](\.\d)?\s?% \(\d+ of \d+\),none$/);
  assert.match((await cells(page, "Failed requests")).join(), /,12\s?% \(\d+ of 1,\d+\)$/);
  await button(page, "More about the chart").click();
  await totals(page).getByText("partition from 10 s to 15 s").waitFor();
  await clean(page);
  await totals(page).getByRole("table", { name: "strict quorum" }).getByRole("button", { name: /failed from 12 s: why\?$/ }).click();
  await card(page).getByText(/cut off/).first().waitFor();
  await page.getByText("The ring shows the run with strict quorum").waitFor();
  await page.keyboard.press("Escape");
  await totals(page).waitFor();
  assert.doesNotMatch(await text(page), /strict/);
});

for (const [screen, options] of [["a wide screen", {}], ["a phone", PHONE]]) {
  journey(`on ${screen}, a spike opens one of its requests with Why`, { hash: "#free", ...options }, async ({ page }) => {
    await open(page, OUTAGE);
    await seek(page, 30e6);
    await fits(page);
    await select(page, 13.5e6);
    await card(page).getByText(/c\d+’s get missed .*(:| because) /).waitFor();
    assert.equal(Math.floor((await moment(page)).micros / 1e6), 13);
  });
}

journey("Why? returns to Traffic after a reload too", { hash: "#free&mode=traffic" }, async ({ page }) => {
  await open(page, OUTAGE);
  await seek(page, 14e6);
  await page.getByRole("radio", { name: "Traffic" }).check();
  await totals(page).getByRole("row", { name: /^Stale reads/ }).getByRole("button").click();
  await card(page).waitFor();
  await page.reload();
  await button(page, "Back to Traffic").click();
  await expect(strip(page)).toBeVisible();
});

journey("a fault's band counts its duration, and then the whole run", { hash: "#free" }, async ({ page }) => {
  await open(page, OUTAGE);
  await seek(page, 12e6);
  await chart(page).getByText("since the crash of n2 and the partition").waitFor();
  await select(page, 12e6, 22);
  await expect(period(page)).toHaveValue("fault-2");
  await totals(page).getByText("What clients saw, from 10 s to 15 s").waitFor();
  await select(page, 12e6, 22);
  await chart(page).getByText("in the whole run").waitFor();
});

journey("the chart exports as SVG and as CSV with the same totals", { hash: "#free" }, async ({ page }) => {
  await open(page, OUTAGE);
  await period(page).selectOption("In the whole run");
  await expect(totals(page).locator(".is-headline > th")).toContainText(["Failed requests", "Stale reads", "Lost writes"]);
  assert.equal(await button(page, "Save CSV").count(), 0);
  await button(page, "More about the chart").click();
  const save = async (name) => {
    const [download] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
    return readFileSync(await download.path(), "utf8");
  };
  const rows = (await save("Save CSV")).trim().split("\n").slice(1).map((line) => line.split(","));
  const requests = rows.flatMap((row) => row.slice(2, 5)).reduce((sum, count) => sum + Number(count), 0);
  await totals(page).getByText(new RegExp(`^${requests.toLocaleString("en")} requests in all`)).waitFor();
  const svg = await save("Save SVG");
  const errors = await page.evaluate((svg) => new DOMParser().parseFromString(svg, "image/svg+xml").querySelectorAll("parsererror").length, svg);
  assert.ok(errors === 0 && svg.includes(">partition</text>") && !/(fill|stroke)=""/.test(svg), svg);
});

journey("a lesson step with traffic has the chart, in an embed too", { hash: "#lesson=a-busy-friday&step=9" }, async ({ page, url }) => {
  await chart(page).getByText("n2 down").last().waitFor();
  await page.goto(url.replace("#", "?embed#"));
  await page.locator(".is-embed").getByRole("region", { name: "Health" }).getByText("n2 down").last().waitFor();
});
