/** Members with equal names are told apart all over the page. */
import { Exporter } from "../support/exporter.ts";
import { expect, test } from "../support/fixtures.ts";
import { node, state } from "../support/wire.ts";

test("three members called “desktop” get their ports", async ({ page, raftglass }) => {
  const nodes = ["current|leader", "follower", "inactive"].map((words, n) =>
    Object.assign(node(n + 1, words), { commonName: "desktop", addr: `127.0.0.1:${7001 + n}` }),
  );
  const exporter = await Exporter.open({ greeting: [state(...nodes)] });
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("desktop:7001 leads");
  await expect(raftglass.summary).toContainText("desktop:7003 is down");
  await expect(page.locator("body")).not.toContainText(/desktop(?!:)/);
  await exporter.kill();
});
