// Reaches a node's inspector through the list in "Faults and partitions", which every window has.
import { button, card, tool } from "./page.mjs";

const click = (control) => control.click();

// Opens the inspector of a node. `press` gets each control on the way.
export async function inspectNode(page, node, press = click) {
  await tool(page, "Faults and partitions", press);
  await press(button(page.locator(".tool"), node));
  await card(page).getByRole("heading", { name: `Node ${node}`, exact: true }).waitFor();
}

// The same, with its menu open.
export async function nodeMenu(page, node, press = click) {
  await inspectNode(page, node, press);
  const more = button(card(page), `More for ${node}`);
  if (await more.getAttribute("aria-expanded") === "false") await press(more);
}

// Crashes a node, and closes its inspector again.
export async function crash(page, node, press = click) {
  await inspectNode(page, node, press);
  await press(button(card(page), `Crash ${node}`));
  if (await card(page).isVisible()) await page.keyboard.press("Escape");
}
