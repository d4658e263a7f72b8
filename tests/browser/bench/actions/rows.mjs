// What is timed. A row has a name, an action and an optional setup, which is not timed. A sequence
// is a list of rows: the first starts at the end of the input's run, and each other one where the
// row before it has left the page.
import { button, seek, tool } from "../../helpers/page.mjs";
import { choose, click, download, inside, press, reload, role, upload } from "./gestures.mjs";
import * as inputs from "./inputs.mjs";

const row = (name, action, setup) => ({ name, action, setup });
const pressed = (name, setup) => row(name, click(name), setup);
const saved = (name) => row(name, download(name));
const mode = (name) => row(`mode ${name}`, click(role("radio", name)));
const view = (name) => row(`view ${name}`, click(role("tab", name)));
const undo = (what) => row(`Undo ${what}`, click("Undo"));

async function listTools(page) {
  const back = button(page, "‹ Tools");
  await (await back.count() > 0 ? back : button(page, "Tools")).click();
}
const fromTools = (name) => row(name, click(inside(".tool-list", name)), listTools);
const rewind = (page, { end }) => seek(page, Math.round(end / 10));
const slider = role("slider", "Simulation time");
const why = row("Why?", click(inside(".answer", /^Why\?/)));
const crash = pressed("Crash a replica");

const REQUESTS = [pressed("Put"), pressed("Get"), why];
const FAULTS = [crash, row("Put with a crashed replica", click("Put")), pressed("Partition"), pressed("Recover all"), undo("of Recover all")];
const SEEKING = [row("seek back", click(slider, 0.1)), row("seek forward", click(slider, 0.8)), pressed("Previous step"), pressed("Play")];
const VIEWS = [view("Messages"), view("Replicas"), view(/^(Latency|Figures)$/), view("Versions")];
const MODES = [mode("All keys"), mode("Merkle"), mode("Gossip"), mode("One key")];
const INSPECTOR = [row("inspect a node", press("Enter", inside(".stage-field", /^n\d+:/))), row("See as", click(/^See as/))];
const TOOLS = [fromTools("Checks"), fromTools("Log"), row("Earlier in the Log", click("Earlier"))];
const RELOAD = [row("reload", reload, (page) => button(page, "Put").click())];
const BRANCHES = [
  row("rewind, Slow", click("Slow a replica"), rewind),
  undo("of a branch"),
  pressed("Redo"),
  row("switch the branch", click(role("button", /^Original run/)), (page) => tool(page, "Branches")),
  row("compare branches", click(/^Compare with/)),
];
const WHAT_IF = [
  row("set R to 3", choose(role("combobox", /^R:/), "3")),
  row("What if R had been 3", click(/^What if/)),
  pressed("Continue from the replay"),
  row("Last write wins", click(role("switch", "Last write wins"))),
];
const SETTINGS = [
  fromTools("Settings"),
  row("Apply N = 4", click("Apply"), (page) => page.locator("#set-n").fill("4")),
  row("Replay from Settings", click("Replay"), (page) => page.getByRole("textbox", { name: "Loss rate", exact: true }).fill("0.01")),
];
const SHARE = pressed("Share");
// Only a run that fits into a link has this field.
const TITLE = row("a key in Share's Title", press("a", role("textbox", "Title")));
const IMAGES = ["Image (SVG)", "Image (PNG)", "Poster (SVG)", "Animation (SVG)"].map(saved);
const EXPORTS = [SHARE, ...IMAGES, ...["Transcript", "Log for ShiViz", "Save as a file"].map(saved)];
const FILES = [
  fromTools("Script and files"),
  row("Open a file", upload(inside("dialog", "Open a file"))),
  row("Your work", click(role("tab", "Your work")), (page) => tool(page, "Lessons")),
];
const share = (page) => button(page, "Share").click();
const EDITING = [
  row("Edit steps", click(inside("dialog", "Edit steps")), share),
  row("select a step", click((page) => page.locator(".step-row").nth(1)), (page) => seek(page, 0)),
  row("a key in a caption", press("a", role("textbox", "Caption"))),
  row("move a step", click("Move down")),
  row("delete a step", click((page) => button(page.getByRole("region", { name: "Edit steps" }), "Delete"))),
  undo("of a deletion"),
  pressed("Edit as Markdown"),
];
const PRESENT = [row("Present", click(inside("dialog", "Present")), share), row("next step in Present", press("PageDown")), pressed("Exit")];
const COMPARISON = [
  row("Same run with…", choose(role("combobox", "Same run with…"), "strict quorum"), (page) => page.getByRole("radio", { name: "Traffic" }).check()),
  row("Crash while comparing", click("Crash a replica")),
  undo("while comparing"),
  pressed("Stop comparing"),
];
const MEMBERSHIP = [mode("All keys"), pressed("Add keys"), pressed("Add node"), undo("of Add node"), row("Remove a node", click(/^Remove n/))];
const MERKLE = [mode("Merkle"), row("Add keys in Merkle", click("Add keys")), pressed("Miss a write"), pressed("Compare trees")];
const TOKENS = [mode("All keys"), row("128 tokens", click("128")), undo("of 128 tokens"), pressed("Redo"), ...MERKLE];
const MERGE = [
  pressed("Merge siblings"),
  row("Three-way", click(/^Three-way/)),
  row("Union", click(/^Union/)),
  pressed("Edit as text"),
  row("a key in the merged value", press("a", role("textbox", "Merged value"))),
  pressed("Put merged value", (page) => page.getByLabel("Merged value").fill("milk")),
];
const RISKS = [pressed("What can go wrong?"), row("Show me a risk", click(/^Show me/))];
const OTHERS = [
  [pressed("Create a conflict"), pressed("Put both"), pressed("Delete"), pressed("New cluster"), pressed("5 nodes")],
  [fromTools("Faults and partitions"), fromTools("Help and shortcuts")],
  RISKS,
  [row("Find a counterexample", click("Search"), (page) => tool(page, "Find a counterexample"))],
  [fromTools("Choose N, R and W")],
  [fromTools("Laboratory")],
  [
    pressed("Lessons"),
    row("search the lessons", press("h", role("searchbox"))),
    row("Practice", click(role("tab", "Practice"))),
    row("Glossary", click(role("tab", "Glossary"))),
  ],
  [pressed("Tour"), row("a step of the tour", click((page) => page.locator(".tour .next"))), pressed("Free play")],
];

