/** Real logs that went through grep may say less than the whole, but nothing else. */
import { expect, it } from "vitest";
import {
  changeLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../support/server/log-samples.ts";

const WARNINGS = /warn|err|WRN/i;

function answerTo(folder: string, search: RegExp, prefix?: (file: string) => string): string {
  const logs = changeLines(sampleLogs(folder), (line) => (search.test(line) ? line : []));
  const named = Object.entries(logs).map(
    ([file, lines]) => [file, lines.map((line) => (prefix?.(file) ?? "") + line)] as const,
  );
  return terminalTextOf(readLines(Object.fromEntries(named))).replaceAll(/\s+/g, " ");
}

it.each(["etcd-crash", "consul-churn", "nats-other-cluster", "vault-sealed"])(
  "the warnings of a repaired %s show no outage",
  (folder) => {
    expect(answerTo(`repaired/${folder}`, /warn|error|WRN|ERR/i)).toMatch(
      /^(?:Last reported: [^.]+\. )?Leaders? not known\. If only warnings were kept/,
    );
  },
);

it("a member that warns well after its shutdown is back", () => {
  const text = answerTo("outages/etcd-warnings-of-restarts", WARNINGS);
  expect(text).toContain("e1 was shut down at 06:52:08. It was back by 06:52:23.");
  expect(text).not.toContain("too few");
});

it.each([
  ["outages/nospace-a", /leader/],
  ["outages/nospace-a", /raft(?!glass)/],
  ["outages/cluster-token-a", /leader|elect/i],
  ["repaired/vault-sealed", /leader/i],
  ["nats", /leader/i],
])("%s is not healthy by its lines with %s", (folder, search) => {
  const text = answerTo(folder, search);
  expect(text).not.toMatch(/^Healthy/);
  expect(text).toContain("those left out may show a problem");
});

it("a word in the name of every host is no search", () => {
  const host = (file: string) => `electra-${file.replace(".log", "")}  | `;
  expect(answerTo("repaired/etcd-crash", /./, host)).toMatch(/^Healthy/);
});

it("a known cause comes first, as what was last reported", () => {
  expect(answerTo("repaired/etcd-crash", WARNINGS)).toMatch(
    /^Last reported: [^.]+\. Leader not known/,
  );
});
