/** Sends a bridge's messages to the viewers of an exporter, or to a recorder. */
import { type Result, START, ok } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { createHub } from "../../exporter/broadcast.ts";
import type { ExporterHandlers } from "../../exporter/exporter-client.ts";
import { type ExporterOptions, openExporter } from "../../exporter/exporter-server.ts";
import type { LocalExporter } from "../../exporter/local-exporter.ts";
import { createFactsReporter, stateMessageOf } from "./bridge-messages.ts";
import type { Bridge } from "./bridge.ts";

interface BridgeExporterOptions extends Omit<ExporterOptions, "hub"> {
  readonly bridge: Bridge;
}

export async function openBridgeExporter(
  options: BridgeExporterOptions,
): Promise<Result<LocalExporter, string>> {
  const { bridge } = options;
  const { origin, title, complaints } = bridge;
  let { facts } = bridge;
  const reporter = createFactsReporter(facts, origin);
  const hub = createHub(undefined, () =>
    encode(stateMessageOf(facts, origin, reporter.problems())),
  );
  const opened = await openExporter({ ...options, hub, onClose: bridge.close });
  if (!opened.ok) {
    bridge.close();
    return opened;
  }

  bridge.watch((now) => {
    facts = now;
    for (const message of reporter.messagesFor(now)) {
      hub.broadcast({ at: START, wire: encode(message) });
    }
  });

  return ok({ ...opened.value, title, complaints });
}

/**
 * Gives a recorder the messages that the bridge's exporter would send. It runs until the returned
 * function is called, even if members fail.
 */
export function connectToBridge(bridge: Bridge, handlers: ExporterHandlers): () => void {
  const reporter = createFactsReporter(bridge.facts, bridge.origin);
  handlers.onOpen(false);
  handlers.onText(encode(stateMessageOf(bridge.facts, bridge.origin, reporter.problems())));
  bridge.watch((now) => {
    for (const message of reporter.messagesFor(now)) handlers.onText(encode(message));
  });
  return () => bridge.close();
}
