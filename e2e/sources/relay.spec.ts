/** A page behind a relay: one exporter, two viewers, cuts and restarts, and no frame lost. */
import { once } from "node:events";
import { type AddressInfo, type Socket, connect, createServer } from "node:net";
import type { Page, WebSocket } from "@playwright/test";
import { Command } from "../support/command.ts";
import { Exporter } from "../support/exporter.ts";
import { expect, test } from "../support/fixtures.ts";
import { Raftglass } from "../support/raftglass.ts";
import { FIVE, UUIDS, event, node, nodechange, state } from "../support/wire.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";

const [ONE = "", TWO = ""] = UUIDS;

function relayOf(exporter: Exporter, exportPort = 0, ...more: readonly string[]): Promise<Command> {
  const words = ["relay", exporter.address, "--port", "0", "--export-port", `${exportPort}`];
  return Command.start(...words, ...more);
}

interface Header {
  readonly type: string;
  readonly epoch: string;
  readonly seq: number;
  readonly why?: string;
  readonly lengths?: readonly number[];
}

/** What the page hears in the relay's sub-protocol: the headers of all packets, in order. */
function receivedHeaders(page: Page): Header[] {
  const headers: Header[] = [];
  page.on("websocket", (socket: WebSocket) => {
    socket.on("framereceived", ({ payload }) => {
      const [header = "", ...rest] = payload.toString().split("\n");
      if (rest.length > 0) headers.push(JSON.parse(header) as Header);
    });
  });
  return headers;
}

/** The numbers of all frames in them. */
function numbersIn(headers: readonly Header[]): number[] {
  return headers
    .filter(({ type }) => type === "frames")
    .flatMap(({ seq, lengths = [] }) => lengths.map((_, index) => seq + index));
}

/** A way to that port that can be cut. */
async function cuttable(port: number): Promise<{ port: number; cut(): void; close(): void }> {
  const sockets = new Set<Socket>();
  const server = createServer((near) => {
    const far = connect(port, "127.0.0.1");
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(from);
      from.on("error", () => {}).on("close", () => to.destroy());
      from.pipe(to);
    }
  });

  server.listen(0, "127.0.0.1");
  await once(server, "listening");

  const cut = (): void => {
    for (const socket of sockets) socket.destroy();
    sockets.clear();
  };

  return {
    port: (server.address() as AddressInfo).port,
    cut,
    close() {
      cut();
      server.close();
    },
  };
}

test("two viewers at once see one exporter live, in batches that they chose", async ({
  page,
  another,
  exporter,
}) => {
  const relay = await relayOf(exporter);
  const headers = receivedHeaders(page);
  exporter.beat();
  const first = new Raftglass(page, relay.page);
  await first.show("");
  await another.show(relay.stream);

  for (const viewer of [first, another]) {
    await expect(viewer.badge).toHaveText("live");
    await expect(viewer.health).toContainText("node-1 leads");
  }

  expect(exporter.attempts).toBe(1);
  expect(headers[0]).toMatchObject({ type: "state", why: "joined" });
  await expect.poll(() => numbersIn(headers).length).toBeGreaterThan(20);

  exporter.send(nodechange("update", node(1, "inactive")), nodechange("update", node(2, "leader")));
  for (const viewer of [first, another]) await expect(viewer.health).toContainText("node-2 leads");
  await relay.stop();
});

test("a cut is healed without a gap: what happened meanwhile is there", async ({
  page,
  raftglass,
  exporter,
}) => {
  const relay = await relayOf(exporter);
  const proxy = await cuttable(Number(relay.exporter.split(":")[1]));
  const headers = receivedHeaders(page);
  await raftglass.show(`ws://127.0.0.1:${proxy.port}/?token=${relay.token}`);
  exporter.send(event(ONE, TWO, "before the cut"));
  await raftglass.tab(pageText.panels.titles.events);
  await expect(raftglass.feed.filter({ hasText: "before the cut" })).toHaveCount(1);

  proxy.cut();
  exporter.send(event(ONE, TWO, "during the cut"), nodechange("update", node(3, "candidate")));
  await expect(raftglass.feed.filter({ hasText: "during the cut" })).toHaveCount(1);
  exporter.send(event(ONE, TWO, "after the cut"));
  await expect(raftglass.feed.filter({ hasText: "after the cut" })).toHaveCount(1);
  await expect(raftglass.feed.filter({ hasText: "before the cut" })).toHaveCount(1);

  const numbers = numbersIn(headers);
  expect(numbers).toEqual(numbers.map((_, index) => (numbers[0] ?? 0) + index));

  expect(headers.filter(({ type }) => type === "state").map(({ why }) => why)).toEqual([
    "joined",
    "resumed",
  ]);

  await raftglass.tab(pageText.panels.titles.protocol);
  await expect(
    raftglass.page.getByRole("tabpanel", { name: pageText.panels.titles.protocol }),
  ).toContainText("nodechange");
  proxy.close();
  await relay.stop();
});

test("a relay that is restarted is found again, and its numbers begin anew", async ({
  page,
  raftglass,
  exporter,
}) => {
  const first = await relayOf(exporter, 0, "--no-token");
  const headers = receivedHeaders(page);
  await raftglass.show(first.exporter);
  const port = Number(first.exporter.split(":")[1]);
  await first.stop("SIGKILL");
  await expect(raftglass.badge).toHaveText(/offline|unreachable|connecting/);

  // While nobody looked, another one was elected.
  exporter.greeting = [state(...FIVE.map((_, i) => node(i + 1, i === 2 ? "leader" : "follower")))];
  const second = await relayOf(exporter, port, "--no-token");
  await expect(raftglass.health).toContainText("node-3 leads");
  await expect.poll(() => new Set(headers.map(({ epoch }) => epoch)).size).toBe(2);
  expect(exporter.mostAtOnce).toBe(1);
  await second.stop();
});

test("a relay says when it has no exporter; a silent restart is one outage", async ({
  page,
  another,
  exporter,
}) => {
  await exporter.kill();
  const relay = await relayOf(exporter);
  const raftglass = new Raftglass(page, relay.page);
  await raftglass.open();
  await expect(raftglass.banner).toContainText(/The relay at \S+ is not connected to its exporter/);
  const first = await Exporter.open({ port: exporter.port });
  first.beat();
  await expect(raftglass.health).toContainText("node-1 leads");
  await raftglass.tab(pageText.panels.titles.incidents);
  const outages = page.getByRole("tabpanel").getByText(/^No connection for/);
  const before = await outages.count();

  await first.kill();
  await expect(raftglass.summary).toContainText("is not connected to its exporter");
  await expect(raftglass.health).toContainText("Last known: node-1 led");

  // Nor is it live for a page that is opened meanwhile.
  await another.show(relay.stream);
  for (const viewer of [raftglass, another]) await expect(viewer.badge).toHaveText("offline");
  const next = await Exporter.open({ port: exporter.port, greeting: [] });
  await expect(raftglass.badge).toHaveText("waiting");
  await expect(raftglass.health).toContainText("Last known: node-1 led");
  await expect(outages).toHaveCount(before + 1);
  next.send(state(...FIVE.map((_, i) => node(i + 1, i === 1 ? "leader" : "follower"))));
  next.beat();

  for (const viewer of [raftglass, another]) {
    await expect(viewer.badge).toHaveText("live");
    await expect(viewer.health).toContainText("node-2 leads");
  }

  await relay.stop();
  await next.kill();
});
