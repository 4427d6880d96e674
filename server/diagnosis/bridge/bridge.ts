/** The contract of a bridge, which watches one kind of real cluster: see CONTRIBUTING.md. */
import type { Command } from "commander";
import type { Result } from "#viewer/core/base/index.ts";
import type { Origin } from "#viewer/core/protocol/index.ts";
import type { ProcessClock } from "../../shared/clock.ts";
import type { ClusterFacts } from "./cluster-facts.ts";

/** A cluster that was found and can be watched. */
export interface Bridge {
  /** Where the data comes from, shown as a badge in the page. */
  readonly origin: Origin;
  /** Describes the cluster, for the line with the address: "etcd 3.4.23, 3 members". */
  readonly title: string;
  /** The cluster when it was opened: the first viewer's state. */
  readonly facts: ClusterFacts;
  /** Warnings that don't prevent watching, such as a URL that does not respond. */
  readonly complaints: readonly string[];
  /**
   * Called once. Polls until `close` and passes all facts on after every round, changed or not.
   * Never throws or ends by itself; a member that fails is reported as silent, with the reason.
   */
  readonly watch: (learned: (facts: ClusterFacts) => void) => void;
  /** Ends the bridge, watched or not: no call, socket or timer is left. */
  readonly close: () => void;
}

/** The user's choices and the clocks with which a bridge finds its cluster. */
export interface OpenBridgeOptions<Flags> {
  /** The URLs as the user wrote them. One is enough. */
  readonly urls: readonly string[];
  readonly flags: Flags;
  /** Passwords come from here or from files, never from the command line. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly clock: ProcessClock;
  /** Unix time in milliseconds. */
  readonly wallClock: () => number;
  /**
   * How long to wait for a first response. Only `status` sets it, and counters are then read more
   * often.
   */
  readonly timeoutMs?: number | undefined;
  /** One of the URLs is known to be right. */
  readonly hasAnswered?: boolean;
}

/** One kind of cluster: the only export of a bridge's `index.ts`. */
export interface BridgeKind<Flags extends BridgeFlags = BridgeFlags> {
  /** The word on the command line, and the `kind` of the origin. */
  readonly name: string;
  readonly description: string;
  /** Describes a URL in the help: `<URL...>`. */
  readonly urls: string;
  /**
   * How `status` recognises this kind: by its usual port, by an option that only it has, or by the
   * text at a path that needs no login.
   */
  readonly marks: {
    readonly port: number;
    readonly option?: string;
    readonly path: string;
    readonly text: RegExp;
  };
  /** Adds the bridge's own options, beside those of the page, the exporter and `--every`. */
  readonly addOptions: (command: Command) => void;
  /** The end of the command's help, with special notes and examples. */
  readonly help: string;
  /** Finds the cluster, or says in one sentence why it can't and what to do. */
  open(options: OpenBridgeOptions<Flags>): Promise<Result<Bridge, string>>;
}

/** Flags that every bridge has. */
export interface BridgeFlags {
  /** Milliseconds from one request to a member to the next. */
  readonly every: number;
}

export function addTlsOptions(command: Command): Command {
  return command
    .option("--cacert <file>", "the CA certificate for verifying the servers")
    .option("--cert <file>", "a client certificate, if the servers require one")
    .option("--key <file>", "the private key of the client certificate");
}
