// As in hosts.full.mjs. This site takes minutes to install and build, so it does not wait for the others.
import { grow, host, NODE, playFrames } from "../helpers/hosts.mjs";

host("docusaurus", {
  build: [NODE, "npm exec --no -- docusaurus build"],
  made: "build",
  page: "",
}, async ({ page }) => {
  // React has taken over what the server has drawn.
  await page.locator("html[data-has-hydrated=true]").waitFor();
  await playFrames(page, 2);
  await page.getByRole("link", { name: "Try it yourself" }).first().click();
  await page.getByRole("heading", { name: "Try it yourself" }).waitFor();
  await playFrames(page, 1);
  await grow(page, 560);
});
