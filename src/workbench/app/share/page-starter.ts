/** The script that starts a single-file page, from the modules that the file holds as JSON. */

/** Replaces the folder `assets/` in the module names of the import map. */
export const MODULE_PREFIX = "raftglass/";

/**
 * The script that gives each embedded module a URL, writes the import map, and loads the entry
 * module.
 *
 * Modules get `blob:` URLs, because a `data:` URL is as long as its module, and browsers hash and
 * compare it at every import, which takes seconds. `data:` is used only for workers, which can't
 * start from a blob in a local file, and on a site whose policy blocks an empty trial blob.
 *
 * The script is a string, not a function, so that no bundler makes it depend on other code. Its
 * Trusted Types policy, which an exporter's header demands, stays private to its block.
 */
export const STARTER_SCRIPT = `{
const { nonce, dataset: { entry } } = document.currentScript;
const rules = { createScript: (text) => text, createScriptURL: (url) => url };
const policy = globalThis.trustedTypes?.createPolicy("raftglass-start", rules) ?? rules;
const add = (fields) =>
  document.head.append(Object.assign(document.createElement("script"), { nonce }, fields));
const asBlob = (code) => URL.createObjectURL(new Blob([code], { type: "text/javascript" }));
const asData = (code) => "data:text/javascript," + encodeURIComponent(code);
const start = (addressOf) => {
  const imports = {};
  for (const { dataset, text } of document.querySelectorAll("script[data-file$='.js']")) {
    const name = dataset.file.replace("assets/", "${MODULE_PREFIX}");
    imports[name] = (/[/](interval-)?worker-/.test(name) ? asData : addressOf)(JSON.parse(text));
  }
  add({ type: "importmap", text: policy.createScript(JSON.stringify({ imports })) });
  add({ type: "module", src: policy.createScriptURL(imports[entry]) });
};
add({
  src: policy.createScriptURL(asBlob(";")),
  onload: () => start(asBlob),
  onerror: () => start(asData),
});
}`;
