// Tells `use_media` when the default font size changes. Chromium then applies other style rules, but
// sends no event for the media queries.
{
  const probe = document.createElement("div");
  Object.assign(probe.style, { position: "fixed", width: "1rem" });
  document.documentElement.append(probe);
  new ResizeObserver(() => setTimeout(() => dispatchEvent(new Event("fontsizechange")))).observe(probe);
}
