/**
 * Quotes the log lines or API fields that show a problem. A click on a line opens its file there.
 */
import { displayText } from "#viewer/core/base/index.ts";
import { type Evidence, type Problem, originTraits } from "#viewer/core/protocol/index.ts";
import { addressOfLogLine } from "../../browser/links.ts";
import type { SessionLogs } from "../../store/session-logs.ts";
import { useActions, useAppStore } from "../../ui/page/index.ts";
import { Button } from "../../ui/controls/index.ts";
import { problemsText as text } from "./problems.text.ts";

export const QUOTES_LIMIT = 2;
const QUOTE_LENGTH = 240;

/** Chooses the lines to quote, without duplicates: each problem's first, then each one's second. */
export function quotedIn(problems: readonly Problem[]): readonly Evidence[] {
  const all = [0, 1].flatMap((index) => problems.flatMap(({ evidence }) => evidence[index] ?? []));
  const byLine = new Map(all.toReversed().map((quote) => [keyOf(quote), quote]));
  return all.filter((quote) => byLine.get(keyOf(quote)) === quote).slice(0, QUOTES_LIMIT);
}

function keyOf({ file, line, text: whole, note }: Evidence): string {
  return file === undefined ? `${note} ${whole}` : `${line} ${file}`;
}

export function Quotes({ quotes, title }: { quotes: readonly Evidence[]; title?: string }) {
  const actions = useActions();
  const logs = useAppStore((state) => state.session?.logs);
  const isOfExporter = useAppStore((state) => originTraits(state.cluster.origin).showsRealCalls);
  const fromStream = isOfExporter ? text.fromExporter : text.fromApi;

  return (
    <>
      <div className="card-part">
        <h4>{title ?? (quotes[0]?.file === undefined ? fromStream : text.fromLogs)}</h4>
        {logs !== undefined && title === undefined && (
          <Button className="link" onClick={() => void logs.showQuote(actions)}>
            {text.allLines}
          </Button>
        )}
      </div>
      <ul className="quotes">
        {quotes.map((quote) => (
          <li key={keyOf(quote)}>
            <Place quote={quote} logs={logs} />
            {quote.file !== undefined && quote.note !== undefined && " · "}
            <bdi>{displayText(quote.note ?? "", 80)}</bdi>
            <samp translate="no" dir="ltr">
              {quoteText(quote)}
            </samp>
          </li>
        ))}
      </ul>
    </>
  );
}

/** Shortens a long quote from the front, because the end of an error message says the most. */
function quoteText({ text: whole, quote = whole }: Evidence): string {
  const cut = quote.length > QUOTE_LENGTH ? "…" : "";
  return `${cut}${displayText(quote.slice(-QUOTE_LENGTH).replaceAll("\t", " "), QUOTE_LENGTH)}`;
}

function Place({ quote, logs }: { quote: Evidence; logs: SessionLogs | undefined }) {
  const actions = useActions();
  const { file, line = 1 } = quote;
  if (file === undefined) return null;

  const name = (
    <bdi translate="no">{`${displayText(file.split(/[/\\]/).at(-1) ?? "", 80)}:${line}`}</bdi>
  );
  if (logs !== undefined) {
    return (
      <Button className="link" onClick={() => void logs.showQuote(actions, quote)}>
        {name}
      </Button>
    );
  }

  // In a live view, open the log in a new tab. In this tab it would replace the live view.
  const address = addressOfLogLine(file, line);
  return address === undefined ? (
    name
  ) : (
    <a className="link" href={address} target="_blank" rel="noreferrer" title={text.openInTab}>
      {name}
    </a>
  );
}
