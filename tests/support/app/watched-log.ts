/** Feeds messages to the page's inbox, and offers the replicated log that follows from them. */
import { Inbox } from "#workbench/app/store/inbox.ts";
import { createAppStore } from "#workbench/app/store/index.ts";
import { START, instant } from "#viewer/core/base/index.ts";
import { JournalLogHistory } from "#workbench/core/history/detect/replicated-log/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";

export function watchLog() {
  const eventLog = createEventLog();
  const inbox = new Inbox({
    eventLog,
    store: createAppStore(),
    onArrival: () => undefined,
  });

  inbox.onStatus({ type: "open", at: START });
  const send = (at: number, ...messages: readonly Message[]): void => {
    for (const message of messages) inbox.onFrame({ at: instant(at), wire: encode(message) });
  };

  return { inbox, eventLog, send, history: new JournalLogHistory(inbox.journal) };
}
