/** Remembers what a stream calls its members, since their names stay in what is shared. */
import { copyString } from "#viewer/core/base/index.ts";
import type { NodeReport } from "#viewer/core/protocol/index.ts";

/** Matches what stands between spaces, brackets, quotation marks and other separators. */
export const CHUNK = /[^\s,;=:(){}[\]"'#|<>]+/g;

const NAMES_LIMIT = 100_000;
const NAME_LENGTH = 256;

export class MemberNames {
  readonly #byUuid = new Map<string, string>();
  readonly #chunks = new Set<string>();

  add({ uuid, commonName, addr }: NodeReport): void {
    if (commonName !== undefined && this.#byUuid.size < NAMES_LIMIT) {
      this.#byUuid.set(uuid, copyString(commonName.slice(0, NAME_LENGTH)));
    }

    for (const name of [uuid, commonName, addr]) {
      if (name === undefined || this.#chunks.has(name) || this.#chunks.size > NAMES_LIMIT) continue;
      for (const chunk of name.slice(0, NAME_LENGTH).match(CHUNK) ?? []) {
        this.#chunks.add(copyString(chunk));
      }
    }
  }

  nameOf(uuid: string): string {
    return this.#byUuid.get(uuid) ?? "";
  }

  /** Whether a text is a member's uuid, name or address, or a chunk of one, such as its host. */
  has(text: string): boolean {
    return this.#byUuid.has(text) || this.#chunks.has(text);
  }
}
