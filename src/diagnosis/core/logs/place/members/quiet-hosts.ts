/** Finds the hosts that are named like members, but logged only routine lines. */
import type { ReadLogs } from "../../read/log-reader.ts";
import { areAlike } from "../../read/wrappers/writer-labels.ts";

/** The maximum number of members' host names with which each quiet host is compared. */
const COMPARED = 20;

/** The member-like hosts without facts or signs. Only the given `files` are considered. */
export function quietHostsIn(logs: ReadLogs, files: ReadonlySet<string>): readonly string[] {
  const hosts = new Set(
    [...logs.ends.keys()].flatMap((writer) => {
      const [file = "", host] = writer.split("\n");
      return (files.has(file) && host) || [];
    }),
  );
  if (hosts.size < 2) return [];

  const sources = new Set<string>();
  for (const all of [logs.facts, logs.signs]) for (const { source } of all) sources.add(source);
  const heard = new Set(Array.from(sources, (source) => source.split("\n")[1] ?? ""));
  const some = [...heard].slice(0, COMPARED);

  return [...hosts].filter(
    (host) =>
      !heard.has(host) &&
      some.some((each) => areAlike([host, each]) || stemOf(host) === stemOf(each)),
  );
}

/** Strips the random suffix that Kubernetes and clouds add to a name. */
function stemOf(name: string): string {
  return name.replace(/-(?=[a-z]*\d)[a-z\d]{5,}$/, "-");
}
