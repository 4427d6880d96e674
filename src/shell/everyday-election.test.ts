/**
 * The everyday scene, with exporters drawn at random: a calm cluster loses its leader, and elects
 * another. Each exporter gives every node a state, reports the death at once, and sends no
 * keep-alives.
 */
import { expect, it } from "vitest";
import { watchExporter } from "#tests/support/app/watched-exporter.ts";
import { SEED } from "#tests/support/core/seed.ts";
import { duration, formatDuration, randomFrom } from "#viewer/core/base/index.ts";

const HEARTBEAT_MS = [50, 2_000] as const;
const CALM_MS = [5_000, 600_000] as const;
const OUTAGE_MS = [200, 10_000] as const;
const SCENES = 60;

const LOOK_MS = 200;
/** The page is read less often during a long calm, where it costs most and shows least. */
const CALM_LOOK_MS = 4_700;
const AFTERMATH_MS = 6_000;

const random = randomFrom(SEED);

function draw([least, most]: readonly [number, number]): number {
  return Math.round(least + (most - least) * random());
}

/** Draws each order of magnitude equally often. */
function drawMagnitude([least, most]: readonly [number, number]): number {
  return Math.round(least * (most / least) ** random());
}

function drawScene() {
  const outageMs = draw(OUTAGE_MS);
  return {
    heartbeatMs: drawMagnitude(HEARTBEAT_MS),
    calmMs: drawMagnitude(CALM_MS),
    outageMs,
    /** The end of the outage, in which the winner is a candidate. */
    campaignMs: drawMagnitude([1, outageMs]),
    followers: random() < 0.5 ? 2 : 4,
    reportsReplies: random() < 0.5,
    hasTimestamps: random() < 0.5,
  };
}

type Scene = ReturnType<typeof drawScene>;

/** The ends of all three ranges, which chance would hardly meet. */
const EXTREMES: readonly Scene[] = HEARTBEAT_MS.flatMap((heartbeatMs) =>
  CALM_MS.flatMap((calmMs) =>
    OUTAGE_MS.map((outageMs) => ({
      heartbeatMs,
      calmMs,
      outageMs,
      campaignMs: 20,
      followers: 2,
      reportsReplies: false,
      hasTimestamps: false,
    })),
  ),
);

/** Plays a scene. Returns the cards at its end, and each moment that blamed the connection. */
function play(scene: Scene) {
  const { heartbeatMs, calmMs, outageMs, campaignMs, followers } = scene;
  const states = ["leader", ...Array.from({ length: followers }, () => "follower")];
  const { environment, change, callFollowers, cards, seen } = watchExporter({ ...scene, states });
  const blames = new Set<string>();
  let lookedAt = environment.time;

  const look = (): void => {
    const { pill, sentence, offersReconnect } = seen();
    const words = [pill, sentence, ...cards().map(({ title }) => title)].join(" | ");
    if (offersReconnect || /No data|Nothing has arrived|No connection/.test(words)) {
      blames.add(words);
    }
    lookedAt = environment.time;
  };

  const wait = (ms: number, lookMs = LOOK_MS): void => {
    for (let left = ms; left > 0; left -= LOOK_MS) {
      environment.pass(Math.min(left, LOOK_MS));
      if (environment.time - lookedAt >= lookMs) look();
    }
  };

  const lead = (leader: string, ms: number, lookMs?: number): void => {
    for (let left = ms; left > 0; left -= heartbeatMs) {
      callFollowers(leader, "heartbeat");
      wait(Math.min(left, heartbeatMs), lookMs);
    }
  };

  lead("a", calmMs, CALM_LOOK_MS);
  change("a", "inactive");
  wait(outageMs - campaignMs);

  change("b", "candidate");
  callFollowers("b", "request-vote");
  wait(campaignMs);

  change("b", "leader");
  lead("b", AFTERMATH_MS);
  return { blames: [...blames], titles: cards().map(({ title }) => title), last: seen() };
}

it.each([...EXTREMES, ...Array.from({ length: SCENES }, drawScene)])(
  "heartbeats every $heartbeatMs ms for $calmMs ms, and then $outageMs ms without a leader",
  (scene) => {
    const { blames, titles, last } = play(scene);
    const hint = `RAFTGLASS_SEED=${SEED} ${JSON.stringify(scene)}`;

    expect(blames, hint).toEqual([]);
    expect(titles, hint).toEqual([`No leader for ${formatDuration(duration(scene.outageMs))}`]);
    expect(last, hint).toMatchObject({ pill: "Live", headline: "b leads" });
  },
);
