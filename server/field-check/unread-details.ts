/** Names the fields and words of `details` that have cost an event its meaning. */
import { displayText } from "#viewer/core/base/index.ts";
import {
  type EventMessage,
  type NodeReport,
  TOO_LONG,
  decode,
  findLostMeaning,
  withMemberNames,
  withoutUnread,
} from "#viewer/core/protocol/index.ts";
import { CLUSTER_LIMIT } from "#viewer/core/cluster/index.ts";
import type { FieldRemark } from "./field-check.ts";

/** A text may have a new word each time, so only the first few get a remark. */
const REMARKS_LIMIT = 5;
const NAME_LENGTH = 256;
/** Matches a name, or details that are more than one word. Other frames need not be decoded. */
const MAY_MATTER = /"commonName"|"details"\s*:(?!\s*"[a-z_.-]*")/i;
const ADVICE = "Unless that is meant, keep only the name there, and move the rest to `payload`.";

export class UnreadDetails {
  readonly #names = new Map<string, string>();
  readonly #said = new Set<string>();

  /** Returns the remarks on this frame that no earlier frame has caused. */
  add(wire: string): readonly FieldRemark[] {
    if (this.#said.size >= REMARKS_LIMIT || !MAY_MATTER.test(wire)) return [];

    return decode(wire).flatMap((decoded) => {
      if (!decoded.ok) return [];
      const message = decoded.value;
      if (message.type === "event") return this.#remarkOn(message) ?? [];
      this.#noteNames(message.type === "state" ? message.nodes : [message.node]);
      return [];
    });
  }

  #noteNames(reports: readonly NodeReport[]): void {
    if (this.#names.size > CLUSTER_LIMIT) this.#names.clear();
    for (const { uuid, commonName } of reports) {
      if (commonName && commonName.length <= NAME_LENGTH) this.#names.set(uuid, commonName);
    }
  }

  #remarkOn(sent: EventMessage): FieldRemark | undefined {
    const names = [sent.source, sent.target].map((uuid) => this.#names.get(uuid) ?? "");
    const event = withMemberNames(sent, names);
    const part = findLostMeaning(event, names);
    if (part === undefined) return undefined;

    const name = displayText(withoutUnread(event.details), 48);
    const cause = part === TOO_LONG ? "the length of" : `\`${displayText(part, 48)}\` in`;
    const found = `Because of ${cause} its \`details\`, \`${name}\` proves nothing by itself.`;
    if (this.#said.has(found) || this.#said.size >= REMARKS_LIMIT) return undefined;

    this.#said.add(found);
    return { found, advice: ADVICE };
  }
}
