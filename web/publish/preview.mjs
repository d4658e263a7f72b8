// What an address shows while the module loads: the title of its lesson, example or chapter and its
// first picture, or the kind of a shared link. It is a script of its own, which start.js requests only
// for such an address, so a plain visit does not download the titles.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const LESSONS = join(import.meta.dirname, "..", "..", "crates", "dynamo-lessons", "lessons");

/**
 * Runs in the page.
 * @param {Record<string, string>} titles by the part of an address, such as `lesson=NAME`
 */
function showPreview(titles) {
  /** @type {Record<string, string>} */
  const KINDS = { lesson: "Lesson", open: "Example", chapter: "Tour" };

  /**
   * The parameter that decides what opens, in the order of `Route::parse` in crates/dynamo-session/src/document/route.rs.
   * @returns {string[]} its name and value
   */
  const subject = () => {
    const parts = location.hash.slice(1).split("&").map((part) => part.split("="));
    const isRun = parts.some(([name]) => name === "run");
    const order = ["page", "tune", "practice", "lesson", "md", "term", ...isRun ? [] : ["chapter"], "open", "run", "free"];
    return order.flatMap((name) => parts.filter((part) => part[0] === name))[0] ?? [];
  };

  /** @type {(tag: string, properties: object) => HTMLElement} */
  const element = (tag, properties) => Object.assign(document.createElement(tag), properties);

  const show = () => {
    document.querySelector(".loading-preview")?.remove();
    // It is gone once the module has started or failed.
    const loading = document.querySelector(".loading");
    const [kind, name] = subject();
    const title = titles[`${kind}=${name}`] ?? titles[kind];
    if (!loading || !title) return;
    const preview = element("main", { className: "loading-preview" });
    if (KINDS[kind]) preview.append(element("small", { textContent: KINDS[kind] }));
    preview.append(element("h1", { textContent: title }), element("p", { textContent: "It opens when the simulator has loaded." }));
    if (kind === "lesson" || kind === "open") {
      const { theme } = document.documentElement.dataset;
      const isDark = theme === "dark" || theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches;
      preview.append(element("img", { alt: "", src: `pictures/${kind}-${name}-${isDark ? "dark" : "light"}.svg` }));
    }
    loading.after(preview);
  };

  addEventListener("hashchange", show);
  if (document.querySelector(".loading")) show();
  else addEventListener("DOMContentLoaded", show);
}

/** What needs no build to be named. The contents of a shared link are packed, and only the module unpacks them. */
const GENERAL = {
  run: "A shared run",
  md: "A shared lesson",
  practice: "A set of practice problems",
  tune: "Choose N, R and W",
  term: "A term from the glossary",
  free: "Free play",
  "page=lessons": "Lessons",
  "page=practice": "Practice",
  "page=glossary": "Glossary",
  "page=examples": "Lessons",
  "page=laboratory": "Laboratory",
};

/** @type {Record<string, string>} */
const ENTITIES = { "&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"', "&apos;": "'", "&nbsp;": "\u00a0" };

/** @param {string} markup */
const unescaped = (markup) => markup.replace(/&\w+;/g, (entity) => ENTITIES[entity] ?? entity);

/**
 * The title of each lesson and example that has a picture.
 * @param {string} folder the pictures
 */
function pictureTitles(folder) {
  return readdirSync(folder).flatMap((file) => {
    const [, kind, name] = file.match(/^(lesson|open)-(.+)-light\.svg$/) ?? [];
    if (!kind) return [];
    const title = kind === "lesson"
      ? readFileSync(join(LESSONS, `${name}.md`), "utf8").match(/^# (.+)$/m)?.[1].trim()
      : unescaped(readFileSync(join(folder, file), "utf8").match(/<title>(.*?)<\/title>/)?.[1] ?? "");
    if (!title) throw new Error(`#${kind}=${name} has no title.`);
    return [[`${kind}=${name}`, title]];
  });
}

/** @param {string} drawn the static page, whose tour lists the chapters */
const chapterTitles = (drawn) => [...drawn.matchAll(/data-link="#(chapter=[^"]+)".*?<b(?: [^>]*)?>(.*?)<\/b>/g)]
  .map(([, link, title]) => [link, unescaped(title)]);

/**
 * Writes the script, and returns its file name.
 * @param {string} folder the page, with its pictures
 * @param {string} drawn the static page
 */
export function writePreview(folder, drawn) {
  const titles = { ...GENERAL, ...Object.fromEntries([...pictureTitles(join(folder, "pictures")), ...chapterTitles(drawn)]) };
  const script = `(${showPreview})(${JSON.stringify(titles)});\n`.replace(/^ +/gm, "");
  const name = `preview-${createHash("sha256").update(script).digest("hex").slice(0, 16)}.js`;
  writeFileSync(join(folder, name), script);
  return name;
}
