{
const home = document.currentScript?.src;

customElements.define("dynamo-playground", class extends HTMLElement {
connectedCallback() {
if (this.shadowRoot) return;
this.attachShadow({ mode: "open" }).innerHTML = "<slot name=frame>";
const value = (part, name) => (this.hasAttribute(name) ? `${part}=${this.getAttribute(name)}` : "");
this.append(Object.assign(document.createElement("iframe"), {
src: new URL("./?embed&theme&controls#&open&lesson&md&run&step&t&key&view".replace(/&(\w+)/g, value), this.getAttribute("home") || home),
title: this.title || "Dynamo",
loading: "lazy",
slot: "frame",
style: "border:0;display:block;height:560px;width:100%",
}));
}
});

addEventListener("message", ({ source, data }) => {
const frame = [...document.querySelectorAll("iframe")].find((it) => it.contentWindow === source);
if (frame && data?.type === "dynamo-playground-height") frame.style.height = `${Math.min(data.height, innerHeight * 0.9)}px`;
});

const blocks = ".language-dynamo, .highlight-dynamo, pre.dynamo";
const replace = async (code) => {
if (code.hidden || code.parentNode.closest(blocks)) return;
code.hidden = true;
code.querySelectorAll("br").forEach((it) => it.append("\n"));
const text = code.textContent;
const packed = new Response(new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw")));
const letters = btoa(String.fromCharCode(...new Uint8Array(await packed.arrayBuffer())));
const frame = document.createElement("dynamo-playground");
frame.setAttribute("run", `1.${letters.replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "")}`);
frame.title = text.match(/^# *(.+)/m)?.[1] ?? "";
const block = code.closest("pre") ?? code;
block.style.display = "none";
block.after(frame);
};

const look = () => document.readyState === "complete"
&& (window.requestIdleCallback ?? setTimeout)(() => document.querySelectorAll(blocks).forEach(replace));
look();
addEventListener("load", look);
new MutationObserver(look).observe(document, { childList: true, subtree: true });
}
