/**
 * Shows which voters agree with each leader or candidate. During a joint change, the old and the
 * new voters are counted separately.
 */
import type { NodeId } from "#classroom/core/raft/index.ts";
import type { SimulatedNode, SimulationState } from "../../simulation-view.ts";
import { lessonText } from "../lessons.text.ts";
import { statusOfServer } from "../../picture/index.ts";

const { members: text } = lessonText;

export function MemberLists({ state }: { state: SimulationState }) {
  const asking = state.nodes.filter((node) => /^(leader|candidate)$/.test(statusOfServer(node)));
  const newest = Math.max(...asking.map(({ term }) => term));

  const lines = asking
    .filter(({ term }) => term === newest)
    .flatMap((node) => {
      const { voters = [], outgoing = [] } = node.members ?? {};
      if (outgoing.length === 0) return lineOf(state, node, text.all, voters);
      return [lineOf(state, node, text.old, outgoing), lineOf(state, node, text.new, voters)];
    });

  return <div className="member-lists">{lines}</div>;
}

function lineOf(
  state: SimulationState,
  node: SimulatedNode,
  name: string,
  list: readonly NodeId[],
) {
  const members = list.flatMap((id) => state.nodes.find((other) => other.id === id) ?? []);
  const agreeing = members.filter((member) => agrees(member, node));
  const isMajority = agreeing.length * 2 > list.length;

  return (
    <p key={`${node.id} ${name}`} className="line">
      <span>{(node.role === "leader" ? text.entry : text.votes)(node.name)}:</span>
      {members.map((member) => (
        <span
          key={member.id}
          translate="no"
          className={agrees(member, node) ? "member agrees" : "member"}
        >
          {member.name}
        </span>
      ))}
      <span className={isMajority ? "agrees" : ""}>
        {isMajority ? "✓ " : ""}
        {lessonText.stepOf(agreeing.length, list.length)}
        {name}
        <span className="member-word">{text.word}</span>
      </span>
    </p>
  );
}

/**
 * Whether `member` has voted for the candidate `node`, or has the last entry of the leader `node`.
 */
function agrees(member: SimulatedNode, node: SimulatedNode): boolean {
  if (member.id === node.id) return true;
  if (node.ballot !== undefined) return node.ballot.granted.includes(member.uuid);
  const newest = node.log.at(-1);
  return member.log.some(({ index, term }) => index === newest?.index && term === newest.term);
}
