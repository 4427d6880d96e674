/**
 * `node tools/newest-npm.mjs FOLDER` installs the newest npm there, with a Node that it runs on, and
 * prints the folders to put at the front of PATH.
 */
import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { delimiter, dirname, join, resolve } from "node:path";
import { installPackage, nodeOf } from "./fetch-node.mjs";

const NEWEST_NODE = 26;

if (process.argv.length !== 3) {
  console.error("Say where to install it: node tools/newest-npm.mjs FOLDER");
  process.exit(2);
}
const folder = resolve(process.argv[2]);
mkdirSync(folder, { recursive: true });
const node = nodeOf(NEWEST_NODE, folder);
assert.ok(node.program !== undefined, `Node ${NEWEST_NODE}: ${node.problem}`);
const npm = installPackage("npm", "latest", folder);
assert.ok(npm.modules !== undefined, npm.problem);
// Another npm may lie beside that Node.
console.log([join(npm.modules, ".bin"), dirname(node.program)].join(delimiter));
