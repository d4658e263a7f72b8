// Frames of the Dynamo Playground: docs/embedding.md
{
  // A bundler's module has no address: there the element's `home` says where the page is.
  const home = document.currentScript?.src;

  customElements.define("dynamo-playground", class extends HTMLElement {
    connectedCallback() {
      if (this.shadowRoot) return;
      // What stands in the element for readers without scripts has no slot: it is not shown.
      this.attachShadow({ mode: "open" }).innerHTML = "<slot name=frame>";
      const value = (part, name) => (this.hasAttribute(name) ? `${part}=${this.getAttribute(name)}` : "");
      this.append(Object.assign(document.createElement("iframe"), {
        src: new URL("./?embed&theme&controls#&open&lesson&practice&seed&md&run&step&t&key&view".replace(/&(\w+)/g, value), this.getAttribute("home") || home),
        title: this.title || "Dynamo",
        loading: "lazy",
        slot: "frame",
        style: "border:0;display:block;height:560px;width:100%",
      }));
    }
  });

  // Every frame of ours on the page, however it came there, gets the height that it asks for, as far as
  // Play stays within the viewport.
  addEventListener("message", ({ source, data }) => {
    const frame = [...document.querySelectorAll("iframe")].find((it) => it.contentWindow === source);
    if (frame && data?.type === "dynamo-playground-height") frame.style.height = `${Math.min(data.height, innerHeight * 0.9)}px`;
  });

  const blocks = ".language-dynamo, .highlight-dynamo, pre.dynamo";
  const replace = async (code) => {
    if (code.hidden || code.parentNode.closest(blocks)) return;
    code.hidden = true;
    // Some sites end a line with an element alone.
    code.querySelectorAll("br").forEach((it) => it.append("\n"));
    const text = code.textContent;
    const packed = new Response(new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw")));
    const letters = btoa(String.fromCharCode(...new Uint8Array(await packed.arrayBuffer())));
    const frame = document.createElement("dynamo-playground");
    frame.setAttribute("run", `1.${letters.replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "")}`);
    frame.title = text.match(/^# *(.+)/m)?.[1] ?? "";
    // Hidden and not removed: a framework may hold on to what it has drawn.
    const block = code.closest("pre") ?? code;
    block.style.display = "none";
    block.after(frame);
  };

  // Sites draw pages anew, and nothing may change before they have taken over what the server has drawn.
  const look = () => document.readyState === "complete"
    && (window.requestIdleCallback ?? setTimeout)(() => document.querySelectorAll(blocks).forEach(replace));
  look();
  addEventListener("load", look);
  new MutationObserver(look).observe(document, { childList: true, subtree: true });
}
