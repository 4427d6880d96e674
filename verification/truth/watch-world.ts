/** Runs one random world under the eyes of every kind of observer. */
import {
  type FactListener,
  type World,
  inMilliseconds,
  PACES,
  act,
  advance,
  createWorld,
  milliseconds,
  seconds,
  setupOf,
} from "../../src/core/simulation/index.ts";
import { picker, randomFaults } from "./faults.ts";
import { judge } from "./judge.ts";
import { type Past, judgedIncident } from "./judge-incidents.ts";
import { OBSERVERS, type ObserverKind } from "./observers.ts";
import { Page } from "./page.ts";
import { Scorecard } from "./scorecard.ts";
import { truthOf } from "./truth.ts";

/** What one kind of observer made the page say in one world. */
export interface Score extends Pick<Scorecard, "tallies" | "falseClaims"> {
  readonly seed: number;
  readonly observer: string;
}

const LENGTH_MS = 120_000;
const LOOK_EVERY_MS = 500;
/** As in etcd: elections are quick, so that what takes long is the observer. */
const PACE = { ...PACES.paper, heartbeat: milliseconds(200), election: seconds(1) };

/**
 * Two worlds, one of them for RabbitMQ: its leaders don't step down, and where one connection is
 * cut, Erlang cuts others until there are clean sides.
 */
export function watchWorld(seed: number, onClaims?: (line: string) => void): readonly Score[] {
  return [false, true].flatMap((isStubborn) => watchWorldWith(seed, isStubborn, onClaims));
}

function watchWorldWith(
  seed: number,
  isStubborn: boolean,
  onClaims: ((line: string) => void) | undefined,
): readonly Score[] {
  const between = picker(seed);
  const voters = between(0, 3) === 0 ? 3 : 5;
  const faults = [...randomFaults(seed + 1, voters, LENGTH_MS, !isStubborn)];
  const preVote = between(0, 1) === 1;
  const setup = setupOf({ seed, voters, pace: PACE, preVote, checkQuorum: !isStubborn });
  let world: World = createWorld(setup);
  const kinds: readonly ObserverKind[] = OBSERVERS;
  const watched = kinds
    .filter(({ hasStubbornLeaders = false }) => hasStubbornLeaders === isStubborn)
    .map((kind) => {
      const page = new Page();
      const observer = kind.create(picker(seed + 2), voters, page);
      return { kind, page, observer, card: new Scorecard(kind.noticesWithinMs) };
    });
  const past: Past = { moments: [], elections: [] };
  const onFact = electionListener(past, onClaims);
  let faultAtMs = 0;
  for (let ms = LOOK_EVERY_MS; ms <= LENGTH_MS; ms += LOOK_EVERY_MS) {
    while ((faults[0]?.atMs ?? Infinity) <= ms) {
      faultAtMs = ms;
      for (const action of faults.shift()?.actions ?? []) {
        onClaims?.(`${ms} truth ${JSON.stringify(action)}`);
        ({ world } = act(world, action, onFact));
      }
    }
    ({ world } = advance(world, milliseconds(ms), { onFact }));
    const truth = truthOf(world);
    past.moments.push({ ms, truth, faultAtMs });
    for (const { kind, page, observer, card } of watched) {
      page.setTime(ms);
      observer.look(world, ms);
      const claims = page.claims();
      onClaims?.(`${ms} ${kind.name} ${JSON.stringify(claims)}`);
      card.addInstant(ms, faultAtMs, (add) => claims && judge(claims, truth, observer.viewer, add));
      for (const incident of page.newLeaderlessClaims()) {
        onClaims?.(`${ms} ${kind.name} ${JSON.stringify(incident)}`);
        for (const [statement, offMs] of judgedIncident(incident, past, observer.viewer))
          card.add(statement, "", incident.beginMs, offMs);
      }
    }
  }
  return watched.map(({ kind, card: { tallies, falseClaims } }) => ({
    seed,
    observer: kind.name,
    tallies,
    falseClaims,
  }));
}

function electionListener({ elections }: Past, onLine?: (line: string) => void): FactListener {
  return (fact) => {
    if (fact.type !== "stepped") return;
    if (fact.before.role === "leader" || fact.output.node.role !== "leader") return;
    const ms = Math.floor(inMilliseconds(fact.at));
    elections.push({ ms, winner: fact.host });
    onLine?.(`${ms} truth node-${fact.host} is elected in term ${fact.output.node.term}`);
  };
}
