import type { RunningExporter } from "../../exporter/exporter-server.ts";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  openDraft,
} from "#viewer/core/cluster/index.ts";
import { type Message, decode } from "#viewer/core/protocol/index.ts";
import { createWorld, leaderOf } from "#classroom/core/simulation/index.ts";
import { createAccessGuard } from "../../http/access-guard.ts";
import { type SimulationExporterOptions, openSimulationExporter } from "./simulation-exporter.ts";
import { daemonIdentity, demoSetup, pfsdSetup, worldWithLeader } from "./cluster-setup.ts";
import { demoSchedule } from "./simulated-demo.ts";
import { type ManualClock, createManualClock } from "#tests/support/server/manual-clock.ts";
import { opened } from "#tests/support/server/temporary.ts";
import { type TestViewer, watch } from "#tests/support/server/test-viewer.ts";

/** Any message of version 0.1, with the fields that it must have and no others. */
const UUID = '"[0-9a-f-]{36}"';
const STATE = String.raw`"(?:(?:current\|)?(?:leader|candidate|follower)|inactive)"`;
const NODE = [
  String.raw`\{"uuid":${UUID},"addr":"localhost:\d+"`,
  String.raw`"commonName":"node-\d","state":${STATE}\}`,
].join(",");
const DATA = [
  String.raw`"state","data":\{"nodes":\[${NODE}(?:,${NODE})*\]\}`,
  String.raw`"nodechange","data":\{"action":"update","node":${NODE}\}`,
  String.raw`"event","data":\{"source":${UUID},"target":${UUID},"details":"[a-z-]+"\}`,
];
const SPECIFIED = new RegExp(String.raw`^\{"type":(?:${DATA.join("|")})\}$`);

const OPTIONS = { nodes: 5, seed: 1, chaos: false };

interface Simulated {
  readonly exporter: RunningExporter;
  readonly clock: ManualClock;
}

async function simulate(options: Partial<SimulationExporterOptions>): Promise<Simulated> {
  const clock = createManualClock();
  const exporter = await opened(
    openSimulationExporter({
      world: worldWithLeader(demoSetup(OPTIONS)),
      speed: 1,
      guard: createAccessGuard({ host: "127.0.0.1", hosts: [], origins: [] }),
      listenOn: { host: "127.0.0.1", port: 0, portOption: "--export-port" },
      clock,
      ...options,
    }),
  );

  return { exporter, clock };
}

/** All that was sent to the viewer, once the exporter has said goodbye. */
async function allOf(viewer: TestViewer, { exporter }: Simulated): Promise<readonly string[]> {
  await exporter.close(1001, "the test is over");
  await viewer.closed;
  return viewer.texts;
}

const messagesOf = (texts: readonly string[]): readonly Message[] =>
  texts.flatMap((text) =>
    decode(text).map((item) => {
      if (!item.ok) throw new Error(item.error.sentence);
      return item.value;
    }),
  );

function fold(texts: readonly string[]): Cluster {
  const draft = openDraft(EMPTY_CLUSTER);
  for (const message of messagesOf(texts)) apply(draft, message, instant(0));
  return closeDraft(draft);
}

const roles = (cluster: Cluster): readonly Pick<ClusterNode, "role" | "isInactive">[] =>
  [...cluster.nodes.values()].map(({ uuid, role, isInactive, isExporter }) => ({
    uuid,
    role,
    isInactive,
    isExporter,
  }));

const words = (texts: readonly string[]): ReadonlySet<string> =>
  new Set(messagesOf(texts).map((message) => (message.type === "event" ? message.details : "")));

