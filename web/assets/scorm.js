// Connects a lesson's iframe to a learning platform by SCORM 1.2.
//
// A platform gives each tab its own copy of the record, and the last commit wins. So the tabs of one
// attempt share each report, and a tab writes a score or a status only when it is an improvement.
//
// Moodle's player posts only the values that changed since its last commit, even if that one failed,
// and reports success without a network. So a commit counts only if the server responds around
// it, and after a failure the unsaved values are changed and changed back. A commit that the
// player sends as a beacon has no response, so it confirms nothing.
{
  /**
   * @typedef {Record<string, (...values: string[]) => string>} Api
   * @typedef {Window & { API?: Api, mod_scorm_useBeaconAPI?: boolean }} Player
   * @typedef {{ id: string, type: string, response: string, solution: string, points: number }} Task
   * @typedef {{ score: number, completed?: boolean, state: object, interactions?: Task[] }} Report
   */

  /**
   * The nearest window that has the API.
   * @param {Player | null | undefined} at
   * @returns {Player | undefined}
   */
  const find = (at) => {
    try {
      if (at?.API) return at;
    } catch {
      // A window of another origin.
    }
    return at && at.parent !== at ? find(at.parent) : undefined;
  };
  const player = find(window) ?? find(window.opener) ?? find(top?.opener);
  const api = player?.API;
  api?.LMSInitialize("");

  /** @param {string} name */
  const get = (name) => {
    const value = api?.LMSGetValue(name);
    if (Number(api?.LMSGetLastError?.())) throw new Error(`The platform could not read ${name}.`);
    return String(value ?? "");
  };

  /** @param {string} name an element that a platform may lack */
  const optional = (name) => String(api?.LMSGetValue(name) ?? "");

  const [mode, student] = ["lesson_mode", "student_id"].map((name) => optional(`cmi.core.${name}`));
  const isGraded = Boolean(api) && !["browse", "review"].includes(mode) && optional("cmi.core.credit") !== "no-credit";

  /** @type {Set<string>} */
  const recorded = new Set();
  let count = 0;

  /**
   * The elements that append the graded tasks to `cmi.interactions`, each task once.
   * @param {Task[]} tasks
   */
  const interactions = (tasks) => tasks.filter(({ id }) => !recorded.has(id)).flatMap(({ id, type, response, solution, points }) => {
    recorded.add(id);
    count = Math.max(count, Number(optional("cmi.interactions._count")) || 0);
    const prefix = `cmi.interactions.${count}`;
    count += 1;
    const result = points === 1 ? "correct" : points || "wrong";
    // Without braces, any one of the options would count as right.
    const written = (/** @type {string} */ text) => (type === "choice" && text.includes(",") ? `{${text}}` : text);
    const fields = { id, type, weighting: 1, student_response: written(response), result, ...solution && { "correct_responses.0.pattern": written(solution) } };
    return Object.entries(fields).map(([name, value]) => [`${prefix}.${name}`, value]);
  });

  const warning = Object.assign(document.createElement("p"), {
    role: "alert",
    textContent: "Your latest work is not saved yet. Keep this tab open and check your connection: saving is retried every few seconds. "
      + "If this message stays while you are online, log in again, reopen the activity and repeat your last answers.",
  });
  warning.style.cssText = "background: #a4161a; color: #fff; flex: none; font: 600 15px/1.35 system-ui, sans-serif; margin: 0; order: -1; padding: 9px 16px";

  /** @type {Map<string, string>} What the server is known to have. */
  const saved = new Map();
  /** @type {Map<string, string>} What has been set since then. */
  const unsaved = new Map();
  /** @type {ReturnType<typeof setTimeout> | undefined} Set from a failure until the next commit. */
  let retry;
  let openChecks = 0;
  /** @type {number | undefined} The server's first response. Some always refuse or redirect a `HEAD`. */
  let usualStatus;
  let wasReachable = true;
  // A player that sends nothing but beacons would cause a permanent warning.
  let canConfirm = player?.mod_scorm_useBeaconAPI !== undefined;
  // Whether some unsaved value was last sent as a beacon.
  let isUnconfirmed = false;

  // Whether the package's server responds. If it never has, the platform may forbid this request or
  // be an offline player, and only the browser's own status counts.
  const isReachable = async () => {
    try {
      const response = await fetch(location.href, { method: "HEAD", cache: "no-store", redirect: "manual", signal: AbortSignal.timeout(15_000) });
      if (response.status < 500) usualStatus ??= response.status;
      // After an activity's closing date, Moodle hides its files but still stores commits.
      if (response.ok || [usualStatus, 404].includes(response.status)) return wasReachable = true;
    } catch {
      // No response.
    }
    return wasReachable = usualStatus === undefined && (navigator.onLine || !location.protocol.startsWith("http"));
  };

  /**
   * Sets values, and returns whether the platform took those that make up the grade and the work.
   * @param {[string, string][]} values
   */
  const set = (values) => values
    .filter(([name, value]) => String(api?.LMSSetValue(name, value)) === "false")
    .every(([name]) => !/score\.raw|lesson_status|suspend_data/.test(name));

  /** Calls `LMSCommit`, and notes whether the player sent a beacon, which SCORM gives no way to ask. */
  const observedCommit = () => {
    const { navigator } = player ?? window;
    const { sendBeacon } = navigator;
    let isBeacon = false;
    navigator.sendBeacon = (...values) => {
      isBeacon = true;
      return sendBeacon.apply(navigator, values);
    };
    try {
      return String(api?.LMSCommit(""));
    } finally {
      navigator.sendBeacon = sendBeacon;
      canConfirm ||= !isBeacon;
      isUnconfirmed ||= isBeacon && canConfirm;
    }
  };

  // Moodle switches to beacons at `beforeunload`, and does not switch back if the student stays.
  const stopBeacons = () => {
    if (player?.mod_scorm_useBeaconAPI && !document.hidden) player.mod_scorm_useBeaconAPI = false;
  };

  /** Returns whether the platform claims to have stored the unsaved values. */
  const commit = () => {
    const seconds = Math.round(performance.now() / 1000);
    const time = [seconds / 3600, (seconds / 60) % 60, seconds % 60].map((it) => String(Math.floor(it)).padStart(2, "0"));
    const isSet = set([...unsaved, ["cmi.core.session_time", time.join(":")]]);
    return observedCommit() !== "false" && isSet;
  };

  /**
   * Another valid value for an element, which does little harm if it reaches the server.
   * @param {string} name
   * @param {string} value
   */
  const placeholder = (name, value) => {
    if (/score|weighting/.test(name)) return Math.abs(Number(value) - 0.01).toFixed(2);
    if (name.endsWith("status")) return value === "incomplete" ? "browsed" : "incomplete";
    if (name.endsWith(".id")) return `${value}-`;
    return { exit: "", type: "numeric", result: "neutral" }[name.replace(/.*\./, "")] ?? `${value} `;
  };

  /** Makes the next commit post the unsaved values again, even if that is the platform's own on leaving. */
  const markUnsent = () => {
    set([...unsaved].map(([name, value]) => [name, placeholder(name, value)]));
    api?.LMSCommit("");
    set([...unsaved]);
    isUnconfirmed = false;
  };

  /**
   * Commits these values and all earlier unsaved ones, until the server has them.
   * @param {Record<string, string | number>} values
   */
  const save = async (values = {}) => {
    // Without "suspend", a platform may start a new attempt next time.
    for (const [name, value] of Object.entries({ ...values, "cmi.core.exit": "suspend" })) {
      if (unsaved.has(name) || saved.get(name) !== String(value)) unsaved.set(name, String(value));
    }
    clearTimeout(retry);
    retry = undefined;
    stopBeacons();
    // An outage may end between a commit and its check, so the check before it must have passed, too.
    const isAccepted = commit() && wasReachable;
    const wasUnconfirmed = isUnconfirmed;
    if (!isGraded) return;
    openChecks += 1;
    const hasArrived = isAccepted && await isReachable();
    openChecks -= 1;
    if (retry !== undefined) return;
    if (!hasArrived) {
      markUnsent();
      document.body.append(warning);
      retry = setTimeout(saveAgain, 5_000);
    } else if (wasUnconfirmed || isUnconfirmed) {
      // A hidden tab waits until it is shown: its placeholders could overwrite the active tab's values.
      if (document.hidden) return;
      document.body.append(warning);
      retry = setTimeout(resend, 5_000);
    } else if (openChecks === 0 && !(document.hidden && warning.isConnected)) {
      for (const [name, value] of unsaved) saved.set(name, value);
      unsaved.clear();
      warning.remove();
    }
  };

  const saveAgain = async () => {
    await isReachable();
    if (unsaved.size > 0) save();
  };

  const resend = () => {
    stopBeacons();
    markUnsent();
    saveAgain();
  };

  let [best, status, state] = [0, "", ""];
  /** @type {string | undefined} The attempt's random ID. It is empty if an earlier version began it. */
  let attempt;
  let isSecondTab = false;

  // The path tells activities apart. Tabs that started before either had stored an ID share both IDs.
  const tabs = isGraded ? new BroadcastChannel(`dynamo ${location.pathname} ${student}`) : undefined;
  /** @type {Set<string>} */
  const ids = new Set();
  /** @param {{ hasOpened?: boolean, isOpen?: boolean, report?: Report }} news */
  const share = (news) => tabs?.postMessage({ ...news, ids: [...ids], isBlank: !state });

  const begin = () => {
    const stored = optional("cmi.core.lesson_location").trim();
    const isResumed = state || status === "incomplete" && (stored || optional("cmi.core.entry") === "resume");
    attempt = isResumed ? stored : Math.random().toString(36).slice(2);
    ids.add(attempt);
    saved.set("cmi.core.lesson_status", status).set("cmi.core.score.raw", optional("cmi.core.score.raw"));
    // Moodle completes an activity that finishes as "not attempted", even a preview.
    const isNew = ["", "not attempted", "browsed"].includes(status);
    if (isNew) status = isGraded ? "incomplete" : "browsed";
    const values = { ...isNew && { "cmi.core.lesson_status": status }, ...isGraded && !isResumed && { "cmi.core.lesson_location": attempt } };
    if (Object.keys(values).length > 0) save(values);
    share({ hasOpened: true });
  };

  /** The fields of a response to `SPLICE.getState`. */
  const load = () => {
    try {
      best = Math.max(best, Number(get("cmi.core.score.raw")) || 0);
      [status, state] = [get("cmi.core.lesson_status"), get("cmi.suspend_data")];
    } catch (error) {
      // A preview needs no state, and must not become the whole lesson for lack of one.
      return mode === "browse" ? { preview: true } : { error: { message: String(error) } };
    }
    if (attempt === undefined) begin();
    if (mode === "browse") return { preview: true };
    return { state, user_id: attempt ? `${student} ${attempt}` : student, ungraded: !isGraded, new_problems: isSecondTab || !isGraded };
  };

  /** @param {Report} report */
  const store = ({ score, completed, state: next, interactions: tasks = [] }) => {
    const raw = Math.round(score * 100);
    const isBetter = raw > best || completed && !["completed", "passed"].includes(status);
    if (completed && status !== "passed") status = "completed";
    [best, state] = [Math.max(best, raw), JSON.stringify(next)];
    save({
      ...isBetter && { "cmi.core.score.min": 0, "cmi.core.score.max": 100, "cmi.core.score.raw": best },
      ...isBetter && completed && { "cmi.core.lesson_status": status },
      "cmi.suspend_data": state,
      ...Object.fromEntries(interactions(tasks)),
    });
  };

  const lesson = () => document.querySelector("iframe")?.contentWindow;
  /** @param {string} [id] */
  const respond = (id) => lesson()?.postMessage({ subject: "SPLICE.getState.response", message_id: id, ...load() }, "*");

  if (isGraded) isReachable();
  // Before the lesson has loaded, in case the student leaves at once.
  load();

  tabs?.addEventListener("message", ({ data }) => {
    const isSame = data.ids.some((/** @type {string} */ id) => ids.has(id)) || data.isBlank && !state;
    if (attempt === undefined || !isSame) return;
    for (const id of data.ids) ids.add(id);
    if (data.hasOpened) share({ isOpen: true });
    if (data.isOpen) isSecondTab = true;
    if (data.report) {
      store(data.report);
      respond();
    }
  });
  addEventListener("message", ({ source, data }) => {
    if (source !== lesson()) return;
    if (data?.subject === "SPLICE.getState") respond(data.message_id);
    if (data?.subject === "SPLICE.reportScoreAndState" && isGraded) {
      store(data);
      share({ report: data });
    }
  });
  addEventListener("online", () => warning.isConnected && saveAgain());
  // From a hidden tab Moodle posts without waiting for the result, so such a retry is repeated.
  document.addEventListener("visibilitychange", () => {
    if (isGraded && !document.hidden && (warning.isConnected || isUnconfirmed)) resend();
  });
  addEventListener("beforeunload", (event) => {
    if (!warning.isConnected) return;
    event.preventDefault();
    if (isUnconfirmed) markUnsent();
  });
  addEventListener("pagehide", ({ persisted }) => {
    if (!status) load();
    unsaved.set("cmi.core.exit", "suspend");
    commit();
    if (!persisted) api?.LMSFinish("");
  });
}
