/**
 * Five real pfsd daemons' recordings of a partition are played over sockets. The page's thread is
 * blocked while the majority elects a leader, and again while the cut heals. Time passes for real.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "@playwright/test";
import { instant } from "#viewer/core/base/index.ts";
import { ExporterStream } from "#workbench/core/stream/merge/exporter-stream.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import { readHost } from "#tests/support/pfsd-runs.ts";
import { toldOthersElected } from "#tests/support/core/wins.ts";
import { Command } from "../support/command.ts";
import { Exporter } from "../support/exporter.ts";
import { health } from "../support/find.ts";

/** The leader, host-5, is cut off with host-1. */
const HOSTS = [1, 2, 3, 4, 5];
/** In milliseconds from the win of host-2. The cut heals 19 s later. */
const PLAYED = { from: -6_000, until: 27_000 };
const STALLS = [
  { from: -1_000, until: 3_500 },
  { from: 18_000, until: 22_500 },
];

test("a page that stalls at a win and at a healing tells both at their true times", async ({
  page,
  context,
}) => {
  test.slow();
  await context.addInitScript(() => localStorage.setItem("raftglass.panel.live", "true"));
  const hosts = await Promise.all(HOSTS.map(openHost));
  const lines = hosts
    .flatMap((host) => host.lines.map((line) => ({ ...line, play: host.play })))
    .toSorted((a, b) => a.time - b.time);
  const win = lines.find(({ message }) => isWin(message))!;
  const between = (from: number, until: number) =>
    lines.filter(({ time }) => time >= win.time + from && time < win.time + until);
  for (const { message, play } of between(-Infinity, PLAYED.from)) play(message, undefined);
  const addresses = hosts.map(({ exporter }) => exporter.address);
  const command = await Command.start("show", ...addresses, "--port=0", "--export-port=0");
  try {
    await page.goto(command.page);
    await expect.poll(() => hosts.every(({ exporter }) => exporter.viewers === 1)).toBe(true);
    await expect(health(page)).toContainText("host-5");
    const wonAt = Date.now() - PLAYED.from;
    const headers = await health(page).evaluateHandle(stallAndWatch, { wonAt, stalls: STALLS });
    const shift = wonAt - win.time;
    for (const { time, message, play } of between(PLAYED.from, PLAYED.until)) {
      if (time + shift > Date.now()) await sleep(time + shift - Date.now());
      play(message, message.ts! + shift);
    }

    // Keep-alives, so that a slow test doesn't read the cards of a silent source.
    for (const { exporter, keepAlive } of hosts) exporter.beat(250, () => [keepAlive()]);

    await expect(health(page)).toContainText("No problems");
    const shown = await headers.jsonValue();
    const whileSplit = shown.filter(({ at }) => at > STALLS[0]!.until && at < STALLS[1]!.from);
    expect(whileSplit.at(-1)?.text).toMatch(/two leaders/i);
    expect(whileSplit.filter(({ text }) => text.includes("host-2 leads"))).toEqual([]);
    const cards = page.locator(".card");
    await expect(cards.getByRole("heading")).toHaveText([
      "Writes were lost",
      /^Two leaders for (18|19|20)\.\d\ss$/,
    ]);
    await expect(cards.last()).toContainText(toldOthersElected("host-2"));
  } finally {
    await command.stop();
    await Promise.all(hosts.map(({ exporter }) => exporter.kill()));
  }
});

function isWin(message: Message): boolean {
  if (message.type !== "nodechange") return false;
  return message.node.state?.includes("leader") === true && message.node.raft?.term === 5;
}

/** Runs in the page. Returns a list that collects the header's texts, timed from the win. */
function stallAndWatch(
  header: Element,
  { wonAt, stalls }: { wonAt: number; stalls: typeof STALLS },
) {
  const shown: { at: number; text: string }[] = [];
  const note = (): void => void shown.push({ at: Date.now() - wonAt, text: header.textContent });

  new MutationObserver(note).observe(header, {
    subtree: true,
    childList: true,
    characterData: true,
  });

  for (const { from, until } of stalls) {
    const stall = (): void => {
      while (Date.now() < wonAt + until);
    };
    setTimeout(stall, wonAt + from - Date.now());
  }

  return shown;
}

/** An exporter that greets with what it has played so far, and lists no others. */
async function openHost(host: number) {
  const exporter = await Exporter.open();
  const stream = new ExporterStream("", instant(0));

  const play = (recorded: Message, ts: number | undefined): void => {
    const { ts: _ts, seq: _seq, ...rest } = recorded;
    const origin = rest.type === "state" && { origin: { ...rest.origin, exporters: [] } };
    const message = { ...rest, ...origin, ...(ts !== undefined && { ts }) };
    stream.read(message, instant(0));
    exporter.greeting = [encode(stream.state())];
    exporter.send(encode(message));
  };

  const keepAlive = (): string =>
    encode({ type: "nodechange", action: "update", node: { uuid: stream.own! }, ts: Date.now() });
  return { exporter, lines: readHost("partition-a", host), play, keepAlive };
}
