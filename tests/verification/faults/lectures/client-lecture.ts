/**
 * Gives a lecture once more, with a teacher who writes, reads and retries at any member. Requests
 * change who wins the elections, so the lecture whose past is judged stays without them.
 */
import { leaderOf } from "#classroom/core/simulation/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { canRetry, requestsOf } from "#viewer/core/clients/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import { fakePage } from "../../../support/app/fake-session.ts";
import { type Pick, picker } from "../../truth/faults.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { hashOf } from "../views/habits.ts";
import { traceOf } from "../views/trace.ts";
import { ClientTruth } from "./client-truth.ts";
import { ClientJudge } from "./judge-clients.ts";
import type { Lecture } from "./lecture.ts";
import type { Viewer } from "./play.ts";
import type { Mistake } from "./score.ts";
import { demoReporter } from "./sources.ts";

export interface ClientScore {
  readonly claims: readonly string[];
  readonly mistakes: readonly Mistake[];
}

const PRESS_EVERY_MS = 1_000;
const PRESSES = ["write", "write", "read", "local-read", "retry"] as const;

/** `distort` changes each frame on its way to the page, to test the judge. */
export function scoreClients(lecture: Lecture, distort = (wire: string) => wire): ClientScore {
  const pick = picker(hashOf(`clients ${lecture.seed}`));
  const truth = new ClientTruth();
  const reporter = demoReporter();

  const viewerFrom = (name: Viewer["name"], from: number) => ({
    name,
    from: from - (from % PRESS_EVERY_MS),
    page: fakePage(),
    judge: new ClientJudge(truth),
  });

  const first = viewerFrom("first", 0);
  const viewers = [first, viewerFrom("late", lecture.lateAt)];
  const clusterOf = ({ page }: typeof first): Cluster => page.store.getState().cluster;

  traceOf(lecture.seed, {
    schedule: { ...lecture, spells: [{ from: 0, writesPerSecond: 0 }] },
    snapshotEvery: 20,
    onFact(fact, world) {
      truth.onFact(fact, world);
      reporter.onFact(fact, world);
    },
    onStep({ at }, cluster) {
      truth.settleLocalReads(cluster.world);
      const isDue = at % PRESS_EVERY_MS === 0;
      if (isDue && at > 0) press(cluster, clusterOf(first), truth, pick);
      const { world } = cluster;

      // Events carry no requests or values, and would take most of the time.
      const news = reporter.takeMessages(world).filter(({ type }) => type !== "event");
      for (const viewer of viewers.filter(({ from }) => from <= at)) {
        const messages: readonly Message[] =
          at === viewer.from ? [demoReporter().state(world)] : news;
        for (const message of messages) {
          viewer.page.inbox.onFrame({ at: instant(at), wire: distort(encode(message)) });
        }
        if (!isDue) continue;
        viewer.page.advance(at);
        viewer.judge.read(clusterOf(viewer), world);
      }
    },
  });

  return {
    claims: viewers.flatMap(({ judge }) => [...judge.claims]),
    mistakes: viewers.flatMap(({ name, judge }) =>
      [...judge.mistakes].map((text): Mistake => ({ kind: "clients", viewer: name, text })),
    ),
  };
}

/** Each write has a value of its own. A retry is chosen from the table that the teacher sees. */
function press(cluster: SimulatedCluster, shown: Cluster, truth: ClientTruth, pick: Pick): void {
  const { world } = cluster;
  const oneOf = <Item>(items: readonly Item[]): Item | undefined =>
    items[pick(0, Math.max(0, items.length - 1))];
  const anyone = oneOf(world.hosts.filter(({ status }) => status !== "removed"))!;
  const node = (oneOf([leaderOf(world), anyone, anyone]) ?? anyone).id;
  const type = oneOf(PRESSES)!;
  const unanswered = oneOf(
    requestsOf(shown).filter(({ request, isOfRemoved }) => canRetry(request) && !isOfRemoved),
  );
  if (type === "read" || type === "local-read") {
    truth.onAsked({ kind: type, node }, world);
    cluster.act({ type, node, key: "x" });
  } else if (type === "retry" && unanswered !== undefined) {
    const { id, value = "", retryOf = id } = unanswered.request;
    truth.onAsked({ kind: "write", node, value, retryOf }, world);
    cluster.act({ type, node, request: id, keepsSerial: pick(0, 1) === 0 });
  } else {
    const value = `${truth.requests.length + 1}`;
    truth.onAsked({ kind: "write", node, value }, world);
    cluster.act({ type: "write", node, key: "x", value });
  }
}
