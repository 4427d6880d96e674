/**
 * A *sign* is what one log line says about a problem. This file has its type, and helpers for the
 * patterns that find signs. Members are named as the line names them.
 */
import type {
  Basis,
  MemberSettings,
  Particulars,
  ProblemKind,
} from "#workbench/core/problems/index.ts";
import type { LinkFault } from "#viewer/core/protocol/index.ts";

export interface Sign extends Particulars {
  /**
   * The kind of problem. `settings` only carries paths and addresses, and `leads`, `leader-lost`,
   * `added` and `peer-down` are only evidence about other problems and about elections.
   */
  readonly kind: ProblemKind | "settings" | "leads" | "leader-lost" | "added" | "peer-down";
  /**
   * The id, name or address of the member that the line is about. It is absent if the line is about
   * its writer, and empty if it is about an unnamed member.
   */
  readonly peer?: string | undefined;
  /** The writer has the problem, and `peer` is only the other end of the connection. */
  readonly isOwn?: true;
  /** What the line means instead if `peer` turns out to be its writer. */
  readonly reversed?: Sign;
  /** `peer` is certainly a member, even if no other line names it. */
  readonly isMember?: true;
  /** The line says that the problem is over. */
  readonly isOver?: true;
  /**
   * How strong the evidence is. Absent if the line states the problem; otherwise, strongest first:
   * - `inferred`: the problem follows from the line.
   * - `hinted`: the line also has harmless causes.
   * - `symptom`: any problem may cause the line.
   * - `supporting`: the line is only quoted next to other evidence.
   */
  readonly basis?: Exclude<Basis, "stated"> | "symptom" | "supporting";
  /** Only a leader writes such a line. */
  readonly isOfLeader?: true;
  /**
   * The sign counts only if the logs show no leader, as in an excerpt. Full logs have better signs.
   */
  readonly needsNoLeader?: true;
  /** The sign is only a hint unless `peer` is a known member, as clients cause such lines too. */
  readonly needsMember?: true;
  /** The sign counts only if its writer was down. A duplicate process that fails is harmless. */
  readonly needsDowntime?: true;
  /** A space-separated list of addresses. The sign is ignored if its writer has one of them. */
  readonly unlessAt?: string;
  /** The line reports the last probe's result, so it may still appear after a reconnection. */
  readonly lags?: true;
  /** The line warns of something other than a call's result, so it is no failed call. */
  readonly isWarning?: true;
  /** The line has no time of its own, and got that of the line before. */
  readonly isUndated?: boolean;
  /** The problem lasts until the member restarts, even if it is never logged again. */
  readonly lastsUntilRestart?: true;
  /** The problem ends when it hasn't been logged for a while, whatever the rule for its kind. */
  readonly fades?: true;
  readonly fault?: LinkFault | undefined;
  /** The line is repeated within this time while its cause lasts. Overrides `complainsEveryMs`. */
  readonly repeatsInMs?: number;
  readonly settings?: MemberSettings;
  /** The Raft group, in logs that have many. */
  readonly group?: string | undefined;
  /** Registers `group` with the history, because this may be the only line that names it. */
  readonly namesGroup?: true;
  /** The sign's `detail` only summarises what another line says. */
  readonly isSummary?: true;
  /** The writer's leader, if the line names it. */
  readonly leader?: string | undefined;
  /** Who wrote the line, if it says so. */
  readonly writer?: string | undefined;
}

export function isHint({ basis }: Sign): boolean {
  return basis === "hinted" || basis === "symptom";
}

/** Whether the sign suggests a problem by itself, without stating it outright. */
export function isProbable(sign: Sign | undefined): boolean {
  return sign?.basis !== undefined && sign.basis !== "supporting";
}

/**
 * Looks up keys in a line's fields and `key=value` pairs, and returns the first non-empty value.
 */
export type ValueOf = (...keys: readonly string[]) => string | undefined;

export interface SignPattern {
  /** An example line, and the kind of sign that it must give. A test checks every example. */
  readonly sample: readonly [kind: Sign["kind"], line: string];
  /** A line is parsed only if it contains one of these words. `#` stands for any number. */
  readonly words: readonly string[];
  /**
   * Matched against the message, with any `error`, `err` or `alarm` field appended after a colon.
   */
  readonly pattern: RegExp;
  /** Builds the line's signs. `found` has the whole message, then the pattern's capture groups. */
  readonly read: (found: readonly string[], valueOf: ValueOf) => readonly Sign[];
}

interface Row extends Pick<SignPattern, "pattern"> {
  /** The search words. By default, the longest literal text in each alternative of the pattern. */
  readonly words?: readonly string[];
  readonly sample: string;
  /** Returns either the sign's other fields, as a new object, or a complete list of signs. */
  readonly read?: (found: readonly string[], valueOf: ValueOf) => Partial<Sign> | readonly Sign[];
}

/**
 * Defines a pattern for a line that reports a problem of this `kind`. `read` may override the kind.
 */
export function tellsOf(kind: Sign["kind"], { sample, words, pattern, read }: Row): SignPattern {
  const signsOf: SignPattern["read"] = (found, valueOf) => {
    const told = read?.(found, valueOf) ?? {};
    if (Array.isArray(told)) return told as readonly Sign[];
    (told as { kind?: string }).kind ??= kind;
    return [told as Sign];
  };
  return { sample: [kind, sample], words: words ?? wordsIn(pattern), pattern, read: signsOf };
}

function wordsIn({ source }: RegExp): readonly string[] {
  let rest = source.replaceAll(/\\.|\[(?:\\.|[^\]])*\]/g, ".");
  // Leave out groups, because their text may be optional or one of several alternatives.
  while (rest.includes("(")) rest = rest.replaceAll(/\([^()]*\)/g, ".");
  return rest.split("|").map((choice) => {
    const pieces = choice.split(/.[?*{]|[^\w -]/).map((piece) => piece.trim());
    return pieces.reduce((a, b) => (b.length > a.length ? b : a));
  });
}

