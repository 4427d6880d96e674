/**
 * The command `npm run verify -- raft-script FILE`: runs a script in etcd's interaction format on
 * our implementation, and prints the final state of each node as a line of JSON.
 */

import { readFileSync } from "node:fs";
import { type Result, fail } from "#viewer/core/base/index.ts";
import { Interaction } from "./interaction.ts";
import { COMMAND_NAMES, runStanza } from "./interaction-commands.ts";
import { type Stanza, parseStanzas } from "./stanzas.ts";

const USAGE =
  "npm run verify -- raft-script FILE\n" +
  `Runs a script of these commands: ${COMMAND_NAMES.join(" ")}.\n` +
  "tests/verification/etcd-oracle/README.md describes the format and what is printed.";

/** Returns false when the script cannot be run, and prints the reason to standard error. */
function run(file: string): boolean {
  let text: string;
  try {
    text = readFileSync(file, "utf8");
  } catch (error) {
    complain(`${file} cannot be read: ${error instanceof Error ? error.message : String(error)}`);
    return false;
  }

  const stanzas = parseStanzas(text);
  if (!stanzas.ok) {
    complain(`${file}:${stanzas.error.line}: ${stanzas.error.sentence}`);
    return false;
  }

  const cluster = new Interaction();
  for (const stanza of stanzas.value) {
    const result = runSafely(cluster, stanza);
    if (!result.ok) {
      complain(`${file}:${stanza.line}: ${result.error}`);
      return false;
    }
    // Rejections by a node are part of the script, not an error in it.
    for (const refusal of cluster.takeRefusals()) complain(`${file}:${stanza.line}: ${refusal}`);
  }

  for (const outcome of cluster.outcomes()) console.log(JSON.stringify(outcome));
  return true;
}

/** Reports our own errors like those of a script, with a sentence and the line. */
function runSafely(cluster: Interaction, stanza: Stanza): Result<undefined, string> {
  try {
    return runStanza(cluster, stanza);
  } catch (error) {
    return fail(`Our own mistake: ${error instanceof Error ? error.message : String(error)}`);
  }
}

function complain(sentence: string): void {
  console.error(sentence);
}

/** Returns the exit code. */
export function main([file, ...more]: readonly string[]): number {
  if (file === undefined || more.length > 0 || file.startsWith("-")) {
    complain(USAGE);
    return file === "--help" ? 0 : 1;
  }
  return run(file) ? 0 : 1;
}
