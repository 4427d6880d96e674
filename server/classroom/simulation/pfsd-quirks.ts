/** Makes an exporter imitate the ways in which builds of pfsd deviate from the Export API. */
import { type World, leaderOf } from "#classroom/core/simulation/index.ts";
import type { Hub, HubViewer } from "../../exporter/broadcast.ts";

export interface PfsdQuirks {
  /** A viewer gets no first `state`, or one without nodes. */
  readonly firstState?: "none" | "empty";
  /** Sends nothing more once the first leader no longer leads. */
  readonly silentAfterElection?: boolean;
  /** Sends nothing at all, not even a first `state`. */
  readonly sendNothing?: boolean;
  /** Serves the newest viewer. The others stay connected and get nothing, also when it leaves. */
  readonly oneViewer?: boolean;
  /** The cluster is frozen while a viewer does not read. */
  readonly freezeOnStall?: boolean;
}

interface QuirkyHub extends Hub {
  /** Whether the simulation must pause because a viewer has stopped reading. */
  readonly isFrozen: () => boolean;
  /** Call this with each new world, before its messages are sent. */
  readonly onAdvance: (world: World) => void;
}

/** Wraps a hub to add the quirks. `emptyState` is the text of a `state` without nodes. */
export function createQuirkyHub(hub: Hub, quirks: PfsdQuirks, emptyState: string): QuirkyHub {
  const { firstState, silentAfterElection, sendNothing, oneViewer, freezeOnStall } = quirks;
  const viewers = new Set<HubViewer>();
  let newest: HubViewer | undefined;
  let firstLeader: number | undefined;
  let isSilent = false;

  return {
    ...hub,
    broadcast(frame) {
      if (!isSilent) hub.broadcast(frame);
    },
    join(viewer) {
      viewers.add(viewer);
      newest = viewer;
      let isFirst = true;

      const leave = hub.join({
        get bufferedAmount() {
          return viewer.bufferedAmount;
        },
        send(text) {
          if (sendNothing === true) return;
          const replaced = isFirst ? firstState : undefined;
          isFirst = false;
          if (replaced === "empty") viewer.send(emptyState);
          if (replaced !== undefined || (oneViewer === true && viewer !== newest)) return;
          viewer.send(text);
        },
        close: (code, reason) => viewer.close(code, reason),
      });

      return () => {
        viewers.delete(viewer);
        leave();
      };
    },
    isFrozen: () =>
      freezeOnStall === true && [...viewers].some(({ bufferedAmount }) => bufferedAmount > 0),
    onAdvance(world) {
      const leader = leaderOf(world)?.id;
      firstLeader ??= leader;
      if (silentAfterElection === true && leader !== firstLeader) isSilent = true;
    },
  };
}
