/** The ring and the logs of a test at one instant, with their legend. */
import { type Instant, distance } from "#viewer/core/base/index.ts";
import type { MessageEvidence } from "#workbench/core/history/detect/violation.ts";
import {
  type SentMessage,
  type TestRun,
  countUntil,
  lastUntil,
  proofEntries,
} from "#classroom/core/own-raft/index.ts";
import { kindStyle } from "#viewer/core/picture/theme/index.ts";
import { requestKindOf } from "#viewer/core/protocol/index.ts";
import {
  type LegendItem,
  LostMessage,
  MessageSign,
  PictureLegend,
  Ring,
  type RingLayout,
  ServerLabel,
  arrowPath,
  kindColor,
  pointBetween,
  useRingLayout,
} from "../picture/index.ts";
import { playgroundText } from "../playground/playground.text.ts";
import { RunLogs, type TestCluster } from "./RunLogs.tsx";
import { paperNameOf, ownRaftText as text } from "./own-raft.text.ts";

/** How long a message stays in the ring after it was logged. */
const RECENT_MS = 20;
const RECENT_LIMIT = 40;

interface RingMessage extends SentMessage {
  readonly isProof: boolean;
  /** True for an older message of a proof. The network may have changed since it was sent. */
  readonly isPast?: boolean;
}

export function RunScene(props: { run: TestRun; at: Instant; proof: readonly MessageEvidence[] }) {
  const { run, at, proof } = props;
  const cluster = clusterAt(run, at);
  const messages = messagesAt(run, at, proof);
  const marked = proofEntries(run, proof);
  const kinds = new Set(messages.map(({ kind }) => requestKindOf(kind)));
  const ring = [...kinds].slice(0, 3).map((kind): LegendItem => {
    return [paperNameOf(kind), <MessageSign key={kind} kind={kind} />];
  });
  if (proof.length > 0) ring.unshift([text.key.proof, <i key="proof" className="key-proof" />]);

  const logs: LegendItem[] = [
    [playgroundText.number],
    [text.key.committed, <i key="committed" className="entry-cell committed t1" />],
    [
      text.key.unknown,
      <span key="unknown" className="entry-cell stored unknown">
        ?
      </span>,
    ],
    [text.key.commit, <i key="commit" className="key-commit" />],
    [text.key.applied, <i key="applied" className="key-applied" />],
  ];
  if (cluster.nodes.some(({ facts }) => facts.log.isOpen)) {
    logs.splice(3, 0, [text.key.open, <b key="open">?</b>]);
  }

  return (
    <div className="playground-scene" data-crowded={cluster.nodes.length > 5}>
      <RunRing cluster={cluster} messages={messages} />
      <RunLogs cluster={cluster} marked={marked} />
      <div className="play-key">
        <PictureLegend className="of-ring" items={ring} />
        <PictureLegend className="of-logs" items={logs} />
      </div>
    </div>
  );
}

function clusterAt(run: TestRun, at: Instant): TestCluster {
  const nodes = [...run.nodes.values()].flatMap(({ uuid, name, history }, index) => {
    const facts = lastUntil(history, at);
    if (facts === undefined) return [];
    const isDown = facts.isStopped || facts.status === "inactive";
    const drawn = { role: facts.status, term: facts.term, isLearner: false, id: index + 1 };
    return [{ ...drawn, uuid, name, facts, status: isDown ? "stopped" : "running" } as const];
  });

  const all = (lastUntil(run.networks, at)?.groups ?? []).map((group) =>
    nodes.filter(({ uuid }) => group.includes(uuid)),
  );

  // Tests also disconnect the nodes that they crash. Put those in the largest group, so that no cut
  // is drawn around them.
  const [largest = [], ...others] = all
    .map((group) => group.filter(({ facts }) => !facts.isStopped))
    .filter((group) => group.length > 0)
    .toSorted((a, b) => b.length - a.length);

  const stopped = nodes.filter(({ facts }) => facts.isStopped);
  const groups = others.length === 0 ? [] : [[...largest, ...stopped], ...others];
  return { nodes, groups: groups.map((group) => group.map(({ id }) => id)), isolated: [] };
}

