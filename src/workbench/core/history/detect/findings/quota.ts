/** Finds the times in which the source says that the database is over its quota. */
import { changeBy } from "../../../problems/index.ts";
import { type Detector, FINDING_DEFAULTS, Findings, type Moment } from "./findings.ts";

export class Quota extends Findings<"quota"> implements Detector {
  scan({ cluster, at }: Moment): void {
    if (!cluster.origin?.overQuota) {
      this.end("", at, { ended: changeBy(at) });
    } else if (!this.hasOpen) {
      this.put("", {
        ...FINDING_DEFAULTS,
        kind: "quota",
        members: [],
        from: at,
        began: changeBy(at),
      });
    }
  }
}
