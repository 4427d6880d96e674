/** For tests: a page that watches a cluster which may split. Nodes are given by their numbers. */
import { partitionInView } from "#workbench/app/store/partition-in-view.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import {
  type Action,
  ClusterReporter,
  type SetupOptions,
  worldAfter,
  advance,
  createWorld,
  milliseconds,
  setupOf,
} from "#classroom/core/simulation/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { fakePage } from "./fake-session.ts";

function watchingPage() {
  const page = fakePage(undefined, 16_384);
  const numberOf = (uuid: string): number =>
    Number(page.store.getState().cluster.nodes.get(uuid)?.commonName.replace("node-", ""));

  const sides = () =>
    (partitionInView(page.store.getState())?.sides ?? [])
      .map(({ members, voters, share = "" }) => {
        const numbers = members.map(numberOf).toSorted((a, b) => a - b);
        return { numbers, text: `${numbers.join(" ")}: ${voters} ${share}`.trim() };
      })
      .toSorted((a, b) => Math.min(...a.numbers) - Math.min(...b.numbers));

  return {
    ...page,
    sides: () => sides().map(({ numbers }) => numbers),
    text: () =>
      sides()
        .map(({ text }) => text)
        .join(" | "),
    split() {
      const split = partitionInView(page.store.getState());
      if (split === undefined) throw new Error("there is no split");
      return split;
    },
  };
}

/** node-1 has led for some seconds. `pass` returns the sides as text. */
export function simulatedPage(options: SetupOptions = {}, plain = false) {
  const page = watchingPage();
  const reporter = new ClusterReporter({ plain });
  let world = createWorld(setupOf({ pace: "pfsd", ...options }));
  let now = 0;

  const deliver = (): void => {
    for (const message of reporter.takeMessages(world)) {
      page.inbox.onFrame({ at: instant(now), wire: encode(message) });
    }
  };

  const perform = (action: Action): void => {
    ({ world } = worldAfter(world, action, reporter.onFact));
    deliver();
  };

  const pass = (ms: number): string => {
    for (const end = now + ms; now < end; deliver()) {
      now = Math.min(end, now + 100);
      ({ world } = advance(world, milliseconds(now), { onFact: reporter.onFact }));
    }
    page.advance(now);
    return page.text();
  };

  page.advance(0, encode(reporter.state(world)));
  perform({ type: "time-out-now", node: 1 });
  pass(5_000);
  return { ...page, act: perform, pass, network: () => world.network };
}

/** Five nodes, of which node-1 leads. */
export function writtenPage() {
  const page = watchingPage();
  const nodes = ["1", "2", "3", "4", "5"].map((uuid) => {
    return { uuid, commonName: `node-${uuid}`, state: uuid === "1" ? "leader" : "follower" };
  });
  page.advance(0, encode({ type: "state", nodes }));

  /** Sends once a second on `paths`, such as "12 13!", where the message from 1 to 3 is lost. */
  const repeat = (seconds: number, details: string, paths: string): string => {
    for (let second = 0; second < seconds; second++) {
      const at = page.live.liveTime() + 1_000;
      page.advance(at);
      for (const [source = "", target = "", lost] of paths.split(" ").filter(Boolean)) {
        const outcome = lost === undefined ? "delivered" : "dropped";
        page.advance(at, encode({ type: "event", source, target, details, outcome }));
      }
    }
    return page.text();
  };

  return { ...page, repeat };
}
