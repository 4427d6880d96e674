/** The script that starts a page in one file, from the modules that the file holds as JSON texts. */

/** A module's name in the import map has this in place of its folder. */
export const MODULE_PREFIX = "raftglass/";

/**
 * Modules get `blob:` addresses. A `data:` address is as long as its module, and browsers hash and
 * compare it at every import, which takes seconds. It is used only for workers, which can't start
 * from the blob of a file on the disk, and on a site whose policy refuses an empty trial blob.
 *
 * This is text, not a function, so that no bundler makes it depend on other code. Its Trusted Types
 * policy, which an exporter's header demands, never leaves the block.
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
