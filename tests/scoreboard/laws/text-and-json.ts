/** The law that the same lines give the same answer as text and as JSON. */
import { twinsOf } from "../../support/server/log-twins.ts";
import { type Build, type Files, type Said, ask, differences } from "../answers.ts";

interface Comparison {
  readonly text: Files;
  readonly json: Files;
  /** Each as `field: text's value -> JSON's value`. */
  readonly differences: readonly string[];
}

/** Undefined if the input has no line that exists in both forms. */
export async function compareForms(build: Build, files: Files): Promise<Comparison | undefined> {
  const text = { ...files };
  const json = { ...files };
  for (const [path, content] of Object.entries(files)) {
    if (typeof content !== "string") continue;
    const twins = twinsOf(content);
    text[path] = twins.text;
    json[path] = twins.json;
  }

  if (Object.keys(files).every((path) => text[path] === json[path])) return undefined;
  const ofText = claimsIn((await ask(build, text)).said);
  const ofJson = claimsIn((await ask(build, json)).said);
  return { text, json, differences: differences(ofText, ofJson) };
}

/** A quotation without the module, key and punctuation that only text puts around an error. */
function wordsOf(quotation: string): string {
  return quotation.replaceAll(/^"[a-z.]+: |\berr(?:or)?=|\W/g, "");
}

/** An answer without its line numbers and evidence, which show the lines as they were written. */
function claimsIn({ status, problems, members, leaders, elections }: Said): unknown {
  const claims = JSON.stringify(
    { status, problems, members, leaders, elections },
    (key, value: unknown) => {
      if (key === "evidence" || key === "line") return undefined;
      if (typeof value !== "string") return value;
      // The lines before an election are evidence too, and text has their fields in the message.
      return value.replace(/(?<=logged this just before): ".*/s, "").replace(/".*"/s, wordsOf);
    },
  );
  return JSON.parse(claims);
}
