/**
 * Clusters and states of the page, always the same: `on-top.ts` asks what covers what in them,
 * and `npm run verify -- screenshots` takes their pictures.
 */
import { type Page } from "@playwright/test";
import { expect } from "./fixtures.ts";
import type { Exporter } from "./exporter.ts";
import { playButton } from "./find.ts";
import type { Raftglass } from "./raftglass.ts";
import { type WireNode, event, nodechange, state } from "./wire.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { shareText } from "#workbench/app/share/export.text.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";
import { later } from "./page-clock.ts";
import { withLeader } from "./classroom.ts";

/** More than these only listen. */
const MOST_VOTERS = 15;
const BEAT_MS = 500;

export const NAMES = {
  long: (number: number) => `raft-eu-central-1b-storage-and-ledger-${number}.prod.example`,
  /** They share no beginning that could be left out. */
  different: (number: number) => `${"abcde"[number % 5]}-storage-and-ledger-${number}`,
  foreign: (number: number) =>
    ["Zürich-北", "מרכז", "मुंबई", "São-Paulo", "Ελλάδα"][number % 5] ?? "",
};

/** node-1 leads. */
export function nodesOf(count: number, nameOf = (number: number) => `node-${number}`) {
  return Array.from({ length: count }, (_, index): WireNode => {
    const number = index + 1;
    const role = number === 1 ? "current|leader" : "follower";
    return {
      uuid: `node-${number}`,
      commonName: nameOf(number),
      addr: `10.0.${Math.floor(number / 250)}.${number % 250}:9000`,
      state: number > MOST_VOTERS ? `${role}|learner` : role,
      raft: { term: 26 },
    };
  });
}

export interface OpenPage {
  readonly page: Page;
  readonly raftglass: Raftglass;
  readonly exporter: Exporter;
  readonly nodes: readonly WireNode[];
}

const heartbeatsFrom = (leader: WireNode, nodes: readonly WireNode[]): readonly string[] =>
  nodes
    .filter((node) => node !== leader && node.state !== "inactive")
    .slice(0, 40)
    .flatMap(({ uuid }) => [
      event(leader.uuid, uuid, "heartbeat"),
      event(uuid, leader.uuid, "heartbeat-reply"),
    ]);

async function calm({ page, raftglass, exporter, nodes }: OpenPage): Promise<void> {
  const [leader] = nodes;
  if (leader === undefined) return;
  exporter.greeting = [state(...nodes)];
  exporter.beat(BEAT_MS, () => heartbeatsFrom(leader, nodes));
  await raftglass.open(exporter.address);
  await expect(page.getByRole("banner")).toContainText("leads");
  await raftglass.complete();
}

const vote = (nodes: readonly WireNode[]): readonly string[] =>
  nodes.slice(2, MOST_VOTERS).map(({ uuid }) => event(nodes[1]?.uuid ?? "", uuid, "request-vote"));

/** The leader goes down, and node-2 asks for votes. */
async function noLeader(opened: OpenPage): Promise<void> {
  await calm(opened);
  const { exporter, nodes, page } = opened;
  exporter.send(nodechange("update", { uuid: nodes[0]?.uuid ?? "", state: "current|inactive" }));
  exporter.send(
    nodechange("update", { uuid: nodes[1]?.uuid ?? "", state: "candidate", raft: { term: 27 } }),
  );
  exporter.beat(BEAT_MS, () => vote(nodes));
  await expect(page.getByRole("banner")).toContainText(/No leader for \d/);
}

async function twoLeaders(opened: OpenPage): Promise<void> {
  await calm(opened);
  const { exporter, nodes, page } = opened;
  const second = nodes[1] ?? nodes[0];
  if (second === undefined) return;
  exporter.send(nodechange("update", { uuid: second.uuid, state: "leader", raft: { term: 27 } }));
  exporter.beat(BEAT_MS, () => heartbeatsFrom(second, nodes.slice(1)));
  await expect(page.getByRole("banner")).toContainText(/two leaders|claim to lead/i);
}

/** node-2 leads again, and the page shows what happened while there was no leader. */
async function past(opened: OpenPage): Promise<void> {
  await noLeader(opened);
  const { exporter, nodes, page } = opened;
  const [, leader] = nodes;
  if (leader === undefined) return;

  exporter.send(nodechange("update", { uuid: leader.uuid, state: "leader", raft: { term: 27 } }));
  exporter.beat(BEAT_MS, () => heartbeatsFrom(leader, nodes.slice(1)));
  await expect(page.getByRole("banner")).toContainText("node-2 leads");
  await playButton(page).press("PageUp");
  await playButton(page).press("PageUp");
  await expect(page.getByRole("button", { name: timeText.goLive }).first()).toBeVisible();

  // Two of five: a chip tells of it.
  if (nodes.length !== 5) return;
  const down = nodes.slice(2, 4);
  exporter.send(...down.map(({ uuid }) => nodechange("update", { uuid, state: "inactive" })));
  await expect(page.getByRole("button", { name: /^Now: / })).toBeVisible();
}

async function paused(opened: OpenPage): Promise<void> {
  await calm(opened);
  await playButton(opened.page).click();
  await expect(opened.page.getByRole("button", { name: timeText.goLive }).first()).toBeVisible();
}

async function silent(opened: OpenPage): Promise<void> {
  await calm(opened);
  opened.exporter.quiet();
  opened.exporter.send(nodechange("update", { uuid: "node-1" }), later(7_000));
  await expect(opened.page.getByRole("banner")).toContainText(/no data|silent/i);
}

async function recording({ raftglass }: OpenPage): Promise<void> {
  await raftglass.openRecording();
  await raftglass.complete();
}

async function simulation({ raftglass }: OpenPage): Promise<void> {
  await withLeader(raftglass);
  await raftglass.complete();
}

async function sharing(opened: OpenPage): Promise<void> {
  await calm(opened);
  const { page } = opened;
  const button = page.getByRole("button", { name: headerText.share });
  if (await button.isVisible()) {
    await button.click();
  } else {
    // On a phone.
    await page.getByRole("button", { name: headerText.more.name, exact: true }).click();
    await page.getByRole("menuitem", { name: headerText.share }).click();
  }

  await expect(page.getByRole("complementary", { name: shareText.title })).toBeVisible();
}

async function pointed(opened: OpenPage): Promise<void> {
  await calm(opened);
  const { x, y } = await opened.raftglass.pointOf(opened.nodes[1]?.uuid ?? "");
  await opened.page.mouse.move(x, y);
}

export const STATES = {
  calm,
  "no leader": noLeader,
  "two leaders": twoLeaders,
  past,
  paused,
  silent,
  recording,
  simulation,
  sharing,
  pointed,
} satisfies Readonly<Record<string, (opened: OpenPage) => Promise<void>>>;
