// Share leads students to the directory of this version, which the next release does not replace.
import { readFileSync } from "node:fs";
import { expect } from "../helpers/expect.mjs";
import { journey } from "../helpers/journey.mjs";
import { button } from "../helpers/page.mjs";
import { opened } from "../helpers/support.mjs";

const { version } = JSON.parse(readFileSync(new URL("../../../package.json", import.meta.url), "utf8"));
const LESSON = "#lesson=two-writers-two-values&step=1";

journey("Share links a graded lesson to the version's directory, if the site has one", { hash: "", blank: true }, async ({ page, url, problems }) => {
  const share = async (address) => {
    await page.goto("about:blank");
    await opened(page, address);
    await button(page.getByRole("banner"), "Share").click();
    return page.locator(".share[aria-busy=false] #share-link");
  };
  const permanent = `${url}${version}/`;
  for (const site of [url, `${url}index.html`, permanent]) {
    await expect(await share(site + LESSON)).toHaveValue(permanent + LESSON);
    await expect(page.locator("#share-embed")).toHaveValue(new RegExp(`src="${permanent}\\?embed#`));
  }
  await expect(await share(`${url}#practice=clocks:1`)).toHaveValue(new RegExp(`^${permanent}#practice=`));
  await expect(await share(`${url}#free`)).toHaveValue(new RegExp(`^${url}#run=`));

  // Some servers answer an unknown address with their start page.
  for (const response of [{ body: "<!doctype html>" }, { status: 404, body: "Not found" }]) {
    await page.route(`${permanent}**`, (route) => route.fulfill(response));
    await expect(await share(url + LESSON)).toHaveValue(url + LESSON);
  }
  const unexpected = problems.filter((problem) => !problem.includes("404"));
  problems.splice(0, problems.length, ...unexpected);
});
