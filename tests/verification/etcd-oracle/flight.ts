/** Selects some of the messages in flight, which are kept in the order of sending. */

import type { RaftMessage, NodeId } from "#classroom/core/raft/index.ts";

interface MessageChoice {
  readonly from?: NodeId;
  readonly to?: NodeId;
  readonly nth?: number;
}

/** The selected messages, and the remaining ones. */
export function chooseMessages(
  flight: readonly RaftMessage[],
  choice: MessageChoice,
): { readonly taken: readonly RaftMessage[]; readonly rest: readonly RaftMessage[] } {
  const { from = 0, to = 0, nth } = choice;
  const fits = (message: RaftMessage): boolean =>
    (from === 0 || message.from === from) && (to === 0 || message.to === to);
  const fitting = flight.filter(fits);
  if (nth === undefined) {
    return { taken: fitting, rest: flight.filter((message) => !fits(message)) };
  }

  const one = fitting[nth % fitting.length];
  if (one === undefined) return { taken: [], rest: flight };

  // There may be a copy of the message in flight. Only the counted one is removed.
  const places = flight.flatMap((message, place) => (fits(message) ? [place] : []));
  const rest = flight.filter((_, place) => place !== places[nth % fitting.length]);
  return { taken: [one], rest };
}
