/** The facts about a node, reported by the exporter or observed by Raftglass. */
import { useCallback } from "react";
import { displayText, since } from "#viewer/core/base/index.ts";
import { storedValueOf } from "#viewer/core/clients/index.ts";
import type { Cluster, ClusterNode } from "#viewer/core/cluster/index.ts";
import { RAFT_NUMBERS, NODE_FIELDS } from "#viewer/core/protocol/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { DataSourceMark, Fact, NodeName } from "../../ui/controls/index.ts";
import { CopyButton } from "../../ui/CopyButton.tsx";
import {
  formatAge,
  formatNumber,
  useSampled,
  useAppStore,
  useEventLogValue,
} from "../../ui/page/index.ts";
import { instantFormat } from "../../store/index.ts";
import { inspectorText } from "./inspector.text.ts";

const { facts } = inspectorText;
const TEXT_LENGTH = 200;
const WORD_LENGTH = 60;

export function NodeFacts(props: { node: ClusterNode; eventLog: EventLog | undefined }) {
  const { node, eventLog } = props;
  const { received, sent } = useEventLogValue(
    useCallback(() => trafficOf(eventLog, node.uuid), [eventLog, node.uuid]),
  );

  return (
    <dl className="facts">
      {NODE_FIELDS.filter((name) => name !== "commonName").map((name) => (
        <Field key={name} title={inspectorText.fields[name]} value={node[name]} />
      ))}
      <Fact title={facts.uuid} wide>
        <span className="with-copy">
          <bdi translate="no" className="mono wrap">
            {displayText(node.uuid, TEXT_LENGTH)}
          </bdi>
          <CopyButton small label={facts.copyUuid} text={() => node.uuid} />
        </span>
      </Fact>
      {node.isExporter && (
        <Fact title={facts.exporter}>
          <span className="with-mark">
            <DataSourceMark />
            {facts.isExporter}
          </span>
        </Fact>
      )}
      {remarksOn(node).length > 0 && (
        <Fact title={facts.otherWords}>
          {remarksOn(node).map((word) => (
            <bdi translate="no" key={word} className="word mono wrap">
              {displayText(word, WORD_LENGTH)}
            </bdi>
          ))}
        </Fact>
      )}
      <Fact title={facts.lastChange} observed>
        <LastChange node={node} />
      </Fact>
      <Fact title={facts.received} observed>
        {formatNumber(received)}
      </Fact>
      <Fact title={facts.sent} observed>
        {formatNumber(sent)}
      </Fact>
    </dl>
  );
}

function trafficOf(
  eventLog: EventLog | undefined,
  uuid: string,
): { received: number; sent: number } {
  const number = eventLog?.uuids.find(uuid);
  if (eventLog === undefined || number === undefined) return { received: 0, sent: 0 };

  const { received, sent } = eventLog.traffic;
  return { received: received[number] ?? 0, sent: sent[number] ?? 0 };
}

function Field({ title, value }: { title: string; value: string | number | boolean | undefined }) {
  if (value === undefined) return null;
  const text = typeof value === "boolean" ? facts[value ? "yes" : "no"] : String(value);
  return (
    <Fact title={title}>
      <bdi translate="no" className="mono wrap">
        {text === "" ? facts.empty : displayText(text, TEXT_LENGTH)}
      </bdi>
    </Fact>
  );
}

/**
 * The node's flags and other state words, as listed under “Remarks”. The ordinary flag "running" is
 * left out.
 */
function remarksOn({ flags, otherWords }: ClusterNode): readonly string[] {
  return [...flags.filter((flag) => flag !== "running"), ...otherWords];
}

function LastChange({ node }: { node: ClusterNode }) {
  const { changedAt } = node;
  const format = useAppStore(instantFormat);
  const text = useSampled((_, now) =>
    changedAt === undefined ? facts.noChange : formatAge(since(changedAt, now)),
  );

  return (
    <span title={changedAt === undefined ? undefined : facts.changedAt(format(changedAt, 3))}>
      {text}
    </span>
  );
}

/** The Raft state that the node reports about itself, if it does. */
export function RaftSection({ node, cluster }: { node: ClusterNode; cluster: Cluster }) {
  const { raft } = node;
  if (raft === undefined) return null;

  return (
    <section className="section">
      <h3>{inspectorText.raft.title}</h3>
      <dl className="facts">
        <Field title={inspectorText.raft.facts.stored} value={storedValueOf(node)} />
        {RAFT_NUMBERS.map((name) => {
          const value = raft[name];
          if (value === undefined) return null;
          return (
            <Fact key={name} title={inspectorText.raft.facts[name]}>
              {name.endsWith("Ms") ? `${value} ms` : String(value)}
            </Fact>
          );
        })}
        {raft.votedFor !== undefined && (
          <Fact title={inspectorText.raft.facts.votedFor}>
            <NodeName cluster={cluster} uuid={raft.votedFor} />
          </Fact>
        )}
      </dl>
    </section>
  );
}
