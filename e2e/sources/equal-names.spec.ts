/** Members with equal names are told apart all over the page. */
import { Exporter } from "../support/exporter.ts";
import { chooseInHeader } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { UUIDS, event, node, state } from "../support/wire.ts";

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

test.describe("in the lists of messages", () => {
  test.use({ hasPanel: false });

  test("a name that is too long keeps the part that differs", async ({ page, raftglass }) => {
    const nodes = ["leader", "follower", "follower"].map((words, n) =>
      Object.assign(node(n + 1, words), { commonName: "pfsd", addr: `10.0.0.${n + 1}:7000` }),
    );
    const [first = "", second = ""] = UUIDS;
    const exporter = await Exporter.open({
      greeting: [state(...nodes), event(first, second, "write-request")],
    });
    const names = page.locator(".feed-route .name");

    const expectWholeEnds = async (): Promise<void> => {
      await expect(names).toHaveText([/^pfsd.*1$/, /^pfsd.*2$/]);
      const countClipped = () =>
        names.evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length);
      await expect.poll(countClipped).toBe(0);
    };

    await page.setViewportSize({ width: 1_280, height: 720 });
    await raftglass.open(exporter.address);
    await expectWholeEnds();

    await page.setViewportSize({ width: 768, height: 1_024 });
    await expect(names, "they are whole where they fit").toHaveText([
      "pfsd@10.0.0.1",
      "pfsd@10.0.0.2",
    ]);

    await page.setViewportSize({ width: 360, height: 640 });
    await chooseInHeader(page, "Messages");
    await expectWholeEnds();
    await exporter.kill();
  });
});
