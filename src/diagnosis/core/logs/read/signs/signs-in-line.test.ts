import { describe, expect, it } from "vitest";
import { LogReader } from "../log-reader.ts";
import { WordSearch } from "../search/word-search.ts";
import { ANY_SYSTEM, SYSTEMS } from "../systems/index.ts";
import { failedConnection, tellsOf } from "../sign.ts";

const timed = (line: string, second = 0) => {
  const time = new Date(Date.UTC(2026, 2, 10) + second * 1_000).toISOString();
  return line.startsWith("{") ? `{"ts":"${time}",${line.slice(1)}\n` : `${time} ${line}\n`;
};

function signsOf(text: string) {
  const reader = new LogReader(2026);
  const file = reader.open("a.log");
  file.add(text);
  file.end();
  return reader.result.signs;
}

const kindsOf = (line: string) => signsOf(timed(line)).map(({ sign }) => sign.kind);

describe("a telling line", () => {
  const all = [...SYSTEMS.flatMap(({ signs = [] }) => signs), ...ANY_SYSTEM];

  it.each(all.map((line) => [...line.sample, line]))("shows %s: %s", (kind, line, { words }) => {
    const own = new WordSearch([[1, words]]).linesIn(new TextEncoder().encode(`${line}\n`));
    expect(own.marks).toBe(1);
    expect(kindsOf(line)).toContain(kind);
  });

  it.each([
    [/^peer (\w+) was removed/, ["was removed"]],
    [/^(?:a long optional part )?disk full|no space/, ["disk full", "no space"]],
    [/lost leaders? \(term [(|]\d+\)/, ["lost leader"]],
  ])("of the pattern %s is searched for by %j", (pattern, words) => {
    expect(tellsOf("crash", { sample: "", pattern }).words).toEqual(words);
  });

  it.each([
    "[WARN] agent: failed to watch the folder: inotify_add_watch: no space left on device",
    "[INFO] http: panic serving 10.0.0.9:51234: runtime error",
    '{"level":"warn","msg":"rejected connection on client endpoint","error":"x509: expired"}',
    '{"level":"info","msg":"sending database snapshot to client"}',
    '[ERROR] agent: failed to sync: error="rpc error making call: No cluster leader"',
    '{"level":"warn","msg":"retrying of unary invoker failed","error":"etcdserver: no leader"}',
    "status.go:71] apiserver received an error: etcdserver: request timed out",
    '{"msg":"request stats","time spent":"9s","response type":"/v3lockpb.Lock/Lock"}',
    "INFO: a1 [logterm: 4, index: 9, vote: a1] rejected MsgVote from b2 [logterm: 4, index: 9]",
  ])("is not %s", (line) => {
    expect(kindsOf(line)).toEqual([]);
  });

  it(
    "is counted when it repeats for a day, and few of its lines are kept",
    { tags: "long" },
    () => {
      const line = "W | rafthttp: health check for peer fd422379fda50e48 could not connect: EOF";
      const signs = signsOf(
        Array.from({ length: 20_000 }, (_, at) => timed(line, 5 * at)).join(""),
      );
      expect(signs.reduce((sum, { count }) => sum + count, 0)).toBe(20_000);
      expect(signs.length).toBeLessThan(2_500);
    },
  );
});

describe("the error of a connection", () => {
  it.each([
    ["dial tcp 10.0.0.3:2380: connect: connection refused", "refused"],
    ["dial tcp 10.0.0.3:2380: i/o timeout", "timed out"],
    ["dial tcp 10.0.0.3:2380: connect: no route to host", "no route"],
    ["dial tcp: lookup etcd-2 on 10.96.0.10:53: no such host", "unknown host"],
    ["dial tcp: lookup etcd-2 on 10.96.0.10:53: read udp: connection refused", "unknown host"],
    ["read: connection reset by peer", "closed"],
    ["remote error: tls: internal error", undefined],
  ])("%s is %s", (error, fault) => {
    expect(failedConnection("c", error)).toMatchObject({ kind: "unreachable", fault });
  });

  it("says whose certificate is rejected", () => {
    expect(failedConnection("c", "x509: certificate has expired")).toEqual(
      expect.not.objectContaining({ isOwn: true }),
    );
    expect(failedConnection("c", "remote error: tls: bad certificate")).toMatchObject({
      kind: "certificate",
      isOwn: true,
    });
  });
});
