#!/usr/bin/env node
// Serves dist/ on localhost and opens it in a browser. This is the npm package's executable.
import { createServer } from "node:http";
import { join } from "node:path";
import { parseArgs } from "node:util";
import open from "open";
import sirv from "sirv";

// Browsers store work by origin, which includes the port, so every start must use the same one.
// Never change it. `trunk serve` has 8080.
const DEFAULT_PORT = "3962";

const HELP = `dynamo-playground [--port N] [--no-open]

Serves the Dynamo Playground on this machine and opens it in your browser. It needs no network.

The default port is ${DEFAULT_PORT}, and --port 0 takes any free one. Your browser keeps separate work
for each port.`;

const options = {
  help: { type: "boolean", short: "h" },
  "no-open": { type: "boolean" },
  port: { type: "string", short: "p", default: DEFAULT_PORT },
};

const stop = (sentence) => {
  console.error(sentence);
  process.exit(2);
};

const read = () => {
  try {
    return parseArgs({ options }).values;
  } catch (error) {
    return stop(`${error.message}\n\n${HELP}`);
  }
};

const { help, port, "no-open": isQuiet } = read();
if (help) {
  console.log(HELP);
  process.exit();
}
const number = Number(port);
if (!Number.isInteger(number) || number < 0 || number > 65535) stop(`--port takes a number up to 65535, not “${port}”.`);

const server = createServer(sirv(join(import.meta.dirname, "..", "..", "dist")));
const PORT_TAKEN = `Port ${number} is taken. If the playground is already running, open http://127.0.0.1:${number}/.
Otherwise stop the program that uses the port, or choose another one with --port N.
Your browser keeps separate work for each port, so another port does not show the work of this one.`;
server.on("error", (error) => stop(error.code === "EADDRINUSE" ? PORT_TAKEN : error.message));
server.listen(number, "127.0.0.1", () => {
  const address = `http://127.0.0.1:${server.address().port}/`;
  console.log(`${address}\nCtrl C stops it.`);
  // Where there is no browser the address is enough.
  if (!isQuiet) open(address).catch(() => {});
});