/**
 * The messages to draw: the proof's, or else the recent ones. Only the last message in each
 * direction of a link is kept.
 */
function messagesAt(
  run: TestRun,
  at: Instant,
  proof: readonly MessageEvidence[],
): readonly RingMessage[] {
  const proved = proof.flatMap(({ at: sentAt, message }): RingMessage[] => {
    if (!("type" in message) || sentAt > at || message.source === message.target) return [];
    const { source, target, details: kind, outcome } = message;
    const isLost = outcome === "dropped";
    const isPast = sentAt <= at - RECENT_MS;
    return [{ at: sentAt, source, target, kind, isLost, isPast, isProof: true }];
  });

  const count = countUntil(run.messages, at);
  const recent = run.messages
    .slice(Math.max(0, count - RECENT_LIMIT), count)
    .filter((message) => message.at > at - RECENT_MS)
    .map((message) => ({ ...message, isProof: false }));

  const isOwn = ({ source, target }: SentMessage): boolean =>
    run.nodes.has(source) && run.nodes.has(target);
  const shown = (proof.length > 0 ? proved : recent).filter(isOwn);
  return [...new Map(shown.map((each) => [`${each.source} ${each.target}`, each])).values()];
}

function RunRing(props: { cluster: TestCluster; messages: readonly RingMessage[] }) {
  const { cluster } = props;
  const [ref, layout] = useRingLayout(cluster.nodes);

  return (
    <Ring
      ref={ref}
      state={cluster}
      layout={layout}
      arrows={<RingMessages {...props} layout={layout} />}
      renderLabel={(node, index) => (
        <ServerLabel
          key={node.id}
          {...{ layout, node, index }}
          note={node.facts.isStopped && <span className="by-test"> {text.byTest}</span>}
        />
      )}
    >
      {cluster.groups.length > 0 && <b className="cut-name">{text.cut}</b>}
    </Ring>
  );
}

function RingMessages(props: {
  cluster: TestCluster;
  messages: readonly RingMessage[];
  layout: RingLayout;
}) {
  const { servers, center, radius } = props.layout;
  const placeOf = (uuid: string) =>
    servers[props.cluster.nodes.findIndex((node) => node.uuid === uuid)] ?? center;
  const size = Math.min(30, radius * 1.2);

  const drawn = props.messages.map(({ source, target, kind, isLost, isProof, isPast }) => {
    const from = placeOf(source);
    const to = placeOf(target);
    const edge = (radius * 1.4) / Math.max(1, distance(from, to));
    const start = pointBetween(from, to, edge);
    const end = pointBetween(to, from, edge);

    // Put the symbol nearer to the sender, so that a request and its reply don't overlap.
    const { x, y } = pointBetween(start, end, 0.25);
    const key = `path ${source} ${target}`;

    const path = isLost ? (
      <LostMessage key={key} line={[start, pointBetween(start, end, 0.6)]} layout={props.layout} />
    ) : (
      // Older messages are faint, like unused arrows in the live graph.
      <path
        key={key}
        d={arrowPath([start, end], kindStyle(kind).hollow)}
        fill={kindColor(kind)}
        opacity={isPast ? 0.4 : undefined}
      />
    );

    const sign = (
      <g key={`sign ${source} ${target}`}>
        {isProof && <circle className="proof-ring" cx={x} cy={y} r={size * 0.62} />}
        <svg x={x - size / 2} y={y - size / 2} width={size} height={size}>
          <MessageSign kind={kind} />
        </svg>
      </g>
    );

    return { path, sign };
  });

  return [...drawn.map(({ path }) => path), ...drawn.map(({ sign }) => sign)];
}
