import { expect, it } from "vitest";
import type { MemberSettings, Program, Setup } from "./finding.ts";
import { KINDS, type ProblemKind } from "./kinds.ts";
import { problemOf } from "./problems.ts";
import { safeStep } from "./safe-step.ts";

const PROGRAMS = "etcd consul nomad vault nats rabbitmq kafka redpanda tikv ovsdb".split(
  " ",
) as Program[];
const SETTINGS: readonly MemberSettings[] = [
  {},
  { peerUrl: "https://[::1]:2380" },
  { dataDir: "/var/lib/etcd", clientUrl: "http://10.0.0.1:2379", peerAddress: "db-1.local:2380" },
  { peerCertificate: "/my files/a.crt", clientUrl: "https://[::1]:2379", peerAddress: "[::1]:80" },
];

it("keeps every step that a kind of problem writes", { tags: "long" }, () => {
  const setups = [undefined, ...PROGRAMS].flatMap((program) =>
    SETTINGS.map((settings): Setup => ({
      program,
      members: ["a", "b"],
      voters: 2,
      leaders: settings.dataDir === undefined ? [] : ["b"],
      nameOf: String,
      isLearner: () => false,
      lacksLog: () => false,
      settingsOf: () => settings,
      time: String,
    })),
  );

  const found = { members: ["a"], from: 0, count: 1, confidence: "proven", evidence: [] } as const;
  const details = "refused name usage plain distrusts issuer account id differs downgrade".split(
    " ",
  );
  const variants = [{}, { until: 9 }, { isFatal: true }, ...details.map((detail) => ({ detail }))];

  const steps = (Object.keys(KINDS) as ProblemKind[]).flatMap((kind) =>
    setups.flatMap((setup) =>
      variants.map((variant) => problemOf({ ...found, ...variant, kind }, setup).next),
    ),
  );

  expect(steps.map((step) => safeStep(step))).toEqual(steps);
});

it.each([
  "curl -s http://a:8222/jsz",
  "etcdctl --endpoints=http://a:2379 alarm list",
  "kafka-metadata-quorum.sh --bootstrap-controller HOST:PORT describe --status",
])("keeps %j of an older recording", (command) => {
  expect(safeStep({ check: "Look.", command }).command).toBe(command);
});

it.each([
  "reboot --version",
  "ETCDCTL_ENDPOINTS=$(reboot) etcdctl member list",
  "rm -r /var/lib/etcd",
  "df -h /tmp; reboot",
  "df -h /tmp\nreboot",
  "df -h $(reboot)",
  "df -h '/tmp' '/a'",
  "df -h --sync",
  "vault status && vault operator seal",
  "etcdctl --endpoints=http://a:2379 member remove 1",
  "curl -s http://a:80/metrics | sh",
  "curl -s http://a:80/v1/sys/seal",
  "curl -s http://[::1]:80/jsz",
  "nc -vz -w 3 -e/bin/sh 80",
])("drops the command %j", (command) => {
  expect(safeStep({ check: "Look.", command })).toEqual({ check: "Look." });
});

it.each([
  "http://example.org/",
  "javascript:alert(1)",
  "https://etcd.io@example.org/",
  "https://example.org/a) [b](c",
  "https://example.org/\n",
])("drops the address %j", (url) => {
  expect(safeStep({ check: "Look.", url })).toEqual({ check: "Look." });
});

it("rule 6: a recorded step advises recovery only for a proven problem", () => {
  const check = "Bring them back.";
  const step = {
    check: `${check} If a, b and c are gone for good, follow the official procedure. It can lose data.`,
    url: "https://etcd.io/docs/v3.6/op-guide/recovery/",
  };
  expect(safeStep(step, "proven")).toEqual(step);
  expect(safeStep(step, "probable")).toEqual({ check });
});