const FAULTS: readonly (readonly [LinkFault, RegExp])[] = [
  [
    "unknown host",
    /no such host|UnknownHost|misbehaving|name resolution|lookup (?:\S+ (?:on |i\/o)|for host )/i,
  ],
  ["refused", /refused/i],
  ["no route", /no route to host|(?:network|host) is (?:unreachable|down)/i],
  ["timed out", /timed? ?out|deadline exceeded|inactivity probe|Stale Connection/i],
  ["closed", /\bEOF\b|reset by peer|broken pipe|closed by peer|Client Closed/i],
];

const CERTIFICATE_FAULTS: readonly (readonly [string, RegExp])[] = [
  ["issuer", /parent certificate cannot sign|not authorized to sign other/],
  ["authority", /unknown (?:certificate )?authority|unknown ca/i],
  ["expired", /current time \S+ is after/],
  ["early", /current time \S+ is before/],
  // Without those times, Go's error and the TLS alert "expired certificate" stand for both cases.
  ["dates", /expired|not yet valid/i],
  ["name", /is valid for|not valid for|IP SANs|does not match any|Common Name/i],
  ["usage", /key usage/i],
  [
    "plain",
    /does not look like a TLS handshake|HTTP response to HTTPS|no certificates configured/i,
  ],
];

/** The first ephemeral port. Ports from here on mostly belong to outgoing connections. */
export const FIRST_CLIENT_PORT = 32_768;
/** Captures the address or host from a Go `dial tcp` error. */
const DIALLED = /dial tcp (?:\S+->)?(\S+:\d+):|dial tcp: lookup ([^\s:]+)/;

/** Captures the host name that a certificate should have had, from a TLS error. */
const WANTED_NAME = /(?:, not|wanted to match) ([\w.:-]{0,99}\w)/;

/** Turns the error of a connection to `peer` into a sign. */
export function failedConnection(peer: string | undefined, error: string): Sign {
  const [, hostAndPort, host] = DIALLED.exec(error) ?? [];
  const about = { peer: peer ?? hostAndPort ?? host, address: hostAndPort ?? host };
  if (/cluster ID mismatch/i.test(error)) return { kind: "other-cluster", ...about };

  // The writer closed the connection itself, so this doesn't show that the peer is down.
  if (/nats: connection closed|transport shutdown/.test(error)) {
    return { kind: "unreachable", ...about, fault: "closed", basis: "supporting" };
  }

  // The peer answered, so the problem is one of membership rather than of the network.
  if (error.includes("failed to find local node")) {
    return { kind: "not-a-member", ...about, isOwn: true, basis: "hinted" };
  }

  const detail = CERTIFICATE_FAULTS.find(([, pattern]) => pattern.test(error))?.[0];
  // The other side has rejected the writer's certificate.
  if (/remote error: (?:tls: )?[\w ]*(?:cert|unknown ca)/.test(error)) {
    return { kind: "certificate", ...about, detail, isOwn: true };
  }

  if (error.includes("x509:") || detail === "plain" || detail === "name") {
    return { kind: "certificate", ...about, detail, otherAddress: WANTED_NAME.exec(error)?.[1] };
  }

  if (error.includes("remote error: tls: internal error")) {
    return { kind: "unreachable", ...about, fault: undefined, detail: "turned away" };
  }

  const fault = FAULTS.find(([, pattern]) => pattern.test(error))?.[0];
  return { kind: "unreachable", ...about, fault };
}

/** The host and port of the first URL in `urls`, such as `10.0.0.1:2380`. */
export function addressIn(urls: string | undefined): string | undefined {
  return (
    /\w+:\/\/(?:[^\s,/"@]*@)?((?:\[[^\s\]]+\])?[^\s,/"\]]*)/.exec(urls ?? "")?.[1] || undefined
  );
}

/** A sign that carries one setting of the writer, or of `peer`. Empty if there is no value. */
export function setting(
  key: keyof MemberSettings,
  value: string | undefined,
  peer?: string,
): readonly Sign[] {
  const about = peer !== undefined && { peer };
  return value === undefined ? [] : [{ kind: "settings", settings: { [key]: value }, ...about }];
}

/** Extends a pattern so that its signs name their writer, for files that mix several members. */
export function withWriter(writerOf: (said: string, valueOf: ValueOf) => string | undefined) {
  return (line: SignPattern): SignPattern => ({
    ...line,
    read: (found, valueOf) =>
      line.read(found, valueOf).map((sign) => {
        return Object.assign(sign, { writer: sign.writer ?? writerOf(found[0] ?? "", valueOf) });
      }),
  });
}

/** A crash with `detail` as its reason. It counts only if the line turns out to be fatal. */
export function lastWords(detail: string): Sign {
  const isPortTaken = detail.includes("address already in use");
  return { kind: "crash", detail, ...(isPortTaken && { needsDowntime: true }) };
}

/**
 * The pattern for systemd's report that a server has died. `units` is a regular expression for the
 * unit names, and `unit` is one such name for the example.
 */
export function exitOf(units: string, unit: string): SignPattern {
  const how = String.raw`code=(?:exited, status=[1-9]|dumped|killed, status=9)\S*`;
  return tellsOf("crash", {
    sample: `${unit}.service: Main process exited, code=exited, status=1/FAILURE`,
    pattern: new RegExp(
      String.raw`(?:^|\]: )(?:${units})\.service: [Mm]ain process exited, (${how})`,
    ),
    read: ([, detail]) => ({ detail, isFatal: true, basis: "hinted" }),
  });
}
