// The browser and the server that journeys share with the scripts that publish the page.
export * from "../../../web/publish/browser.mjs";
