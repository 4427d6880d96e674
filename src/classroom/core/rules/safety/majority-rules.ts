/**
 * Counts a winner's votes. A missing reply may have been a vote, so a node counts against the
 * winner only if each request to it is known to have been refused or lost.
 */
import { entryOf, listOf } from "#viewer/core/base/index.ts";
import { type NodeReport, parseNodeState } from "#viewer/core/protocol/index.ts";
import type { MessageEvidence, OnViolation } from "#workbench/core/history/detect/violation.ts";
import { type Rpc, type Sent, isLost } from "../evidence/rpcs.ts";

/** What became of a candidate's requests to one node. */
interface Ballot {
  unanswered: number;
  mayBeGranted: boolean;
  refusal?: Sent;
  loss?: Sent;
}

interface Campaign {
  readonly term: number;
  /** The ballot of each voter. */
  readonly ballots: Map<string, Ballot>;
  /** The first message or report that showed the candidate as leader. */
  win?: MessageEvidence;
}

export class MajorityRules {
  readonly #report: OnViolation;
  readonly #nodes: ReadonlySet<string>;
  /** Each candidate's latest campaign. */
  readonly #campaigns = new Map<string, Campaign>();
  /** Undefined unless the program has listed its members. */
  #memberCount: number | undefined;
  #hasLearners = false;
  #oldestTerm = Infinity;

  constructor(report: OnViolation, nodes: ReadonlySet<string>) {
    this.#report = report;
    this.#nodes = nodes;
  }

  onMembers(count: number): void {
    this.#memberCount = count;
  }

  onReport({ state = "unknown" }: NodeReport): void {
    if (parseNodeState(state).flags.includes("learner")) this.#hasLearners = true;
  }

  onRequest(request: Sent, term: number): void {
    const { source, target, details } = request.message;
    this.#oldestTerm = Math.min(this.#oldestTerm, term);
    if (details !== "request-vote" || source === target) return;

    if (term > (this.#campaigns.get(source)?.term ?? 0)) {
      this.#campaigns.set(source, { term, ballots: new Map() });
    }

    const campaign = this.#campaigns.get(source);
    if (campaign?.term !== term) return;

    const ballot = ballotOf(campaign, target);
    if (!isLost(request.message)) {
      ballot.unanswered += 1;
    }
    // A request that is lost after the win says nothing about how it was won.
    else if (campaign.win === undefined) {
      ballot.loss = request;
    }
  }

  onReply(reply: Sent, rpc: Rpc | undefined): void {
    const { source, target } = reply.message;
    const campaign = this.#campaigns.get(target);
    if (campaign === undefined || source === target) return;

    const ballot = ballotOf(campaign, source);
    const asked = rpc?.isCertain === true ? rpc.request.fields.term : undefined;
    if (reply.fields.isGranted !== false) {
      const isOfOtherTerm = (asked ?? campaign.term) !== campaign.term;
      ballot.mayBeGranted ||= reply.fields.call === undefined || !isOfOtherTerm;
    } else if (asked === campaign.term) {
      ballot.unanswered -= 1;
      ballot.refusal = reply;
      this.#count(target, campaign);
    }
  }

  onLeader(term: number, node: string, proof: MessageEvidence): void {
    const campaign = this.#campaigns.get(node);
    if (campaign?.term !== term) return;
    campaign.win ??= proof;
    this.#count(node, campaign);
  }

  #count(leader: string, { term, ballots, win }: Campaign): void {
    const { size } = this.#nodes;
    if (win === undefined || this.#hasLearners) return;

    const against = [...ballots.values()].filter(
      ({ unanswered, mayBeGranted }) => unanswered === 0 && !mayBeGranted,
    );
    const refusals = against.flatMap(({ refusal }) => refusal ?? []);
    const losses = against.flatMap(({ refusal, loss }) => (refusal ? [] : (loss ?? [])));
    const votes = size - refusals.length - losses.length;
    if (votes * 2 > size) return;

    // Only a win against all other nodes is proof: in joint consensus, half of them can be enough.
    const isAlone = refusals.length === size - 1;
    const isListed = size === this.#memberCount;
    const isProved = isAlone && isListed;
    const mayHaveBegunUnseen = term > 1 && term === this.#oldestTerm;
    if (mayHaveBegunUnseen && losses.length > 0) return;

    // Without a list of members the majority is unknown. Then report a winner only if all other
    // known nodes refused it, and there are at least two of them.
    if (!isListed && (!isAlone || size < 3 || mayHaveBegunUnseen)) return;
    const excuse = isListed ? "the voters have changed" : "the recording misses votes";

    const sentence = (name: (uuid: string) => string): string => {
      const refused = listOf(refusals.map(({ message }) => name(message.source)));
      const unreached = listOf(losses.map(({ message }) => name(message.target)));
      const reasons = [
        ...(refusals.length > 0 ? [`${refused} refused`] : []),
        ...(losses.length > 0 ? [`its requests did not reach ${unreached}`] : []),
      ];
      const count = `${votes > 1 ? "at most " : ""}${votes} of ${size} votes`;
      const doubt = isProved ? "" : ` That is too few, unless ${excuse}.`;
      return `${name(leader)} leads term ${term} with ${count}: ${reasons.join(", and ")}.${doubt}`;
    };

    const proof = [...refusals, ...losses, win].toSorted((a, b) => a.at - b.at);
    this.#report("too-few-votes", [leader], proof, sentence, isProved ? undefined : "noted");
  }
}

function ballotOf({ ballots }: Campaign, voter: string): Ballot {
  return entryOf(ballots, voter, () => ({ unanswered: 0, mayBeGranted: false }));
}
