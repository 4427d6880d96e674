/** Reads the cluster's alarms from a member's status. `alarm list` would need a majority. */
import * as v from "valibot";
import { displayText, parseJson } from "#viewer/core/base/index.ts";
import type { ProcessClock } from "../../../../shared/clock.ts";
import { TEXT, objectWith, validItems, validate } from "#viewer/core/base/schemas.ts";
import type { Symptom } from "../../cluster-facts.ts";
import type { EtcdClient } from "../etcd-client.ts";
import { type MemberReport, memberName } from "../member-report.ts";
import type { EtcdSession } from "../session.ts";

const EVERY_MS = 2_000;

export const STATUS = objectWith({ errors: validItems(v.string(), 100) });
const HEALTH = objectWith({ health: v.string(), reason: TEXT });
/** `memberID:123 alarm:NOSPACE` in the status, `ALARM NOSPACE` in `/health`. */
const ALARM = /^(?:memberID:(\d{1,20}) +)?alarm[: ](NOSPACE|CORRUPT)\b/i;

export function createAlarmReader(session: EtcdSession, clock: ProcessClock) {
  let askedAt = -Infinity;
  let symptoms: readonly Symptom[] = [];

  return {
    /**
     * Reads the alarms from this member if that is due. A failed request keeps the known alarms.
     */
    async read(report: MemberReport, client: EtcdClient): Promise<void> {
      if (clock.now() - askedAt < EVERY_MS) return;
      askedAt = clock.now();

      // Without a leader a login would hang.
      const answer = await (report.status?.leader === ""
        ? client.call("Status", {}, undefined)
        : session.call(client, "Status"));
      if (answer.ok) {
        const errors = validate(STATUS, answer.value)?.errors;
        if (errors !== undefined) symptoms = alarmsIn(errors, "errors", memberName(report));
      } else if (answer.error.kind === "login") {
        // Newer versions give their status only to root. This page needs no user and no majority.
        const page = await client.request({ path: "/health?serializable=true" });
        const reason = page.ok ? validate(HEALTH, parseJson(page.value.text))?.reason : undefined;
        if (reason !== undefined) symptoms = alarmsIn([reason], "reason", memberName(report));
      }
    },
    symptoms: () => symptoms,
  };
}

/** Turns NOSPACE and CORRUPT alarms into symptoms. Either makes all members refuse writes. */
export function alarmsIn(texts: readonly string[], field: string, by: string): readonly Symptom[] {
  return texts.toSorted().flatMap((text): readonly Symptom[] => {
    const [, id, alarm] = ALARM.exec(text) ?? [];
    if (alarm === undefined) return [];
    const evidence = [{ text: `${field}: ${displayText(text.trim(), 200)}`, note: `asked ${by}` }];
    const common = { confidence: "proven", effect: "no-writes", evidence } as const;
    if (alarm.toUpperCase() === "NOSPACE") return [{ ...common, kind: "quota", members: [] }];
    const members = id === undefined ? [] : [BigInt(id).toString(16)];
    return [{ ...common, kind: "corrupt", detail: "differs", members }];
  });
}
