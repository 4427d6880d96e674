/** Guesses which name of the Export API an exporter's author meant. */

/** What Raft libraries call some fields, in lower case and without separators. */
const SYNONYMS: ReadonlyMap<string, readonly string[]> = new Map([
  ["uuid", ["id", "nodeid"]],
  ["commonName", ["name", "displayname", "hostname"]],
  ["addr", ["address", "host"]],
  ["state", ["role", "status"]],
  ["nodes", ["members", "peers", "servers"]],
  ["source", ["from", "src", "sender"]],
  ["target", ["to", "dst", "dest", "destination", "receiver"]],
  ["details", ["kind", "type", "message"]],
  ["ts", ["time", "timestamp"]],
  ["seq", ["sequence"]],
  ["latencyMs", ["latency"]],
  ["term", ["currentterm"]],
  ["votedFor", ["vote"]],
  ["commitIndex", ["commit", "committed", "committedindex"]],
  ["leaderCommit", ["commitindex"]],
  ["lastApplied", ["applied", "appliedindex"]],
  ["lastLogIndex", ["lastindex"]],
  ["lastLogTerm", ["lastterm"]],
  ["electionTimeoutMs", ["electiontimeout"]],
]);
const LONGEST_NAME = 40;
/** The shortest name in which typos are guessed. In shorter ones, one letter makes another word. */
const SHORTEST_TYPO = 4;

/** Finds the name that differs only in case and separators, is a synonym, or is one typo away. */
export function meantName(written: string, names: readonly string[]): string | undefined {
  if (written.length > LONGEST_NAME) return undefined;
  const plain = written.toLowerCase().replaceAll(/[-_ ]/g, "").replace(/idx$/, "index");
  return (
    names.find((name) => name.toLowerCase() === plain) ??
    names.find((name) => SYNONYMS.get(name)?.includes(plain)) ??
    names.find((name) => name.length >= SHORTEST_TYPO && isTypo(plain, name.toLowerCase()))
  );
}

/** Whether one letter is added, missing or replaced, or two neighbours are swapped. */
function isTypo(written: string, name: string): boolean {
  let same = 0;
  while (same < name.length && written[same] === name[same]) same += 1;
  const a = written.slice(same);
  const b = name.slice(same);
  const isSwap = a[0] === b[1] && a[1] === b[0] && a.slice(2) === b.slice(2);
  return isSwap || a.slice(1) === b || a === b.slice(1) || a.slice(1) === b.slice(1);
}
