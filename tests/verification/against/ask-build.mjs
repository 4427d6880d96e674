/**
 * `node ask-build.mjs CLI COMMANDS RESULTS` runs a built program once for each command in the JSON
 * file COMMANDS, and writes each exit code and output to RESULTS.
 *
 * Starting the program takes ten times as long as most answers. So only its entry point is loaded
 * anew for each command, and the modules that this imports stay. Any build can be run that way.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { setFlagsFromString } from "node:v8";

const [cli, commandsFile, resultsFile] = process.argv.slice(2);

// An answer may depend on how old its input is, so all builds get the same present.
Date.now = () => Date.UTC(2030, 0, 1);

let output = "";
process.stdout.write = (text, done) => {
  output += text;
  done?.();
  return true;
};
process.stdout.setMaxListeners(0);
process.stderr.setMaxListeners(0);

const results = [];
for (const words of JSON.parse(readFileSync(commandsFile, "utf8"))) {
  output = "";
  process.argv = [process.execPath, cli, ...words];
  process.exitCode = undefined;

  try {
    await import(`${pathToFileURL(cli).href}?${results.length}`);
    results.push({ code: process.exitCode ?? 0, output });
  } catch (error) {
    results.push({ crash: String(error) });
  }

  // After reading logs, the program collects garbage very often, which would slow all later commands.
  setFlagsFromString("--heap-growing-percent=0");
}
writeFileSync(resultsFile, JSON.stringify(results));
process.exit(0);
