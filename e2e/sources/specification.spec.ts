/**
 * Goes through the Export API 0.1.0 with an exporter that uses no extension: its three examples
 * verbatim, each row of its tables, and the readings that it leaves open.
 */
import type { Page } from "@playwright/test";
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
  await expect(sentence).toHaveText("node-2 is back. node-1 leads.");
  exporter.send(EVENT);
  await expect(page.getByText("write-request").first()).toBeVisible();
  await expect(raftglass.summary.getByRole("button")).toHaveText(["Messages", /^Incidents/]);
});

test("sent at once, they show no election either", async ({ raftglass, exporter }) => {
  exporter.greeting = [STATE, NODECHANGE, EVENT];
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("2 of 2 voters up");
  await expect(raftglass.summary.locator("p")).toHaveText("node-2 is back. node-1 leads.");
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

type Uuid = string | number;

function node(uuid: Uuid, state: string): object {
  return { uuid, commonName: `node-${uuid}`, addr: `host-${uuid}:4000`, state };
}

function stateOf(...nodes: readonly object[]): string {
  return JSON.stringify({ type: "state", data: { nodes } });
}

function change(action: string, changed: object): string {
  return JSON.stringify({ type: "nodechange", data: { action, node: changed } });
}

function event(source: Uuid, target: Uuid, details: unknown): string {
  return JSON.stringify({ type: "event", data: { source, target, details } });
}

const THREE = stateOf(node("a", "current|leader"), node("b", "follower"), node("c", ""));

function drawnNames(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => window.raftglass.names.map(({ name }) => name).toSorted());
}

test("a host without a port means the default port, 10100", async ({ page, raftglass }) => {
  // That port may be in use on this machine, so the browser's socket is answered in its place.
  await page.routeWebSocket(/^ws:\/\/127\.0\.0\.1:10100\//, (socket) => socket.send(THREE));
  await raftglass.open("127.0.0.1");
  await expect(raftglass.health).toContainText("node-a leads");
});

test.describe("the tables", () => {
  test.use({ hasPanel: true });

  test("Data: state, each action of nodechange, and event", async ({
    page,
    raftglass,
    exporter,
  }) => {
    await test.step("state is sent on connecting, and lists the nodes", async () => {
      exporter.greeting = [THREE];
      await raftglass.show(exporter.address, 3);
      expect(await drawnNames(page)).toEqual(["node-a", "node-b", "node-c"]);
    });

    await test.step("add", async () => {
      exporter.send(change("add", node("d", "follower")));
      await expect.poll(() => drawnNames(page)).toContain("node-d");
    });

    await test.step("update", async () => {
      exporter.send(change("update", node("d", "inactive")));
      await expect(raftglass.row("node-d")).toContainText(/inactive/i);
    });

    await test.step("delete", async () => {
      exporter.send(change("delete", node("d", "inactive")));
      await expect.poll(() => drawnNames(page)).not.toContain("node-d");
    });

    await test.step("a later state replaces the nodes", async () => {
      exporter.send(stateOf(node("a", "current|leader"), node("b", "")));
      await expect.poll(() => drawnNames(page)).toEqual(["node-a", "node-b"]);
    });

    await test.step("event has a source, a target and details", async () => {
      exporter.send(event("b", "a", "chmod"));
      await raftglass.tab("Messages");
      await expect(raftglass.feed.first()).toContainText(/node-b→.{0,4}node-achmod/);
    });
  });

  test("Node: each field, and each state", async ({ page, raftglass, exporter }) => {
    exporter.greeting = [THREE];
    await raftglass.show(exporter.address, 3);

    for (const [state, shown] of [
      ["inactive", /inactive/i],
      ["", /follower/i],
      ["candidate", /candidate/i],
      ["follower", /follower/i],
    ] as const) {
      await test.step(`state "${state}"`, async () => {
        exporter.send(change("update", node("b", state)));
        await expect(raftglass.row("node-b")).toContainText(shown);
      });
    }

    await test.step("leader, and current in either order", async () => {
      await expect(raftglass.row("node-a")).toContainText(/leader/i);
      exporter.send(change("update", node("a", "follower|current")));
      exporter.send(change("update", node("b", "leader")));
      await expect(raftglass.health).toContainText("node-b leads");
      await expect(raftglass.row("node-a")).toContainText(/follower/i);
      await expect(raftglass.row("node-a")).toContainText(/current/i);
      await expect(raftglass.row("node-b")).not.toContainText(/current/i);
    });

    await test.step("uuid identifies the node, while commonName and addr change", async () => {
      const renamed = { uuid: "c", commonName: "attic", addr: "10.0.0.2:78901", state: "" };
      exporter.send(change("update", renamed));
      await expect.poll(() => drawnNames(page)).toEqual(["attic", "node-a", "node-b"]);
      await expect(raftglass.row("attic")).toContainText("10.0.0.2:78901");
    });
  });
});

test("any framing: binary frames, several lines, numeric uuids and null", async ({
  page,
  raftglass,
  exporter,
}) => {
  exporter.greeting = [];
  await raftglass.open(exporter.address);
  await expect.poll(() => exporter.viewers).toBe(1);
  exporter.send(Buffer.from(`${STATE}\n${NODECHANGE}\n${EVENT}\n`));
  await expect(raftglass.health).toContainText("2 of 2 voters up");

  await page
    .getByRole("listitem")
    .filter({ hasText: /node-2.*write-request/ })
    .click();

  await expect(page.getByRole("dialog").locator("pre")).toHaveText(
    JSON.stringify(JSON.parse(EVENT), null, 2),
  );
  await page.keyboard.press("Escape");

  const lines = [
    stateOf(node(0, "follower"), { ...node(7, "candidate"), addr: null }),
    '{"type":"event","data":',
    change("update", node("7", "leader")),
    event(7, 0, null),
  ];

  exporter.send(lines.join("\r\n"));
  await expect(raftglass.health).toContainText("node-7 leads");
  await expect.poll(() => drawnNames(page)).toEqual(["node-0", "node-7"]);
  await expect(page.getByRole("button", { name: "1 invalid message" })).toBeVisible();
});

test("any details: one row and one label for a kind, with its latest values", async ({
  page,
  raftglass,
  exporter,
}) => {
  const rows = page.getByRole("region", { name: "Latest messages" }).locator(".feed-row .kind");
  const labels = (): Promise<readonly string[]> => page.evaluate(() => window.raftglass.plates);
  exporter.greeting = [THREE];
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-a leads");

  for (let index = 0; index <= 8; index++) {
    exporter.send(event("a", "b", `append-entries index=${index}`));
  }

  await expect(rows).toHaveText(["append-entries index=8"]);
  await expect.poll(labels).toEqual(["append-entries index=8"]);
  exporter.send(event("a", "b", { type: "append-entries", index: 9 }));
  await expect(rows).toHaveText(['{"type":"append-entries","index":9}']);
  await expect.poll(labels).toEqual(["append-entries index=9"]);
  // A label fades in real time, so the three that must stand together are sent together.
  exporter.send(event("a", "b", { type: "append-entries", index: 9 }));
  exporter.send(event("c", "a", "mkdir /a"), event("c", "a", "mkdir /b"));
  exporter.send(event("b", "c", 41), event("b", "c", 42));
  await expect
    .poll(async () => (await labels()).toSorted())
    .toEqual(["42", "append-entries index=9", "mkdir /b"]);
  await expect(rows).toHaveCount(3);
  exporter.send(event("c", "a", { op: "mkdir", password: "hunter22" }));
  await expect(rows.filter({ hasText: "mkdir" })).toHaveText('{"op":"mkdir","password":"***"}');
  await expect(page.getByRole("button", { name: /invalid message/ })).toHaveCount(0);
});
