/** The buttons play the four stories about clients on the `etcd` of the PATH. */
import { execFileSync } from "node:child_process";
import { head, sendRaw, statusIn } from "#tests/support/server/raw-request.ts";
import { pageServer } from "../support/embedding-page.ts";
import { Command } from "../support/command.ts";
import {
  DemoStage,
  ELECTION,
  playLateCommitAndRetry,
  playStaleReadAndLoss,
} from "../support/demo-stage.ts";
import { sourceMenu } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";

// The side panel would take the place of the log.
test.use({ hasPanel: false, expected: /blocked by CORS policy/ });

let command: Command | undefined;
test.afterEach(() => command?.stop());

// Each has its own cluster, since on 3.4 more elections may follow a healed split.
for (const [story, play] of [
  ["gives a stale read, and loses an unanswered write", playStaleReadAndLoss],
  ["commits an unanswered write, and applies its retry once or twice", playLateCommitAndRetry],
] as const) {
  test(`a real etcd ${story}`, async ({ page }) => {
    test.setTimeout(3 * ELECTION.timeout);
    command = await Command.start("demo", "--etcd", "--no-chaos", "--port=0", "--export-port=0");
    const stage = new DemoStage(page, command.page);
    await stage.open();
    await expect(sourceMenu(page)).toHaveAccessibleName(/real etcd/i);
    await stage.endScript();
    await play(stage);
  });
}

test("another site's page can neither read nor write the demo's etcd", async ({ page }) => {
  const words = ["--etcd", "--nodes=1", "--no-chaos", "--port=0", "--export-port=0", "--json"];
  command = await Command.start("demo", ...words);
  const { endpoints } = JSON.parse(command.line) as { readonly endpoints: unknown };
  const member = /127\.0\.0\.1:\d+/.exec(JSON.stringify(endpoints))?.[0] ?? "";
  const etcdctl = (...call: readonly string[]): string =>
    execFileSync("etcdctl", [`--endpoints=${member}`, ...call], {
      env: { ...process.env, ETCDCTL_API: "3" },
      encoding: "utf8",
    });
  etcdctl("put", "note", "mine");

  const site = await pageServer();
  await page.goto(`http://127.0.0.1:${site.port}/`);
  const read = (path: string, body?: object): Promise<string> =>
    page.evaluate(
      async ([url, text]) => {
        const init = text === undefined ? {} : { method: "POST", body: text };
        return fetch(url, init).then(
          (answer) => answer.text(),
          () => "blocked",
        );
      },
      [`http://${member}${path}`, body && JSON.stringify(body)] as const,
    );

  const key = btoa("note");
  expect(await read("/v3/kv/range", { key })).toBe("blocked");
  expect(await read("/debug/vars")).toBe("blocked");
  await read("/v3/kv/put", { key, value: btoa("overwritten") });
  expect(etcdctl("get", "note", "--print-value-only")).toBe("mine\n");
  await site.close();

  // A site that points its own name at this machine is refused, too.
  const rebound = head({ path: "/version", host: "evil.test" });
  expect(statusIn(await sendRaw(Number(member.split(":")[1]), rebound))).toBe(421);
});
