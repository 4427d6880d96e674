/** Wraps logs as scripts collect them: under their hosts, with no times but their own. */
import { groupBy } from "#viewer/core/base/index.ts";

type Entry = Readonly<Record<"host" | "text", string>>;
type Form = (entries: readonly Entry[], chance: () => number) => string;

const keyed =
  (document: (hosts: [string, string[]][]) => object): Form =>
  (entries, chance) =>
    JSON.stringify(document(byHost(entries)), undefined, chance() < 0.5 ? 0 : 2);
const byHost = (entries: readonly Entry[]): [string, string[]][] =>
  Array.from(
    groupBy(entries, ({ host }) => host),
    ([host, own]) => [host, own.map(({ text }) => text)],
  );

/** The lines, their host and all hosts each get a shape of chance, with layers around them. */
const nested: Form = (entries, chance) => {
  const oneOf = <T>(...all: T[]): T => all[Math.floor(chance() * all.length)]!;
  const layer = (): ((inner: unknown) => unknown) =>
    oneOf<(inner: unknown) => unknown>(
      (inner) => inner,
      (inner) => inner,
      (inner) => [inner],
      (qzx) => ({ qzx }),
      (got) => ({ got, note: "all went well", tries: [1, 2] }),
      (got) => ({ message: "the query is done", got }),
    );

  const linesOf = oneOf<(lines: string[]) => unknown>(
    (lines) => lines,
    (lines) => lines.join("\n"),
    (lines) => lines.map((text) => ({ text })),
    (lines) => lines.map((message, at) => ({ at, message })),
    (lines) => lines.map((text, at) => [at, text]),
  );

  const inner = layer();
  const middle = layer();
  const outer = layer();
  const key = oneOf("host", "box");

  const withHost = oneOf<(host: string, said: unknown) => unknown>(
    (host, said) => [host, said],
    (host, said) => [said, host],
    (host, said) => ({ [host]: said }),
    (host, said) => ({ [key]: host, said }),
    (host, said) => ({ said, [key]: host }),
    (host, said) => ({ said, about: { [key]: host } }),
  );

  const hosts = byHost(entries).map(([host, lines]) => [host, inner(linesOf(lines))] as const);
  const items = hosts.map(([host, said]) => middle(withHost(host, said)));
  const indent = oneOf(0, 2);
  const documents = oneOf(items, [outer(items)], [outer(Object.fromEntries(hosts))]);

  return documents.map((each) => JSON.stringify(each, undefined, indent)).join("\n");
};

export const BY_HOST: Readonly<Record<string, Form>> = {
  "any nesting": nested,
  columns: (entries, chance) => {
    const host = entries.map((each) => each.host);
    const text = entries.map((each) => each.text);
    return JSON.stringify({ text, host }, undefined, chance() < 0.5 ? 0 : 2);
  },
  "Salt's run_all": keyed((hosts) =>
    Object.fromEntries(hosts.map(([host, lines]) => [host, { pid: 7, stdout: lines.join("\n") }])),
  ),
  "Ansible's JSON": keyed((all) => {
    const hosts = all.map(
      ([host, lines]) =>
        [
          host,
          { end: "2027-01-01 10:00:00.000", stdout: lines.join("\n"), stdout_lines: lines },
        ] as const,
    );

    return {
      plays: [{ tasks: [{ hosts: Object.fromEntries(hosts), task: { name: "Get the log" } }] }],
    };
  }),
  "Ansible's debug": (entries) =>
    byHost(entries)
      .map(([host, msg]) => `ok: [${host}] => ${JSON.stringify({ msg }, undefined, 4)}`)
      .join("\n"),
  "Ansible's loop": (entries) =>
    byHost(entries)
      .map(([host, lines]) => {
        const out = { stdout: lines.join("\n"), stdout_lines: lines };
        return `ok: [${host}] => (item=raft) => ${JSON.stringify({ out }, undefined, 4)}`;
      })
      .join("\n"),
  "Ansible's -v": (entries) =>
    byHost(entries)
      .map(([host, lines]) => {
        const result = { rc: 0, stdout: `-- Log\n${lines.join("\n")}`, stdout_lines: lines };
        return `changed: [${host}] => ${JSON.stringify(result)}`;
      })
      .join("\n"),
  "CSV without a header": (entries) =>
    entries.map(({ host, text }) => `"${host}","${text.replaceAll('"', '""')}"`).join("\n"),
};
