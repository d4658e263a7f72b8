// The inline script that runs before anything else in the published page. It is not in index.html,
// because the policy would forbid the live reload of `trunk serve`.

// The page may load its own files and nothing else. Its one iframe is the preview in Share.
const POLICY = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; connect-src 'self'; "
  + "img-src 'self' data:; frame-src 'self'; base-uri 'none'; form-action 'none'";

/**
 * In a sandboxed iframe, WebKit matches nothing against 'self', so the policy must name the origin,
 * which is known only then.
 * @param {string} policy
 */
function applyPolicy(policy) {
  const isSandboxed = origin === "null" && location.protocol.startsWith("http");
  const content = isSandboxed ? policy.replaceAll("'self'", `'self' ${location.origin}`) : policy;
  document.head.append(Object.assign(document.createElement("meta"), { httpEquiv: "Content-Security-Policy", content }));
}

// An embed's document may be older than the deployment, and name hashed files that are gone.
// Reloading the host does not renew it. A new query passes every cache, and marks the one retry.
function retryAfterRedeploy() {
  const url = new URL(location.href);
  if (!url.searchParams.has("embed") || url.searchParams.has("retry")) return;
  addEventListener("error", ({ target }) => {
    const { dataset } = document.documentElement;
    if (!(target instanceof Element && target.matches("script, link, meta")) || !navigator.onLine || "retrying" in dataset) return;
    dataset.retrying = "";
    location.replace(`${location.search}&retry=${Date.now()}${location.hash}`);
  }, true);
}

export const HEAD_SCRIPT = `(${applyPolicy})("${POLICY}");(${retryAfterRedeploy})()`;
