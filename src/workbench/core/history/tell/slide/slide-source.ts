/** What slides are made from. A replay comes back to the same positions, so their logs are kept. */
import { entryOf } from "#viewer/core/base/index.ts";
import type { Journal } from "../../../stream/journal/index.ts";
import type {
  LogMoment,
  ReplicatedLogHistory,
  ReplicatedLogs,
} from "../../../stream/replicated-log/index.ts";
import { PastClusters } from "../../playhead/index.ts";

export class SlideSource {
  readonly history: ReplicatedLogHistory;
  readonly clusters: PastClusters;
  readonly #logs = new Map<string, ReplicatedLogs>();

  constructor(journal: Journal, history: ReplicatedLogHistory) {
    this.history = history;
    this.clusters = new PastClusters(journal);
  }

  logsAt(moment: LogMoment): ReplicatedLogs {
    return entryOf(this.#logs, `${moment.order} ${moment.at}`, () => this.history.logsAt(moment));
  }
}
