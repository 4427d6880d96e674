/** Runs one random world under the eyes of every kind of observer. */
import {
  type Action,
  type FactListener,
  type World,
  inMilliseconds,
  PACES,
  worldAfter,
  advance,
  createWorld,
  milliseconds,
  seconds,
  setupOf,
} from "#classroom/core/simulation/index.ts";
import { picker, randomFaults } from "./faults.ts";
import { judge } from "./judge.ts";
import { type Past, judgedIncident } from "./judge-incidents.ts";
import type { ObserverKind } from "./observers.ts";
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
 * cut, in one direction or both, Erlang cuts others until there are clean sides. A third of the
 * seeds has one-way cuts, another third changes of members.
 */
export function watchWorld(
  seed: number,
  observers: readonly ObserverKind[],
  onClaims?: (line: string) => void,
): readonly Score[] {
  return [false, true].flatMap((isStubborn) => {
    const kinds = observers.filter(
      ({ hasStubbornLeaders = false }) => hasStubbornLeaders === isStubborn,
    );
    return kinds.length === 0 ? [] : watchWorldWith(seed, kinds, isStubborn, onClaims);
  });
}

function watchWorldWith(
  seed: number,
  kinds: readonly ObserverKind[],
  isStubborn: boolean,
  onClaims: ((line: string) => void) | undefined,
): readonly Score[] {
  const between = picker(seed);
  const voters = between(0, 3) === 0 ? 3 : 5;

  const faults = [
    ...randomFaults(seed + 1, voters, LENGTH_MS, {
      hasSingleCuts: !isStubborn,
      hasOneWayCuts: !isStubborn && seed % 3 === 2,
      hasMemberChanges: seed % 3 === 0,
    }),
  ];

  const preVote = between(0, 1) === 1;
  // Tests know worlds by their seeds, which other rules would turn into other worlds.
  const rules = "hybrid";
  const setup = setupOf({ seed, rules, voters, pace: PACE, preVote, checkQuorum: !isStubborn });
  let world: World = createWorld(setup);

  const watched = kinds.map((kind) => {
    const page = new Page();
    const observer = kind.create(picker(seed + 2), voters, page);
    return { kind, page, observer, card: new Scorecard(kind.noticesWithinMs) };
  });

  const past: Past = { moments: [], elections: [] };
  const onFact = electionListener(past, onClaims);
  let faultAtMs = 0;
  let changedAtMs = 0;
  for (let ms = LOOK_EVERY_MS; ms <= LENGTH_MS; ms += LOOK_EVERY_MS) {
    while ((faults[0]?.atMs ?? Infinity) <= ms) {
      faultAtMs = ms;
      for (const action of faults.shift()?.actions ?? []) {
        if (isStubborn && costsMajority(world, action)) continue;
        onClaims?.(`${ms} truth ${JSON.stringify(action)}`);
        ({ world } = worldAfter(world, action, onFact));
      }
    }

    ({ world } = advance(world, milliseconds(ms), { onFact }));
    const truth = truthOf(world);
    const isSame = truth.summary === past.moments.at(-1)?.truth.summary;
    changedAtMs = isSame ? Math.max(changedAtMs, faultAtMs) : ms;
    past.moments.push({ ms, truth, faultAtMs });

    for (const { kind, page, observer, card } of watched) {
      page.setTime(ms);
      observer.look(world, ms);
      const claims = page.claims();
      onClaims?.(`${ms} ${kind.name} ${JSON.stringify(claims)}`);
      const { viewer } = observer;

      card.addInstant(
        { ms, faultAtMs, changedAtMs },
        (add) => claims && judge(claims, truth, viewer, add),
      );

      for (const incident of page.newLeaderlessClaims()) {
        onClaims?.(`${ms} ${kind.name} ${JSON.stringify(incident)}`);
        for (const [statement, offMs] of judgedIncident(incident, past, viewer)) {
          card.add(statement, "", incident.beginMs, offMs);
        }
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

/** RabbitMQ shows a change of members once it is committed: one that never is can't be seen. */
function costsMajority(world: World, action: Action): boolean {
  if (action.type !== "remove-node" && action.type !== "change-members") return false;
  return truthOf(worldAfter(world, action).world).sides.some(({ spare }) => spare < 0);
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
