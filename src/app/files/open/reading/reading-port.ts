/** The messages between the page and the worker that reads a file. */
import type { ReadingRequest, ReadingEvent } from "./read-ahead.ts";

export interface ReadingPort {
  send(request: ReadingRequest): void;
  close(): void;
}

/** `onFailure`: the worker has stopped, for a reason in the browser's words. */
export interface ReadingListeners {
  readonly onEvent: (event: ReadingEvent) => void;
  readonly onFailure: (reason: string) => void;
}

export type OpenReadingPort = (listeners: ReadingListeners) => ReadingPort;
