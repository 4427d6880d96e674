/** A page that was away gets the elections that it missed, once, unless it has cleared them. */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { fakeStorage, startApp } from "#tests/support/app/app-fixture.ts";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { instant, requireValue } from "#viewer/core/base/index.ts";
import { detailOf } from "#viewer/core/picture/labels/label-text.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import { type ExporterLink, writePast } from "#viewer/core/relay/index.ts";
import { startAfresh } from "#workbench/app/afresh/start-afresh.ts";
import { sessionHistory } from "#workbench/app/store/index.ts";
import { connectionOf, buildStatusLine } from "#workbench/app/ui/status/index.ts";

const HOSTS = ["a", "b", "c"];
const urlOf = (host: string): string => `ws://${host}:10100/`;
const CALM = ["leader", "follower", "follower"];
const ELECTED = ["inactive", "leader", "follower"];
const RELAYED: ExporterLink = { connected: true };

function stateOf(own: string, roles: readonly string[], isPast = false): Message {
  const term = roles === CALM ? 1 : 2;
  return {
    type: "state",
    nodes: HOSTS.map((uuid, index) => ({
      uuid,
      state: `${uuid === own ? "current|" : ""}${roles[index]}`,
      ...(roles[index] !== "inactive" && { raft: { term } }),
    })),
    origin: {
      kind: "pfsd",
      exporters: HOSTS.filter((host) => host !== own).map(urlOf),
      ...(isPast && { abridged: true }),
    },
  };
}

function change(uuid: string, state: string, term?: number): Message {
  const node = { uuid, state, ...(term !== undefined && { raft: { term } }) };
  return { type: "nodechange", action: "update", node };
}

/** Seen by c: a dies after 8 s, and b wins 4 s later. */
const ELECTION: readonly (readonly [number, Message])[] = [
  [0, stateOf("c", CALM, true)],
  [8_000, change("a", "inactive")],
  [11_900, change("b", "candidate", 2)],
  [11_950, { type: "event", source: "b", target: "c", details: "request-vote", id: "v" }],
  [12_000, change("b", "leader", 2)],
];

/** Opens the page that `first` serves, `afterMs` after the cluster's past began. */
function open(first: string, afterMs = 0) {
  const hosts = [first, ...HOSTS.filter((host) => host !== first).toReversed()];
  const visit = { servedExporter: hosts.map(urlOf).join(), ownOrigin: `http://${first}:10100` };
  const environment = new FakeEnvironment();
  const start = environment.unixTime();
  environment.time += afterMs;
  const { app, state } = startApp({ visit, environment });
  const socket = (host: string) => environment.alive.find(({ url }) => url.startsWith(urlOf(host)));
  const send = (host: string, message: Message, ts = environment.unixTime()): void =>
    socket(host)?.send(encode({ ...message, ts }));

  const greet = (
    host: string,
    past: typeof ELECTION,
    roles: readonly string[],
    link?: ExporterLink,
  ): void => {
    while (socket(host) === undefined) environment.pass(50);
    socket(host)?.accept(link);
    if (link) socket(host)?.reportLink(link);
    const frames = past.map(([at, message]) => ({
      at: instant(at),
      wire: encode({ ...message, ts: start + at }),
    }));
    socket(host)?.send(writePast({ start, now: instant(environment.unixTime() - start), frames }));
    send(host, stateOf(host, roles));
  };

  /** Each gap and election, with its times in whole seconds. */
  const told = (): readonly string[] => {
    environment.pass(300);
    const session = requireValue(state().session, "a session");
    const seconds = (at = NaN): number =>
      Math.round(((session.unixTimeAt?.(instant(at)) ?? NaN) - start) / 1_000);
    return sessionHistory(session)
      .incidents.filter(({ type }) => type !== "quorum-at-risk" && type !== "problem")
      .map(({ type, begin, end }) => `${type} ${seconds(begin)}-${seconds(end)}`);
  };

  return { app, environment, state, start, socket, send, greet, told };
}

async function watch(first: string) {
  const page = open(first);
  page.greet(first, [[0, stateOf(first, CALM, true)]], CALM);
  await vi.dynamicImportSettled();
  for (let second = 0; second < 5; second += 1) {
    page.environment.pass(1_000);
    page.send(first, stateOf(first, CALM));
  }
  return page;
}

it.each([
  ["the same exporter", "c"],
  ["another exporter", "a"],
])("fills a lost connection from the past of %s, once", async (_, first) => {
  const { environment, socket, greet, told } = await watch(first);
  socket(first)?.close();
  environment.pass(35_000);
  greet("c", ELECTION, ELECTED);
  expect(told()).toEqual(["leaderless 8-12"]);
  socket("c")?.close();
  environment.pass(3_000);
  greet("c", ELECTION, ELECTED);
  expect(told()).toEqual(["leaderless 8-12", expect.stringMatching(/^gap/)]);
});

