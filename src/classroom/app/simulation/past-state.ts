/**
 * The true state at the past instant in view. Sends one request at a time; if the user moves on
 * meanwhile, the next request is for the latest instant.
 */
import type { Microseconds } from "#classroom/core/simulation/index.ts";
import type { PastView } from "#workbench/app/store/index.ts";
import type { TimedExplanation } from "../simulation-view.ts";
import type { EngineStatus } from "./engine-protocol.ts";
import { simulatedTimeOf } from "./simulation-time.ts";

export class PastState {
  /** The past instant that the user is viewing. Undefined in the live view. */
  view: PastView | undefined;
  /** The past status from the engine's latest response. */
  status: EngineStatus | undefined;
  readonly #request: (at: Microseconds) => void;
  #isPending = false;

  constructor(ask: (at: Microseconds) => void) {
    this.#request = ask;
  }

  show(view: PastView): void {
    this.view = view;
    const at = simulatedTimeOf(view.at);
    if (this.#isPending || this.status?.at === at) return;
    this.#isPending = true;
    this.#request(at);
  }

  onResponse(status: EngineStatus | undefined): void {
    this.#isPending = false;
    if (this.view === undefined) return;
    this.status = status;
    this.show(this.view);
  }

  end(): void {
    this.view = undefined;
    this.status = undefined;
  }

  /**
   * The past status if there is one, or else `present`. Captions and their link always come from
   * `present`, because they can be edited while the past is in view.
   */
  statusOr(present: EngineStatus): EngineStatus {
    const { status } = this;
    if (status === undefined) return present;
    const { script, runText } = present;
    const hasCaptions = script.captions.length > 0 || status.script.captions.length > 0;
    return { ...status, script, ...(hasCaptions && { runText }) };
  }

  /** The explanations up to the instant in view. */
  explanationsOf(all: readonly TimedExplanation[]): readonly TimedExplanation[] {
    const { view } = this;
    return view === undefined ? all : all.filter(({ at }) => at <= view.at);
  }
}
