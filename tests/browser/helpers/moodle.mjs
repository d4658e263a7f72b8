// A SCORM 1.2 platform whose player behaves like Moodle's, with a server that can fail:
// - A commit posts only the values that changed since the last one, whether or not that arrived.
// - Scores are kept as numbers, so "100.0" is no change from "100".
// - If the request cannot be sent, or the tab is hidden or closing, a beacon is queued, and that counts as success.
// - It counts as closing from `beforeunload` on, even if the student stays. `flag` is the global that says so.
import { createServer } from "node:http";
import { json } from "node:stream/consumers";

function player(record, flag) {
  const values = { "cmi.core.student_id": "anna", "cmi.core.lesson_status": "not attempted", ...record };
  const sent = { ...values };
  window[flag] = false;
  for (const kind of ["beforeunload", "pagehide"]) addEventListener(kind, () => { window[flag] = true; });
  Object.assign(window, { commits: 0, beacons: 0 });
  const commit = () => {
    window.commits += 1;
    const changes = Object.entries(values).filter(([name, value]) => value !== sent[name] && !name.endsWith("session_time"));
    Object.assign(sent, values);
    const body = JSON.stringify(Object.fromEntries(changes));
    const beacon = () => {
      window.beacons += 1;
      return String(navigator.sendBeacon("commit", body));
    };
    if (window[flag] || document.hidden) return beacon();
    const request = new XMLHttpRequest();
    request.open("POST", "commit", false);
    try {
      request.send(body);
    } catch {
      return beacon();
    }
    return String(request.responseText === "true");
  };
  window.API = {
    LMSInitialize: () => "true",
    LMSGetLastError: () => "0",
    LMSGetValue: (name) => values[name] ?? "",
    LMSSetValue: (name, value) => {
      values[name] = /score|weighting/.test(name) ? Number(value) : value;
      return "true";
    },
    LMSCommit: commit,
    LMSFinish: commit,
  };
}

// Serves a package's files. `outage` is "errors" while commits get a 503, "login" while every request is
// redirected, "dropped" while commits lose their connection, and "silence" while all requests do.
// `record` is what the server has stored. While `isClosed`, as after the closing date, it refuses only files.
export async function moodle(files, record = {}, flag = "mod_scorm_useBeaconAPI") {
  const site = { record, outage: undefined, isClosed: false };
  const server = createServer(async (request, response) => {
    const name = new URL(request.url, "http://localhost").pathname.slice(1);
    const changes = name === "commit" && await json(request).catch(() => ({}));
    if (site.outage === "silence" || changes && site.outage === "dropped") return request.socket.destroy();
    if (name === "login") return response.end("Log in");
    if (site.outage === "login") return response.writeHead(303, { location: "login", "content-length": 0 }).end();
    if (changes && site.outage) return response.writeHead(503).end();
    for (const [name, value] of Object.entries(changes)) record[name] = String(value);
    if (changes) return response.end("true");
    if (site.isClosed) return response.writeHead(404).end();
    response.writeHead(200, { "content-type": name.endsWith(".js") ? "text/javascript" : "text/html", "cache-control": "no-store" });
    const course = `<!doctype html><title>Course</title><script>(${player})(${JSON.stringify(record)}, "${flag}")</script>
      <iframe src="index.html" width="1000" height="700"></iframe>`;
    response.end(name ? files[name] : course);
  });
  await new Promise((ready) => server.listen(0, "127.0.0.1", ready));
  return Object.assign(site, { origin: `http://localhost:${server.address().port}`, stop: () => server.close() });
}
