/**
 * Short texts for a client's request, in the table of requests and beside the client in the graph:
 * what it asked (`askedText`), what it was told (`toldText`), and what really happened
 * (`happenedText`). The last two can differ: a write may get no answer, and still be committed.
 */
import { displayText } from "../base/index.ts";
import type { ClientRequest, RequestObstacle } from "../protocol/index.ts";

export interface TonedText {
  readonly text: string;
  readonly tone: "plain" | "good" | "unsure" | "bad";
}

const TEXT_LIMIT = 24;

export const shown = (text: string): string => displayText(text, TEXT_LIMIT);

/** "x = 7". A source may keep a write's value to itself. */
export function pairText({ kind, key, value }: ClientRequest): string {
  if (value !== undefined) return `${shown(key)} = ${shown(value)}`;
  return kind === "write" ? shown(key) : `${shown(key)} is not set`;
}

export const serialText = (serial: number): string => `#${serial}`;

export function verbOf({ kind, retryOf }: ClientRequest): string {
  if (kind === "write") return retryOf === undefined ? "write" : "retry";
  return kind === "read" ? "read" : "local read";
}

export function askedText(request: ClientRequest): string {
  const { kind, key, serial } = request;
  if (kind !== "write") return `${verbOf(request)} ${shown(key)}`;
  const asked = `${verbOf(request)} ${pairText(request)}`;
  return serial === undefined ? asked : `${asked} ${serialText(serial)}`;
}

export function toldText(request: ClientRequest): TonedText {
  const { kind, answer } = request;
  if (answer === undefined) return { text: "waiting", tone: "plain" };
  if (answer === "none") return { text: request.error ? "? error" : "? no answer", tone: "unsure" };
  if (answer === "refused") return { text: "✕ refused", tone: "bad" };
  if (kind === "write") return { text: "✓ saved", tone: "good" };
  return { text: pairText(request), tone: "plain" };
}

/** Each follows the member's name, or "it". */
export const OBSTACLE_TEXT: Readonly<Record<RequestObstacle, string>> = {
  down: "was down",
  frozen: "was frozen",
  starting: "was still starting",
  "no-leader": "had no leader",
  "no-majority": "had no majority",
};

export function happenedText(request: ClientRequest): TonedText {
  const { outcome, obstacle, answer, index, key, latest } = request;
  const entry = index === undefined ? "" : `: entry ${index}`;
  if (outcome === "committed") return { text: `committed${entry}`, tone: "plain" };
  if (outcome === "uncommitted") return { text: "not committed", tone: answer ? "bad" : "plain" };
  if (outcome === "lost") return { text: "lost", tone: "bad" };
  if (outcome === "repeated") return { text: "applied again", tone: "bad" };
  if (outcome === "skipped") return { text: `skipped${entry}`, tone: "plain" };
  if (outcome === "current") return { text: "up to date", tone: "plain" };

  if (outcome === "stale") {
    const missed = latest === undefined ? "" : `: ${shown(key)} was ${shown(latest)}`;
    return { text: `stale${missed}`, tone: "bad" };
  }

  if (outcome === "unlogged") return { text: "in no log", tone: "plain" };
  if (request.error) return { text: `“${shown(request.error)}”`, tone: "plain" };
  if (obstacle !== undefined) return { text: `it ${OBSTACLE_TEXT[obstacle]}`, tone: "plain" };

  return { text: answer === undefined ? "" : "unknown", tone: "plain" };
}