const CLI = ["run", "check", "explain"];

// Each size is ten times the last, as far as the limits in docs/formats.md allow. `commands` are
// those of the CLI.
export const DIMENSIONS = [
  {
    name: "steps",
    sizes: [10, 100, 1_000],
    script: inputs.clicks,
    sequences: [REQUESTS, FAULTS, SEEKING, VIEWS, MODES, TOOLS, BRANCHES, WHAT_IF, SETTINGS, EXPORTS, FILES, EDITING, PRESENT, RELOAD],
    commands: [...CLI, "run --json", "sweep --seeds 0..3"],
  },
  {
    name: "stale reads",
    sizes: [15, 150, 1_500],
    script: inputs.staleReads,
    sequences: [[why], [fromTools("Checks")]],
    commands: CLI,
  },
  {
    name: "seconds of traffic",
    sizes: [2.4, 24, 240],
    script: inputs.traffic,
    sequences: [[...SEEKING, ...MODES], [why], [crash, undo("of a crash"), ...COMPARISON], [fromTools("Checks"), fromTools("Log")], [...EXPORTS, TITLE], BRANCHES.slice(0, 2), RELOAD],
    commands: [...CLI, "timeline"],
  },
  {
    name: "nodes",
    sizes: [6, 64],
    script: inputs.nodes,
    sequences: [REQUESTS, FAULTS, [mode("Gossip"), row("Remove a node", click(/^Remove n/))], INSPECTOR, TOKENS, RISKS, [SHARE, TITLE, ...IMAGES]],
    commands: CLI,
  },
  {
    name: "tokens",
    sizes: [3, 26, 256],
    script: inputs.tokens,
    sequences: [[pressed("Put"), undo("of a put"), ...MEMBERSHIP], RELOAD],
    commands: CLI,
  },
  {
    name: "keys",
    sizes: [10, 100, 1_000],
    script: inputs.keys,
    sequences: [[...MEMBERSHIP, crash, row("Restart", click(/^Restart n/))], [mode("Merkle"), ...MERKLE.slice(2)], INSPECTOR],
    commands: CLI,
  },
  {
    name: "siblings",
    sizes: [2, 20, 200],
    script: (count, seed) => inputs.siblings(count, 40, seed),
    sequences: [[...VIEWS, pressed("Get"), why], MERGE],
    commands: CLI,
  },
  {
    name: "siblings of 3 KB",
    sizes: [2, 10],
    script: (count, seed) => inputs.siblings(count, 3_000, seed),
    sequences: [MERGE],
    commands: [],
  },
  {
    name: "bytes of a value",
    sizes: [40, 400, 4_000],
    script: (bytes, seed) => inputs.siblings(2, bytes, seed),
    sequences: [[view("Replicas"), view("Versions"), pressed("Get"), why], MERGE],
    commands: CLI,
  },
  { name: "no input", sizes: [1], script: inputs.small, sequences: OTHERS, commands: [] },
];
