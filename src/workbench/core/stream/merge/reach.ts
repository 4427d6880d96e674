/**
 * Works out `origin.reach`. It is set when one exporter can't reach a member that another exporter
 * hears, which is the sign of a partition.
 *
 * For example, a's exporter calls c down, while b's reports it as a follower. b may just be slow to
 * notice a crash, so that counts only after 2.5 s. It counts at once if a calls c unreachable while
 * c's own exporter reports its role, unless one of them has only just reconnected.
 */
import { IN_FLIGHT_MS, type Origin, STAGGER_MS } from "#viewer/core/protocol/index.ts";
import { type ExporterStream, saysDown, saysUnreachable } from "./exporter-stream.ts";

export class ReachTracker {
  /**
   * When each disagreement began, by the exporter's URL and the uuid of the member that it can't
   * reach.
   */
  #disputes = new Map<string, number>();
  /** Whether a disagreement is too young for `reach`, but too old for a report that is on its way. */
  isUndecided = false;

  /**
   * Returns whom each exporter reaches, or undefined while all agree. The exporter of a removed
   * member is ignored.
   */
  update(
    streams: readonly ExporterStream[],
    isMember: (uuid: string) => boolean,
    at: number,
  ): Origin["reach"] {
    const members = streams.filter(({ own }) => own === undefined || isMember(own));
    const disputes = new Map<string, number>();
    const involved = new Set<ExporterStream>();
    const disputed = new Set<string>();
    const isSettled = ({ returnedAt }: ExporterStream): boolean => at - returnedAt > STAGGER_MS;
    for (const stream of members) {
      for (const uuid of stream.unheard) {
        if (!isMember(uuid)) continue;
        const report = stream.nodes.get(uuid);
        const hearers = members.filter((other) => other.hears(uuid));

        // “Down” counts like “unreachable”: a firewall that rejects connections makes a running
        // member look down.
        if (hearers.length === 0 || !(saysUnreachable(report) || saysDown(report))) continue;
        const key = `${stream.url} ${uuid}`;

        const isCertain =
          saysUnreachable(report) &&
          isSettled(stream) &&
          hearers.some((other) => other.own === uuid && isSettled(other));

        const since = isCertain ? -Infinity : (this.#disputes.get(key) ?? at);
        disputes.set(key, since);
        if (at - since <= STAGGER_MS) continue;

        disputed.add(uuid);
        for (const each of [stream, ...hearers]) involved.add(each);
      }
    }

    this.#disputes = disputes;
    this.isUndecided = [...disputes.values()].some((since) => at - since > IN_FLIGHT_MS);
    if (involved.size === 0) return undefined;

    return members
      .filter((stream) => involved.has(stream))
      .map(({ own = "", nodes, unheard }) => ({
        from: own,
        hears: [...nodes.keys()].filter((uuid) => isMember(uuid) && !unheard.has(uuid)),
        misses: [...unheard].filter(
          (uuid) => isMember(uuid) && (saysUnreachable(nodes.get(uuid)) || disputed.has(uuid)),
        ),
      }));
  }
}
