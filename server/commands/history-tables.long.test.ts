/** A table gives the same answer however it was saved, and its columns name pods and hosts. */
import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { runCommand } from "#tests/support/server/run-command.ts";

const SAMPLE = new URL("../../tests/fixtures/released/0.1.0-c/export.csv", import.meta.url);
const ROWS = readFileSync(SAMPLE, "utf8").replace(/.*\r?\n/, "");

/** Without line numbers. In `row`, `$1` is the time and `$2` the pod. */
async function answerTo(header: string, row = "$1,$2,"): Promise<unknown> {
  const input = Readable.from([`${header}\n${ROWS.replace(/^(.*?),(.*?),/gm, row)}`]);
  const { out } = await runCommand(["history", "-", "--json"], { input });
  return JSON.parse(out, (key, value: unknown) => (key === "evidence" ? undefined : value));
}

test.each([
  ["Outage of 2 March,,\n,,\nTime,pod,Line"],
  ["Raft leader election at 09:00:59\nExported 2026-03-04 10:00:00\n\nTime,pod,Line\n"],
  ["Logs,,\nTime,pod,Line"],
  ["When,Source,Text\nTime,pod,Line"],
  ["Time,pod,Line\n(UTC),name,JSON"],
  ["Time,Kubernetes,Line\n,pod,"],
  ['"Time\n(UTC)",pod,Line'],
  ["Time, pod, Line"],
  ["Time, pod, Line", "$1, $2, "],
  ["Time,pod,Line", "$1, $2, "],
  ['Outage\n"Time" ; "pod" ; "Line"', '"$1" ; "$2" ; '],
])("%j gives the clean file's answer", async (header: string, row?: string) => {
  const answer = await answerTo(header, row);
  expect(answer).toMatchObject({ problems: [{ kind: "disk-full", members: ["m0"] }] });
  expect(answer).toEqual(await answerTo("Time,pod,Line"));
});

test.each(["host", "kubernetes.host", "k8s.node.name"])("%s is the pod's host", async (key) => {
  expect(await answerTo(`Time,${key},pod,Line`, "$1,under-$2,$2,")).toMatchObject({
    members: ["m0", "m1", "m2"].map((name) => ({ name, host: `under-${name}` })),
  });
});

test("a pod is no host", async () => {
  expect(await answerTo("Time,hostname,pod,Line", "$1,$2,$2,")).not.toHaveProperty(
    "members.0.host",
  );
});
