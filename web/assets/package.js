// Packages a lesson with the page, as one HTML file or for SCORM. It needs no bundler or npm package,
// so that it also works under `trunk serve`. The build uses it for the built-in lessons.
{
  const POLICY = "default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval'; style-src 'unsafe-inline'; img-src data: blob:";

  /** @type {(text: string) => string} */
  const escaped = (text) => text.replace(/[&<>"\r]/g, (it) => `&#${it.charCodeAt(0)};`);

  /** @type {(name: string, content: string, attributes?: string) => string} */
  const tag = (name, content, attributes = "") => `<${name}${attributes}>${content.replaceAll(`</${name}`, `<\\/${name}`)}</${name}>`;

  /** @param {BlobPart} content */
  const gzip = (content) => new Response(new Blob([content]).stream().pipeThrough(new CompressionStream("gzip"))).blob();

  /** @param {string} url */
  const download = async (url) => {
    const response = await fetch(url);
    if (!response.ok) throw new Error(`${url}: ${response.status}`);
    return response.blob();
  };

  /** @type {(blob: Blob) => Promise<string>} */
  const base64 = (blob) => new Promise((resolve) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split(",")[1]);
    reader.readAsDataURL(blob);
  });

  /**
   * Packages need these files, but the page does not, so a visit downloads none of them.
   * @typedef {Record<string, string>} Attachments their texts, by file name
   */
  const ATTACHMENTS = ["licenses.txt", "scorm.js"];

  /**
   * A page that is one file contains its attachments. Any other has them beside it.
   * @returns {Promise<Attachments>}
   */
  const readAttachments = async () => Object.fromEntries(await Promise.all(ATTACHMENTS.map(async (name) => {
    const contained = document.querySelector(`meta[name="${name}"]`)?.getAttribute("content");
    return [name, contained ?? await (await download(name)).text()];
  })));

  /** @type {(attachments: Attachments) => string} */
  const attachmentTags = (attachments) => ATTACHMENTS.map((name) => `<meta name="${name}" content="${escaped(attachments[name])}">`).join("");

  /**
   * A script that gives start.js the compressed module. It keeps its own element, which leaves the
   * document when the page starts, so that a single file can copy it into another.
   * @param {string} data the module with gzip, in base64
   */
  const packedScript = (data) => `globalThis.packedProgram = { script: document.currentScript, data: "${data}" };`;

  /** The packed script of the running page. A release build has it ready. */
  const moduleScript = async () => {
    const wasm = document.querySelector("meta[name=program]")?.getAttribute("data-wasm");
    const isRelease = document.querySelector("meta[name=program-size]") !== null;
    // A page that is one file names no module, because it contains the script.
    if (!wasm) return Reflect.get(globalThis, "packedProgram").script.text;
    if (isRelease) return (await download(`${wasm}.js`)).text();
    return packedScript(await download(wasm).then(gzip).then(base64));
  };

  /**
   * The running page as one file that opens a lesson.
   * @param {string} lesson
   */
  const html = async (lesson) => {
    const { head } = document;
    const parts = [...head.querySelectorAll("style, link[rel=stylesheet], script:not(#policy)")].map(async (part) => {
      const url = part.getAttribute("src") ?? part.getAttribute("href");
      return tag(part.localName === "script" ? "script" : "style", url ? await (await download(url)).text() : part.innerHTML);
    });
    const [program, ...inlined] = await Promise.all([moduleScript(), ...parts]);
    const replaced = ["program", "lesson", ...ATTACHMENTS].map((name) => `[name="${name}"]`).join(", ");
    const copied = [...head.querySelectorAll(`title, meta[name]:not(${replaced})`)].map((it) => it.outerHTML);
    return new Blob([
      `<!doctype html><html lang="en"><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${POLICY}">`,
      `<meta name="program"><meta name="lesson" content="${escaped(lesson)}">`, ...copied, attachmentTags(await readAttachments()), ...inlined,
      '<p class="loading" role="status">…</p>', tag("script", program),
    ], { type: "text/html" });
  };

  /**
   * A ZIP archive. A gzip stream has all that an entry needs: deflated data, CRC-32 and size.
   * fflate would add 13 KB to every first visit, and `trunk serve` would need npm.
   * @param {Record<string, BlobPart>} files with ASCII names
   */
  const zip = async (files) => {
    /** @param {number[]} values */
    const u16 = (...values) => Uint16Array.from(values);
    /** @param {number[]} values */
    const u32 = (...values) => Uint32Array.from(values);
    const [VERSION, DEFLATE, YEAR_2000] = [20, 8, 0x2821];
    let [entries, directory] = [new Blob([]), new Blob([])];
    for (const [name, content] of Object.entries(files)) {
      const packed = await gzip(content);
      const [data, crc, size] = [packed.slice(10, -8), packed.slice(-8, -4), packed.slice(-4)];
      const header = [u16(VERSION, 0, DEFLATE, 0, YEAR_2000), crc, u32(data.size), size, u16(name.length, 0)];
      directory = new Blob([directory, u32(0x02014b50), u16(VERSION), ...header, u16(0, 0, 0), u32(0, entries.size), name]);
      entries = new Blob([entries, u32(0x04034b50), ...header, name, data]);
    }
    const count = Object.keys(files).length;
    const end = [u32(0x06054b50), u16(0, 0, count, count), u32(directory.size, entries.size), u16(0)];
    return new Blob([entries, directory, ...end], { type: "application/zip" });
  };

  /** @type {(name: string, title: string) => string} */
  const manifest = (name, title) => `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="dynamo-${name || "lesson"}" version="1.2" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>${title}</title>
      <item identifier="lesson" identifierref="page"><title>${title}</title></item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
      <file href="index.html" /><file href="scorm.js" /><file href="playground.html" /><file href="licenses.txt" />
    </resource>
  </resources>
</manifest>
`;

  /** @type {(name: string, title: string) => string} */
  const launcher = (name, title) => `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <title>${title}</title>
    <style>html, body { height: 100%; margin: 0; } body { display: flex; flex-direction: column; } iframe { border: 0; flex: 1; min-height: 0; width: 100%; }</style>
  </head>
  <body>
    ${tag("script", "", ' src="scorm.js"')}
    <iframe src="playground.html?embed${name && `#lesson=${name}`}" title="${title}"></iframe>
  </body>
</html>
`;

  /**
   * A SCORM 1.2 package.
   * @param {string} title
   * @param {BlobPart} page the playground as one file
   * @param {string} name a built-in lesson, unless the page contains its own
   * @param {Attachments} [attachments] by default those of the running page
   */
  const scorm = async (title, page, name = "", attachments = undefined) => zip({
    "imsmanifest.xml": manifest(name, escaped(title)),
    "index.html": launcher(name, escaped(title)),
    "playground.html": page,
    ...attachments ?? await readAttachments(),
  });

  Object.assign(globalThis, { dynamoPackage: { ATTACHMENTS, POLICY, attachmentTags, html, packedScript, scorm } });
}
