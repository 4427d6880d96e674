/** Shrinks a run's recording to the shortest stretch of seconds that still shows a mistake. */
import type { Run } from "./saved-run.ts";
import type { Mistake } from "./score.ts";

interface RawMessage {
  readonly type: string;
  readonly data: {
    readonly nodes?: readonly { readonly uuid: string }[];
    readonly node?: { readonly uuid: string };
    readonly action?: string;
    readonly origin?: unknown;
  };
}

/** So much of the time before a fault stays in a cut that must show the fault. */
const LEAD_IN_S = 2;

export async function smallestCut(run: Run, mistake: Mistake): Promise<readonly string[]> {
  const { seconds } = run;
  const shows = (first: number, last: number) => mistake.showsIn(cutOf(run, first, last));

  const last =
    mistake.second === undefined
      ? await leastThat(0, seconds.length - 1, (end) => shows(-1, end))
      : seconds.indexOf(mistake.second);

  // A recording without the fault is rightly called healthy, so it would show nothing.
  const began = seconds.slice(0, last).findLastIndex(({ why }) => why.length === 0);
  const shortest = mistake.kind === "calledHealthy" ? last - began + LEAD_IN_S : 1;
  const length = await leastThat(shortest, last + 1, (each) => shows(last - each, last));
  return cutOf(run, last - length, last);
}

/** Doubles, then bisects. `most` is taken to pass, and the result is never an untried other. */
async function leastThat(
  least: number,
  most: number,
  passes: (value: number) => Promise<boolean>,
): Promise<number> {
  let low = least;
  let high = most;
  for (let step = 1; low < high; step *= 2) {
    const tried = Math.min(low + step - 1, (low + high) >> 1);
    if (await passes(tried)) {
      high = tried;
    } else {
      low = tried + 1;
    }
  }

  return high;
}

/** The lines after the second with the index `first`, up to `last`. A `state` sums up the rest. */
function cutOf({ lines, seconds }: Run, first: number, last: number): readonly string[] {
  const end = seconds[last]?.lines;
  const before = seconds[first];
  if (before === undefined) return lines.slice(0, end);

  const header = JSON.stringify({ ...(JSON.parse(lines[0]!) as object), start: before.ts });
  const state = { type: "state", data: stateAfter(lines.slice(1, before.lines)), ts: before.ts };

  return [
    header,
    JSON.stringify([0, "f", JSON.stringify(state)]),
    ...lines.slice(before.lines, end),
  ];
}

function stateAfter(lines: readonly string[]): RawMessage["data"] {
  const nodes = new Map<string, { readonly uuid: string }>();
  let origin: unknown;
  for (const line of lines.filter((each) => /\\"type\\":\\"(state|nodechange)\\"/.test(each))) {
    const [, , wire] = JSON.parse(line) as [number, string, string];
    for (const { type, data } of [JSON.parse(wire) as RawMessage | RawMessage[]].flat()) {
      if (type === "state") {
        nodes.clear();
        origin = data.origin;
        for (const node of data.nodes ?? []) nodes.set(node.uuid, node);
      } else if (data.node && data.action === "delete") {
        nodes.delete(data.node.uuid);
      } else if (data.node) {
        nodes.set(data.node.uuid, data.node);
      }
    }
  }

  return { nodes: [...nodes.values()], origin };
}
