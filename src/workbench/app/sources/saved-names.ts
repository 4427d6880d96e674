/**
 * Keeps members recognisable after a reload. A uuid or address that looks like a secret, such as
 * `akka://raft@host:2552`, was saved masked. The live stream is then masked in the same way, as a
 * relay would do it, so that each member stays one member.
 */
import { MASK } from "#viewer/core/base/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import { type DecodeResult, decode, encode, redactFrame } from "#viewer/core/protocol/index.ts";
import type { Past } from "#viewer/core/relay/index.ts";

interface DecodedText {
  readonly wire: string;
  readonly messages: readonly DecodeResult[];
}

export class SavedNames {
  #isMasking: boolean;

  constructor(saved?: Cluster) {
    this.#isMasking = [...(saved?.nodes.values() ?? [])].some(({ uuid, commonName, addr }) =>
      [uuid, commonName, addr].some((name) => name.includes(MASK)),
    );
  }

  asSaved(frame: DecodedText): DecodedText {
    const wire = this.#isMasking ? redactFrame(frame.wire) : frame.wire;
    if (wire === frame.wire) return frame;
    const messages = decode(wire);
    // Members that differ only in their secrets would become one.
    this.#isMasking = countListed(messages) === countListed(frame.messages);
    return this.#isMasking ? { wire, messages } : frame;
  }

  messagesAsSaved(messages: readonly DecodeResult[]): readonly DecodeResult[] {
    if (!this.#isMasking) return messages;
    const wire = messages.flatMap((each) => (each.ok ? encode(each.value) : [])).join("\n");
    return this.asSaved({ wire, messages }).messages;
  }

  pastAsSaved(past: Past): Past {
    if (!this.#isMasking) return past;
    return {
      ...past,
      frames: past.frames.map(({ at, wire }) => ({ at, wire: redactFrame(wire) })),
    };
  }
}

/** The number of different uuids that the `state` messages list. */
function countListed(messages: readonly DecodeResult[]): number {
  const nodes = messages.flatMap((each) =>
    each.ok && each.value.type === "state" ? each.value.nodes : [],
  );
  return new Set(nodes.map(({ uuid }) => uuid)).size;
}
