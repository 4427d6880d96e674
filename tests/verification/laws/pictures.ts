/** Compares what is drawn: more hosts or more fields take nothing true out of the picture. */
import { replicatedLogOf } from "#workbench/app/store/replicated-log.ts";
import { instant, memoizeWeak } from "#viewer/core/base/index.ts";
import { type ClusterNode, isTakingPart } from "#viewer/core/cluster/index.ts";
import { reportsIn, roleOf } from "#workbench/core/stream/merge/exporter-stream.ts";
import { type Message, type NodeReport, parseNodeState } from "#viewer/core/protocol/index.ts";
import { EVIDENCE_MS } from "#workbench/core/stream/failure-detector/index.ts";
import { fakePage } from "../../support/app/fake-session.ts";
import { SHIFT_MS } from "./answers.ts";
import { mapReports } from "./changes.ts";
import type { Comparison, Violation } from "./comparisons.ts";
import { type Stream, endOf, wireOf } from "./stream.ts";

type Page = ReturnType<typeof fakePage>;

interface Picture {
  readonly at: number;
  readonly nodes: readonly ClusterNode[];
  /** What it shows, such as "the requests of a". */
  readonly parts: readonly string[];
}

/** Sends the stream to a live page, and looks at it at each of the times. */
export function lookAt<Seen>(
  stream: Stream,
  times: readonly number[],
  look: (page: Page, at: number) => Seen,
): readonly Seen[] {
  const page = fakePage(undefined, 65_536);
  let next = 0;

  return times.map((time) => {
    for (let line = stream[next]; line && line.at <= time; line = stream[next]) {
      const at = instant(line.at);
      if (line.gap === undefined) {
        page.inbox.onFrame({ at, wire: wireOf(line) });
      } else if (line.gap === "lost") {
        page.advance(at, "lost");
      } else {
        page.inbox.onStatus({ type: "open", at });
      }
      next += 1;
    }

    page.advance(time);
    return look(page, time);
  });
}

const picturesOf = memoizeWeak((stream: Stream): readonly Picture[] => {
  const seconds = Array.from({ length: endOf(stream) / 1_000 }, (_, index) => 1_000 * (index + 1));
  return lookAt(stream, seconds, ({ store, live }, at) => {
    const nodes = [...store.getState().cluster.nodes.values()].filter(({ isStale }) => !isStale);
    const log = replicatedLogOf(live).viewAt(instant(at));
    const parts = nodes.flatMap(({ uuid, requests }) => [
      ...(requests ? [`the requests of ${uuid}`] : []),
      ...(log.type === "cells" && log.members.has(uuid) ? [`the cells of ${uuid}`] : []),
    ]);
    return { at, nodes, parts };
  });
});

function around(at: number, stream: Stream): readonly Picture[] {
  return picturesOf(stream).filter((each) => Math.abs(each.at - at) <= SHIFT_MS);
}

export const nothingVanishes: Comparison = (original, changed) =>
  picturesOf(original.stream).flatMap(({ at, parts }) => {
    const near = around(at, changed.stream);
    return parts
      .filter((part) => near.every((each) => !each.parts.includes(part)))
      .map((part) => ({ at, what: `only the original shows ${part}` }));
  });

/** A member that the original has shown down isn't drawn as up, until `hosts` have a sign of it. */
export function deadStayDead(hosts: readonly Stream[]): Comparison {
  return (original, changed) =>
    hosts.flatMap((host) => {
      const uuid = ownOf(host);
      const signs = signsOf(host, hosts);
      const isUp = ({ nodes }: Picture): boolean =>
        nodes.some((node) => node.uuid === uuid && isTakingPart(node) === "yes");
      const downs = picturesOf(original.stream).filter(({ nodes }) =>
        nodes.some((node) => node.uuid === uuid && node.isInactive),
      );

      return picturesOf(changed.stream)
        .filter(isUp)
        .flatMap(({ at }): readonly Violation[] => {
          const downAt = downs.findLast((each) => each.at <= at - SHIFT_MS)?.at;
          if (downAt === undefined) return [];
          const hasSign = signs.some((sign) => sign > downAt - EVIDENCE_MS && sign <= at);
          return hasSign ? [] : [{ at, what: `${uuid} is up again without a sign of life` }];
        });
    });
}

/** When a member's exporter spoke, or any host passed on a message or a report of its own. */
function signsOf(host: Stream, hosts: readonly Stream[]): readonly number[] {
  const uuid = ownOf(host);
  const isSign = (message: Message): boolean =>
    message.type === "event"
      ? message.source === uuid
      : reportsIn(message).some(
          (it) => it.uuid === uuid && roleOf(it) && it.raft?.term !== undefined,
        );
  const sent = hosts.flat().filter(({ messages }) => messages.some(isSign));
  return [...host.filter(({ gap }) => gap === undefined), ...sent].map(({ at }) => at);
}

function ownOf(stream: Stream): string | undefined {
  const reports = stream.flatMap(({ messages }) => messages.flatMap(reportsIn));
  return reports.find(({ state = "" }) => parseNodeState(state).isExporter)?.uuid;
}

/** The exporter reports a client's request to its own member. */
export function withRequest(stream: Stream, id: number): Stream {
  const own = ownOf(stream);
  const requests: NodeReport["requests"] = [{ id, kind: "write", key: "x", value: "1" }];
  return mapReports(stream, (report) =>
    report.uuid === own && report.state !== undefined ? { ...report, requests } : report,
  );
}

/** The exporter gives only its own member's log, and at most a `matchIndex` for the others. */
export function withOwnLog(stream: Stream, ofPeers: "nothing" | "matchIndex"): Stream {
  const own = ownOf(stream);
  return mapReports(stream, (report) => {
    if (report.uuid === own || report.raft === undefined) return report;
    // A member's committed entries match the leader's.
    const { commitIndex, matchIndex = commitIndex } = report.raft;
    const isGiven = ofPeers === "matchIndex" && matchIndex !== undefined;
    return { ...report, raft: isGiven ? { matchIndex } : {} };
  });
}
