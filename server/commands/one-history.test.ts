/** `history` and `check` say of logs and of their recording what the page does. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { etcdLine } from "#tests/support/app/logs-fixture.ts";
import { runCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";

it.each(["consul", "consul-json", "etcd-3.5-json", "nomad", "vault"])(
  "the recording of %s lists the leaders of its logs, with their terms",
  async (name) => {
    const logs = fileURLToPath(new URL(`../../tests/fixtures/logs/${name}`, import.meta.url));
    const file = join(await folderOf({}), "run.ndjson");

    const leadersIn = async (...args: string[]) => {
      const { out } = await runCommand(["history", ...args]);
      const lines = out.split("\n").filter((line) => !line.includes("one-member cluster"));
      return lines.flatMap((line) => /^ {2}\S+, term \d+: [\d:.]+/.exec(line) ?? []);
    };

    const ofLogs = await leadersIn(logs, "-o", file);
    expect(ofLogs.length).toBeGreaterThan(1);
    expect(await leadersIn(file)).toEqual(ofLogs);
  },
);

it("check finds nothing wrong with a log that is quiet for minutes", async () => {
  const lines = [
    etcdLine(0, "a1000000000000a1 became leader at term 2"),
    etcdLine(300, "compacted"),
  ];
  const { code, out } = await runCommand(["check", await folderOf({ "a.log": lines.join("") })]);
  expect([code, out]).toEqual([0, expect.stringContaining("Nothing is wrong.")]);
});
