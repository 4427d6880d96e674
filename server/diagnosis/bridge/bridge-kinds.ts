/** The kinds of clusters that can be watched. */
import type { Result } from "#viewer/core/base/index.ts";
import { systemClock } from "../../shared/clock.ts";
import type { Bridge, BridgeFlags, BridgeKind, OpenBridgeOptions } from "./bridge.ts";
import { ETCD_BRIDGE } from "./etcd/index.ts";
import { NATS_BRIDGE } from "./nats/index.ts";
import { RABBITMQ_BRIDGE } from "./rabbitmq/index.ts";

export const BRIDGE_KINDS: readonly BridgeKind[] = [ETCD_BRIDGE, NATS_BRIDGE, RABBITMQ_BRIDGE];

/** Opens a bridge with this process's environment and clocks. */
export function openBridge<Flags extends BridgeFlags>(
  kind: BridgeKind<Flags>,
  urls: readonly string[],
  flags: Flags,
  look: Pick<OpenBridgeOptions<Flags>, "timeoutMs" | "hasAnswered"> = {},
): Promise<Result<Bridge, string>> {
  const { env: environment } = process;
  const clocks = { clock: systemClock, wallClock: () => Date.now() };
  return kind.open({ urls, flags, environment, ...clocks, ...look });
}
