/** Reads a member's peer traffic and its counters of slowness from etcd's `/metrics`. */
import { definedFields, validate } from "#viewer/core/base/schemas.ts";
import type { SlownessCounters } from "../cluster-facts.ts";
import { HEX_ID } from "./etcd-responses.ts";

/** A counter for each other member, by its id. */
type PeerCounters = ReadonlyMap<string, number>;

export interface EtcdMetrics {
  readonly sentBytes: PeerCounters;
  readonly receivedBytes: PeerCounters;
  readonly snapshotsSent: PeerCounters;
  /** The peers to which the member currently has a Raft connection. */
  readonly contacts: ReadonlySet<string>;
  readonly slowness: SlownessCounters;
  /** How many times the member has synced its log to disk, slowly or not. */
  readonly diskWrites?: number | undefined;
  /** How many of those disk writes took over a second, at which point etcd logs a warning. */
  readonly stalledWrites?: number | undefined;
}

/** A line such as `etcd_network_peer_sent_bytes_total{To="…"} 1.5e+06`. */
const LINE = /^etcd_([a-z_]{1,60})(?:\{([^}\n]{1,200})\})? ([0-9.e+]{1,30})$/gm;
/** Matches the label with the peer's id in hex, or 0 if that is unknown. It is always the last. */
const PEER = /(?:To|From|Remote)="([0-9a-f]{1,16})"$/;

/**
 * The bucket of fast disk writes. Anything longer than a heartbeat's usual 100 ms counts as slow.
 */
const FAST_WRITES = 'disk_wal_fsync_duration_seconds_bucket{le="0.128"}';

/** Parses `/metrics`. The names used here are the same in etcd 3.4, 3.5 and 3.6. */
export function readEtcdMetrics(text: string): EtcdMetrics {
  const totals = new Map<string, number>();
  const peers = new Map<string, Map<string, number>>();
  for (const [, name = "", labels = "", value] of text.matchAll(LINE)) {
    const number = Number(value);
    if (!Number.isFinite(number)) continue;
    const peer = PEER.exec(labels)?.[1];
    const id = peer === undefined ? undefined : validate(HEX_ID, peer);
    if (id === undefined) {
      totals.set(labels === "" ? name : `${name}{${labels}}`, number);
    } else if (id !== "") {
      peers.set(name, (peers.get(name) ?? new Map<string, number>()).set(id, number));
    }
  }

  const byPeer = (name: string): PeerCounters => peers.get(`network_${name}`) ?? new Map();
  const writes = totals.get("disk_wal_fsync_duration_seconds_count");
  const fast = totals.get(FAST_WRITES);
  const unstalled = totals.get('disk_wal_fsync_duration_seconds_bucket{le="1.024"}');
  const active = [...byPeer("active_peers")].filter(([, connections]) => connections > 0);

  return {
    sentBytes: byPeer("peer_sent_bytes_total"),
    receivedBytes: byPeer("peer_received_bytes_total"),
    snapshotsSent: byPeer("snapshot_send_success"),
    contacts: new Set(active.map(([id]) => id)),
    diskWrites: writes,
    stalledWrites: writes === undefined || unstalled === undefined ? undefined : writes - unstalled,
    slowness: definedFields({
      lateHeartbeats: totals.get("server_heartbeat_send_failures_total"),
      slowApplies: totals.get("server_slow_apply_total"),
      slowDiskWrites: writes === undefined || fast === undefined ? undefined : writes - fast,
      leaderChanges: totals.get("server_leader_changes_seen_total"),
    }),
  };
}
