/** The status of each node as each exporter reports it, with the differences. */
import type { ReactNode } from "react";
import { duration, since } from "#viewer/core/base/index.ts";
import type {
  Difference,
  NodeComparison,
  ReportedStatus,
} from "#workbench/core/history/tell/compare/index.ts";
import { hostAndPort } from "#viewer/app/socket/index.ts";
import { exportersText } from "./exporters.text.ts";
import { Icon, IconButton, Observed, StatusGlyph } from "../../ui/controls/index.ts";
import { removeExporter } from "./chosen-exporters.ts";
import { type ExporterColumn, type ExporterComparison, useComparison } from "./use-comparison.ts";

const text = exportersText.table;

export function ComparisonTable({ url, urls }: { url: string; urls: readonly string[] }) {
  const comparison = useComparison(urls);
  const { columns, nodes: compared, differences, now } = comparison;

  return (
    <>
      <p className="compare-verdict" role="status">
        {summaryOf(comparison)} <Observed why={text.observed} />
      </p>
      <div className="compare-scroll" tabIndex={0} role="region" aria-label={text.name}>
        <table className="compare-table small">
          <caption className="hidden">{text.caption}</caption>
          <thead>
            <tr>
              <th scope="col">{text.exporters}</th>
              {columns.map((column) => (
                <ExporterHead key={column.url} column={column} ownUrl={url} />
              ))}
            </tr>
          </thead>
          <tbody>
            <tr className={rowClass(differences.onLeaders(now))}>
              <th scope="row">
                {text.leader} <DifferenceMark difference={differences.onLeaders(now)} />
              </th>
              {columns.map((column, index) => (
                <ExporterCell key={column.url} column={column}>
                  {leadersText(compared.leaders[index])}
                </ExporterCell>
              ))}
            </tr>
            {compared.nodes.map((node) => (
              <ComparedNode
                key={node.uuid}
                node={node}
                columns={columns}
                difference={differences.onNode(node.uuid, now)}
              />
            ))}
          </tbody>
        </table>
      </div>
      {compared.omittedNodes > 0 && <p className="hint">{text.omitted(compared.omittedNodes)}</p>}
    </>
  );
}

function ExporterHead({ column, ownUrl }: { column: ExporterColumn; ownUrl: string }) {
  const { exporter, connection, isOtherCluster } = column;
  const host = hostAndPort(exporter?.url ?? ownUrl);

  return (
    <th scope="col" className={column.isLive ? undefined : "compare-mute"}>
      <span className="compare-host line">
        <bdi translate="no" className="mono">
          {host}
        </bdi>
        {exporter !== undefined && (
          <IconButton
            icon="close"
            label={text.remove(host)}
            className="compare-drop"
            onClick={() => removeExporter(exporter.url)}
          />
        )}
      </span>
      <span className="compare-state muted" title={connection.sentence}>
        {exporter === undefined && text.shown}
        {isOtherCluster ? text.otherCluster : connection.badge}
        {!column.isLive &&
          exporter?.lastFrameAt !== undefined &&
          text.lastFrame(since(exporter.lastFrameAt, exporter.now()))}
      </span>
    </th>
  );
}

function ComparedNode(props: {
  node: NodeComparison;
  columns: readonly ExporterColumn[];
  difference: Difference | undefined;
}) {
  const { node, columns, difference } = props;
  return (
    <tr className={rowClass(difference)}>
      <th scope="row">
        <bdi translate="no">{node.name}</bdi> <DifferenceMark difference={difference} />
      </th>
      {columns.map((column, index) => (
        <ExporterCell key={column.url} column={column}>
          <ReportText report={node.reports[index]} />
        </ExporterCell>
      ))}
    </tr>
  );
}

function ExporterCell({ column, children }: { column: ExporterColumn; children: ReactNode }) {
  return <td className={column.isLive ? undefined : "compare-mute"}>{children}</td>;
}

function ReportText({ report }: { report: ReportedStatus | undefined }) {
  if (report === undefined) return <span title={text.noReport}>–</span>;
  if (report.status === "missing") return text.noNode;
  return (
    <span className="compare-said">
      <StatusGlyph status={report.status} /> {report.status}
      {report.term !== undefined && <span className="compare-term">{text.term(report.term)}</span>}
    </span>
  );
}

function DifferenceMark({ difference }: { difference: Difference | undefined }) {
  if (difference === undefined) return null;
  if (difference.isSettling) return <span className="compare-settling">{text.settling}</span>;
  return (
    <span className="compare-differs line">
      <Icon name="warning" /> {text.differs(duration(difference.lastedMs))}
    </span>
  );
}

function rowClass(difference: Difference | undefined): string | undefined {
  return difference === undefined || difference.isSettling ? undefined : "compare-row-differs";
}

function leadersText(names: readonly string[] | undefined): string {
  if (names === undefined) return "–";
  return names.length === 0 ? text.noLeader : names.join(", ");
}

function summaryOf({ columns, nodes: compared, differences, now }: ExporterComparison): string {
  const { summary } = exportersText;
  const liveCount = columns.filter(({ isLive }) => isLive).length;
  if (liveCount < 2) return liveCount === 0 ? summary.noneLive : summary.oneLive;

  const found = [
    differences.onLeaders(now),
    ...compared.nodes.map(({ uuid }) => differences.onNode(uuid, now)),
  ].filter((difference) => difference !== undefined);

  const persistent = found.filter(({ isSettling }) => !isSettling).length;
  if (persistent > 0) return summary.disagree(liveCount, persistent);

  return found.length > 0 ? summary.settling(liveCount) : summary.agree(liveCount);
}
