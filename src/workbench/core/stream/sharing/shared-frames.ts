/** Encodes a stream's frames anew from what was decoded, so that no unknown field or text is left. */
import type { JsonObject } from "#viewer/core/base/index.ts";
import {
  CommandHasher,
  type DecodeResult,
  type EventMessage,
  LEFT_OUT_TYPE,
  type Message,
  type NodeChangeMessage,
  type NodeReport,
  type Origin,
  type StateMessage,
  decode,
  encode,
  readExplanation,
  readProblem,
} from "#viewer/core/protocol/index.ts";
import { CutNames } from "./cut-names.ts";
import { MemberNames } from "./member-names.ts";
import { Placeholders } from "./placeholders.ts";
import { type SharingContext, shareDetails } from "./shared-details.ts";
import { sharePayload } from "./shared-payload.ts";
import { shareState } from "./shared-state.ts";
import {
  explanationWithoutQuotes,
  problemWithoutQuotes,
  statusWithoutQuotes,
  withoutQuotes,
} from "./without-quotes.ts";

/** Stands for a message that was refused. It is refused too, so `check` gives the same verdict. */
const REFUSED = JSON.stringify({ type: LEFT_OUT_TYPE });

export class SharedFrames {
  readonly #context: SharingContext;
  readonly #hasher = new CommandHasher();
  #origin: Origin | undefined;

  constructor(cutNames = new CutNames()) {
    this.#context = { members: new MemberNames(), placeholders: new Placeholders(), cutNames };
  }

  /** Returns the frame to share. Call it with the stream's frames in their order. */
  share(wire: string): string {
    const messages = decode(wire).map((decoded) => this.#encode(decoded));
    return messages.length === 1 ? messages.join("") : `[${messages.join(",")}]`;
  }

  #encode(decoded: DecodeResult): string {
    return decoded.ok ? encode(this.#shareMessage(decoded.value)) : REFUSED;
  }

  #shareMessage(message: Message): Message {
    if (message.type === "event") return this.#shareEvent(message);

    const diagnosis = shareDiagnosis(message);
    if (message.type === "nodechange") {
      this.#context.members.add(message.node);
      return { ...message, ...diagnosis, node: this.#shareNode(message.node) };
    }

    this.#origin = message.origin ?? this.#origin;
    for (const node of message.nodes) this.#context.members.add(node);
    const nodes = message.nodes.map((node) => this.#shareNode(node));
    const origin = message.origin && { origin: shareOrigin(message.origin) };
    return { ...message, ...diagnosis, nodes, ...origin };
  }

  #shareEvent(event: EventMessage): EventMessage {
    const payload = event.payload && sharePayload(event, this.#context, this.#hasher);
    return {
      ...event,
      sentDetails: shareDetails(event, this.#context),
      ...(payload && { payload }),
    };
  }

  #shareNode(node: NodeReport): NodeReport {
    const state = node.state && { state: shareState(node.state, this.#origin, this.#context) };
    // Empty facts come from a number that is too low, and only such a number decodes to them.
    const hasEmptyFacts = node.raft !== undefined && Object.keys(node.raft).length === 0;
    return { ...node, ...state, ...(hasEmptyFacts && { raft: { term: -2 } }) };
  }
}

function shareDiagnosis({
  problems,
  explanations,
}: StateMessage | NodeChangeMessage): Pick<StateMessage, "problems" | "explanations"> {
  return {
    ...(problems && { problems: shareReports(problems, readProblem, problemWithoutQuotes) }),
    ...(explanations && {
      explanations: shareReports(explanations, readExplanation, explanationWithoutQuotes),
    }),
  };
}

/** A report that can't be read withdraws the one with its id, so it keeps that. */
function shareReports<Report>(
  reports: readonly object[],
  read: (json: JsonObject) => Report | undefined,
  share: (report: Report) => Report,
): readonly (Report | JsonObject)[] {
  return (reports as readonly JsonObject[]).flatMap((json): readonly (Report | JsonObject)[] => {
    const report = read(json);
    if (report !== undefined) return [share(report)];
    return typeof json["id"] === "string" ? [{ id: json["id"] }] : [];
  });
}

function shareOrigin(origin: Origin): Origin {
  const { status, warning, doubt, notes } = origin;
  return {
    ...origin,
    ...(status && { status: statusWithoutQuotes(status) }),
    ...(warning && { warning: withoutQuotes(warning) }),
    ...(doubt && { doubt: withoutQuotes(doubt) }),
    ...(notes && { notes: notes.map(withoutQuotes) }),
  };
}
