/** What somebody sees who sends nothing but the three examples of the Export API 0.1.0, verbatim. */
import { expect, test } from "../support/fixtures.ts";

const STATE = `{
  "type":"state",
  "data": {
    "nodes": [
      {
        "uuid":"1234-abcd-5678-efgh",
        "commonName":"node-1",
        "addr":"10.0.0.1:67890",
        "state":"current|leader"
      }, {
        "uuid":"9012-ijkl-3456-mnop",
        "commonName":"node-2",
        "addr":"10.0.0.2:78901",
        "state":"inactive"
      }
    ]
  }
}`;

const NODECHANGE = `{
  "type":"nodechange",
  "data": {
    "action":"update",
    "node":{
      "uuid":"9012-ijkl-3456-mnop",
      "commonName":"node-2",
      "addr":"10.0.0.2:78901",
      "state":"follower"
    }
  }
}`;

const EVENT = `{
  "type":"event",
  "data": {
    "source":"9012-ijkl-3456-mnop",
    "target":"1234-abcd-5678-efgh",
    "details": "write-request"
  }
}`;

test.use({ hasPanel: false, permissions: ["clipboard-read", "clipboard-write"] });

test("the specification's examples read plainly, and show no election", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  const sentence = raftglass.summary.locator("p");
  exporter.greeting = [STATE];
  await raftglass.open(exporter.address);
  await expect(sentence).toHaveText("node-1 leads, but node-2 is inactive: 1 of 2 is no majority.");
  await expect(raftglass.health).toContainText("No majority: node-2 is inactive");
  await clock.pass(3_000);
  exporter.send(NODECHANGE);
  await expect(sentence).toHaveText("Connected. node-1 leads.");
  exporter.send(EVENT);
  await expect(page.getByText("write-request").first()).toBeVisible();
  await expect(raftglass.summary.getByRole("button")).toHaveText(["Messages", /^Incidents/]);
});

test("sent at once, they show no election either", async ({ raftglass, exporter }) => {
  exporter.greeting = [STATE, NODECHANGE, EVENT];
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("2 of 2 voters up");
  await expect(raftglass.summary).toContainText("Connected.");
  await expect(raftglass.summary.getByRole("button")).toHaveText(["Messages", /^Incidents/]);
});

test("they stay on the first screen, and each row opens what was sent", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  exporter.greeting = [STATE, NODECHANGE, EVENT];
  await raftglass.open(exporter.address);
  const rows = page.getByRole("region", { name: "Latest messages" }).getByRole("listitem");
  const dialog = page.getByRole("dialog", { name: "Message" });
  await expect(rows.first()).toContainText(/node-2.*node-1.*write-request/);
  await clock.pass(15_000);
  for (const [index, sent] of [EVENT, NODECHANGE, STATE, STATE].entries()) {
    await expect(rows.nth(index)).toBeInViewport({ ratio: 1 });
    await rows.nth(index).click();
    await expect(dialog.getByRole("paragraph")).toHaveText(/^As it arrived/);
    await expect(dialog.locator("pre")).toHaveText(JSON.stringify(JSON.parse(sent), null, 2));
    await dialog.getByRole("button", { name: "Copy" }).click();
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(sent);
    await page.keyboard.press("Escape");
  }
});

test("invalid frames leave a sign in the header, which leads to their reasons", async ({
  page,
  raftglass,
  exporter,
}) => {
  const sign = page.getByRole("button", { name: /invalid message/ });
  exporter.greeting = [STATE, NODECHANGE];
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");
  await expect(sign).toHaveCount(0);
  for (let count = 0; count < 8; count++) exporter.send("junk");
  await expect(sign).toHaveAccessibleName("8 invalid messages");
  await expect(raftglass.health).toContainText("node-1 leads");
  await sign.click();
  await expect(page.getByText("The frame is not JSON").first()).toBeInViewport();
});