describe("an exporter of a simulated cluster", () => {
  it("greets with named nodes and who leads, and says that it is a simulation", async () => {
    const { exporter } = await simulate({ version: "1.2.3" });
    const viewer = await watch(exporter.address);
    await viewer.received(1);
    const cluster = fold(viewer.texts.slice(0, 1));
    const nodes = [...cluster.nodes.values()];
    expect(nodes.map(({ commonName }) => commonName)).toEqual(
      [1, 2, 3, 4, 5].map((id) => `node-${id}`),
    );
    expect(nodes.filter(({ role }) => role === "leader")).toHaveLength(1);
    expect(cluster.origin).toEqual({
      madeBy: "simulation",
      kind: "simulation",
      name: "Raftglass",
      version: "1.2.3",
    });
  });

  it("tells the cluster's messages as time passes, and nothing before", async () => {
    const simulated = await simulate({});
    const viewer = await watch(simulated.exporter.address);
    simulated.clock.advance(5_000);
    const texts = await allOf(viewer, simulated);
    expect([...words(texts)]).toEqual(expect.arrayContaining(["heartbeat", "heartbeat-reply"]));
    const sequence = messagesOf(texts).map(({ seq }) => seq);
    expect(sequence.slice(1)).toEqual(sequence.slice(1).map((_, index) => index + 2));
  });

  it("sends all viewers the same, and a late one the current state", async () => {
    const world = worldWithLeader(demoSetup({ ...OPTIONS, chaos: true }));
    const simulated = await simulate({ world, schedule: demoSchedule(world.now) });
    const { exporter, clock } = simulated;
    const one = await watch(exporter.address);
    const two = await watch(exporter.address);

    // The first leader is down, and the next one leads.
    clock.advance(18_000);
    const late = await watch(exporter.address);
    await late.received(1);
    const greeting = late.texts.slice(0, 1);
    clock.advance(1_000);
    const texts = await allOf(one, simulated);
    await two.closed;
    await late.closed;
    expect(two.texts.slice(1)).toEqual(texts.slice(1));
    const later = late.texts.slice(1);
    expect(later.length).toBeGreaterThan(0);
    expect(texts.slice(-later.length)).toEqual(later);
    const believed = roles(fold(texts.slice(0, -later.length)));
    const greeted = roles(fold(greeting));
    for (const [index, node] of believed.entries()) {
      // Which role it had, nobody says of one that is down.
      expect(greeted[index]).toMatchObject(node.isInactive ? { isInactive: true } : node);
    }

    expect(greeted.filter(({ isInactive }) => isInactive)).toHaveLength(1);
    expect(greeted.filter(({ role }) => role === "leader")).toHaveLength(1);
  });

  it(
    "shows its first viewer an election within 15 s, however late that one comes",
    { tags: "long" },
    async () => {
      for (const seed of [1, 2, 3, 4, 5, 6, 7, 8]) {
        const world = worldWithLeader(demoSetup({ nodes: 5, seed, chaos: true }));
        const simulated = await simulate({
          world,
          schedule: demoSchedule(world.now),
          waitsForViewer: true,
        });

        simulated.clock.advance(60_000);
        const viewer = await watch(simulated.exporter.address);
        simulated.clock.advance(15_000);
        const changes = messagesOf(await allOf(viewer, simulated)).flatMap((message) =>
          message.type === "nodechange" ? [message.node] : [],
        );
        const first = `node-${leaderOf(world)?.id}`;
        const failed = changes.findIndex(
          ({ uuid, state }) => uuid === first && state?.includes("inactive") === true,
        );
        const won = changes.findIndex(
          ({ uuid, state }) => uuid !== first && state?.includes("leader") === true,
        );
        expect(failed, `seed ${seed}`).toBeGreaterThan(-1);
        expect(won, `seed ${seed}`).toBeGreaterThan(failed);
      }
    },
  );

  it("scales timestamps and latencies by the speed", async () => {
    /** The heartbeats of ten simulated seconds, with timestamps that count from the start. */
    const heartbeatsAt = async (speed: number) => {
      const simulated = await simulate({ speed });
      const viewer = await watch(simulated.exporter.address);
      const start = Date.UTC(2026, 0);
      const wallClock = vi.spyOn(Date, "now");
      onTestFinished(() => wallClock.mockRestore());
      wallClock.mockImplementation(() => start + simulated.clock.now());
      simulated.clock.advance(10_000 / speed);

      return messagesOf(await allOf(viewer, simulated))
        .filter((message) => message.type === "event")
        .filter(({ details }) => details === "heartbeat")
        .map(({ ts = NaN, latencyMs = NaN }) => ({ ts: ts - start, latencyMs }));
    };

    const normal = await heartbeatsAt(1);
    const fast = await heartbeatsAt(10);

    // Four followers get a heartbeat each second.
    expect(fast.length).toBeGreaterThan(35);
    expect(fast).toHaveLength(normal.length);

    for (const [index, { ts, latencyMs }] of fast.entries()) {
      expect(latencyMs).toBeGreaterThanOrEqual(50);
      expect(latencyMs).toBeLessThanOrEqual(70);
      expect(ts).toBeCloseTo((normal[index]?.ts ?? NaN) / 10, 1);
    }
  });
});

describe("the stand-in for the daemon", () => {
  const daemon = (dialect: "spec" | "go", chaos = true): Promise<Simulated> =>
    simulate({
      world: createWorld(pfsdSetup({ nodes: 5, seed: 3, chaos })),
      plain: true,
      dialect,
      identify: daemonIdentity(3),
    });

  it("says nothing beyond the specification, trouble or not", { tags: "long" }, async () => {
    const simulated = await daemon("spec");
    const viewer = await watch(simulated.exporter.address);
    simulated.clock.advance(120_000);
    const texts = await allOf(viewer, simulated);
    for (const text of texts) expect(text).toMatch(SPECIFIED);
    expect(texts[0]).toContain('"type":"state"');
    expect(texts.some((text) => text.includes("inactive"))).toBe(true);
    expect(words(texts)).toContain("request-vote");
  });

  it("has a heartbeat a second and the first election after 3 to 6 s", async () => {
    const simulated = await daemon("spec", false);
    const viewer = await watch(simulated.exporter.address);

    // All is quiet until the first timeout, and another may be drawn when votes are split.
    simulated.clock.advance(23_000);
    const texts = await allOf(viewer, simulated);
    const heartbeats = messagesOf(texts).filter(
      (message) => message.type === "event" && message.details === "heartbeat",
    );

    // Four followers, for about 18 s.
    expect(heartbeats.length).toBeGreaterThan(4 * 14);
    expect(heartbeats.length).toBeLessThan(4 * 21);
  });

  it("speaks as the Go exporter does when it is asked to", async () => {
    const simulated = await daemon("go");
    const viewer = await watch(simulated.exporter.address);
    simulated.clock.advance(10_000);
    const texts = await allOf(viewer, simulated);
    const node = '"node":{"uuid":"","commonName":"","state":"","addr":""}';
    const event = '"event":{"source":"","target":"","details":""}';
    expect(texts[0]).toContain(node);
    expect(texts[0]).toContain(event);
    const events = texts.filter((text) => text.startsWith('{"type":"event"'));
    expect(events.length).toBeGreaterThan(0);

    for (const text of events) {
      expect(text).toContain(node);
      expect(text).toMatch(/"event":\{"source":"[^"]+","target":"[^"]+","details":"[^"]+"\}/);
    }
  });
});
