// Connects a lesson's iframe to a learning platform by SCORM 1.2. A stored grade is never lowered.
{
  /** @typedef {Record<string, (...values: string[]) => string>} Api */

  /**
   * The API of a window or of the nearest one around it.
   * @param {(Window & { API?: Api }) | null | undefined} at
   * @returns {Api | undefined}
   */
  const find = (at) => {
    try {
      if (at?.API) return at.API;
    } catch {
      // A window of another origin.
    }
    return at && at.parent !== at ? find(at.parent) : undefined;
  };
  const api = find(window) ?? find(window.opener) ?? find(top?.opener);
  api?.LMSInitialize("");

  /** @param {string} name */
  const get = (name) => {
    const value = api?.LMSGetValue(name);
    if (Number(api?.LMSGetLastError?.())) throw new Error(`The platform could not read ${name}.`);
    return String(value ?? "");
  };

  /** @param {string} name an element that a platform may lack */
  const optional = (name) => String(api?.LMSGetValue(name) ?? "");

  /** @type {Set<string>} */
  const recorded = new Set();
  let count = 0;

  /**
   * The elements that append the graded tasks to `cmi.interactions`, each task once.
   * @param {{ id: string, type: string, response: string, solution: string, points: number }[]} tasks
   */
  const interactions = (tasks) => tasks.filter(({ id }) => !recorded.has(id)).flatMap(({ id, type, response, solution, points }) => {
    recorded.add(id);
    count = Math.max(count, Number(optional("cmi.interactions._count")) || 0);
    const prefix = `cmi.interactions.${count}`;
    count += 1;
    const result = points === 1 ? "correct" : points || "wrong";
    const fields = { id, type, weighting: 1, student_response: response, result, ...solution && { "correct_responses.0.pattern": solution } };
    return Object.entries(fields).map(([name, value]) => [`${prefix}.${name}`, value]);
  });

  /** @param {Record<string, string | number>} values */
  const commit = (values) => {
    const seconds = Math.round(performance.now() / 1000);
    const time = [seconds / 3600, (seconds / 60) % 60, seconds % 60].map((it) => String(Math.floor(it)).padStart(2, "0"));
    // Without "suspend", a platform may start a new attempt next time.
    const all = { ...values, "cmi.core.exit": "suspend", "cmi.core.session_time": time.join(":") };
    for (const [name, value] of Object.entries(all)) api?.LMSSetValue(name, String(value));
    api?.LMSCommit("");
  };

  let [best, status] = [0, ""];
  const load = () => {
    try {
      best = Number(get("cmi.core.score.raw")) || 0;
      status = get("cmi.core.lesson_status");
      if (status === "not attempted") commit({ "cmi.core.lesson_status": "incomplete" });
      return { state: get("cmi.suspend_data"), user_id: optional("cmi.core.student_id") };
    } catch (error) {
      return { error: { message: String(error) } };
    }
  };

  // Before the lesson has loaded: Moodle completes an activity that finishes as "not attempted".
  load();

  addEventListener("message", ({ source, data }) => {
    const lesson = document.querySelector("iframe")?.contentWindow;
    if (!api || source !== lesson) return;
    if (data?.subject === "SPLICE.getState") {
      lesson?.postMessage({ subject: "SPLICE.getState.response", message_id: data.message_id, ...load() }, "*");
    }
    if (data?.subject === "SPLICE.reportScoreAndState") {
      best = Math.max(best, Math.round(data.score * 100));
      if (!["completed", "passed"].includes(status)) status = data.state.is_done ? "completed" : "incomplete";
      commit({
        "cmi.core.score.min": 0,
        "cmi.core.score.max": 100,
        "cmi.core.score.raw": best,
        "cmi.core.lesson_status": status,
        "cmi.suspend_data": JSON.stringify(data.state),
        ...Object.fromEntries(interactions(data.interactions ?? [])),
      });
    }
  });
  addEventListener("pagehide", ({ persisted }) => {
    if (!status) load();
    commit({});
    if (!persisted) api?.LMSFinish("");
  });
}