it("fills a freeze after which the dead exporter's last frames are read first", async () => {
  const { environment, start, socket, send, greet, told } = await watch("a");
  environment.time += 35_000;
  for (const at of [6_000, 7_000]) send("a", stateOf("a", CALM), start + at);
  socket("a")?.close();
  greet("c", ELECTION, ELECTED);
  expect(told()).toEqual(["leaderless 8-12"]);
});

it("gives a bound for a death that the exporter found only when it woke", async () => {
  const { environment, state, socket, greet, told } = await watch("c");
  socket("c")?.close();
  environment.pass(35_000);
  greet("c", [...ELECTION.slice(0, 1), [12_000, stateOf("c", ELECTED, true)]], ELECTED);
  told();
  const { cluster, session } = state();
  const dead = requireValue(cluster.nodes.get("a"), "a");
  expect(detailOf(dead, cluster, session?.liveTime(), false)).toMatch(/^inactive for ≥\s2[89]\ss$/);
});

it("keeps the part of a gap that the past doesn't reach", async () => {
  const { environment, socket, greet, told } = await watch("c");
  socket("c")?.close();
  environment.pass(35_000);
  greet("c", [[7_000, stateOf("c", CALM, true)], ...ELECTION.slice(1)], ELECTED);
  expect(told()).toEqual(["gap 5-7", "leaderless 8-12"]);
});

it("asks by HTTP before most attempts to reach an exporter that stays down", async () => {
  const { environment, socket } = await watch("c");
  const attempts = (): number =>
    environment.sockets.filter(({ url }) => url.includes("//c:")).length;
  for (let tick = 0; tick < 1_500; tick += 1) {
    socket("c")?.close();
    environment.pass(100);
  }

  const before = attempts();
  expect(before).toBeLessThan(9);
  environment.answersHttp = true;
  environment.pass(8_000);
  expect(attempts()).toBe(before + 1);
});

describe("after Start afresh", () => {
  beforeEach(() => void vi.stubGlobal("window", { sessionStorage: fakeStorage() }));
  afterEach(() => void vi.unstubAllGlobals());

  /** The page has been told the election, and clears it at about 40 s. */
  async function cleared(roles = ELECTED, past = ELECTION) {
    const page = await watch("c");
    page.socket("c")?.close();
    page.environment.pass(35_000);
    page.greet("c", past, roles);
    expect(page.told()).toContain("leaderless 8-12");
    startAfresh(page.app.store);
    page.send("c", stateOf("c", roles));
    return page;
  }

  async function reloaded(first: string) {
    const page = open(first, 60_000);
    await vi.dynamicImportSettled();
    return page;
  }

  it.each([
    ["a reconnect", "c"],
    ["a failover", "b"],
  ])("%s brings no election back", async (_, next) => {
    const { environment, socket, greet, told, state } = await cleared();
    expect(told()).toEqual([]);
    socket("c")?.close();
    environment.pass(3_000);
    greet(next, ELECTION, ELECTED);
    expect(told().filter((each) => !each.startsWith("gap"))).toEqual([]);
    expect(state().session?.exporters?.watched()).toContain(urlOf(next));
  });

  it.each([
    ["another member", "b", undefined],
    ["a relay", "c", RELAYED],
  ])("a reload from %s tells only the later election", async (_, first, link) => {
    await cleared();
    const { environment, greet, told } = await reloaded(first);

    const later: typeof ELECTION = [
      [50_000, change("b", "follower", 3)],
      [52_000, change("b", "leader", 4)],
    ];

    greet(first, [...ELECTION, ...later], ELECTED, link);
    // The page first looks for an exporter that saw the votes.
    environment.pass(2_000);
    expect(told()).toEqual(["leaderless 50-52"]);
  });

  it("a cut that lasts stays in view, also after a reload", async () => {
    const roles = ["unreachable", "leader", "follower"];
    const past = ELECTION.with(1, [8_000, change("a", "unreachable")]);

    const expectCut = ({ environment, state, send, told }: ReturnType<typeof open>): void => {
      for (let second = 0; second < 3; second += 1) {
        environment.pass(1_000);
        send("c", stateOf("c", roles));
      }
      expect(told().join()).not.toContain("leaderless");
      const now = requireValue(state().session, "a session").liveTime();
      const line = buildStatusLine(state(), now, connectionOf(state(), now));
      expect(line.state).toBe("degraded");
      expect(state().cluster.nodes.get("a")?.flags).toContain("unreachable");
    };

    expectCut(await cleared(roles, past));
    const page = await reloaded("c");
    page.greet("c", past, roles);
    expectCut(page);
  });
});
