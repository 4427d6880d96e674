/** The newest requests of clients. It keeps what each client was told apart from what happened. */
import {
  type MemberRequest,
  askedText,
  canRetry,
  happenedText,
  pairText,
  shortRequest,
  toldText,
} from "#viewer/core/clients/index.ts";
import type { ClientRequest, RetryAction } from "#viewer/core/protocol/index.ts";
import { RetryButton } from "./ActionMenus.tsx";
import { requestTableText as text } from "./actions.text.ts";
import "./request-table.css";

/** A row has room for so many letters of a key or a value. */
const MOST_LETTERS = 10;

type Row = Pick<MemberRequest, "request" | "name" | "isOfRemoved">;

interface RequestActions {
  readonly onRetry?: ((request: ClientRequest, action: RetryAction) => void) | undefined;
  readonly onReplay?: ((entry: { index: number; term: number }) => void) | undefined;
}

const ROWS = 4;

/** The newest requests. The last unanswered write keeps its row, since its story may go on. */
function rowsOf(requests: readonly Row[]): readonly Row[] {
  const newest = requests.slice(-ROWS);
  const unanswered = requests.findLast(({ request }) => canRetry(request));
  if (unanswered === undefined || newest.includes(unanswered)) return newest;
  return [unanswered, ...newest.slice(1)];
}

/** `requests`: oldest first. */
export function RequestTable({
  requests,
  ...actions
}: RequestActions & { requests: readonly Row[] }) {
  return (
    <table className="request-table" aria-label={text.name}>
      <thead>
        <tr>
          <th scope="col">{text.asked}</th>
          <th scope="col">{text.told}</th>
          <th scope="col">{text.happened}</th>
        </tr>
      </thead>
      <tbody>
        {rowsOf(requests).map((row) => (
          <RequestRow key={`${row.name} ${row.request.id}`} {...row} {...actions} />
        ))}
      </tbody>
    </table>
  );
}

function RequestRow({ request, name, isOfRemoved, onRetry, onReplay }: Row & RequestActions) {
  const { index, term } = request;
  const asked = `${name}: ${askedText(request)}`;
  const short = shortRequest(request, MOST_LETTERS);
  const shortAsked = <span>{`${name}: ${askedText(short)}`}</span>;
  const told = toldText(short);
  const happened = happenedText(short);

  return (
    <tr>
      <td title={asked}>
        {onReplay && index !== undefined && term !== undefined ? (
          <button
            type="button"
            title={`${asked}\n${text.replay}`}
            onClick={() => onReplay({ index, term })}
          >
            {shortAsked}
          </button>
        ) : (
          shortAsked
        )}
      </td>
      <td data-tone={told.tone} title={toldText(request).text}>
        <span>{told.text}</span>
      </td>
      <td title={happenedText(request).text}>
        <div>
          <span data-tone={happened.tone}>{happened.text}</span>
          {onRetry && canRetry(request) && !isOfRemoved && (
            <RetryButton write={pairText(request)} onRetry={(action) => onRetry(request, action)} />
          )}
        </div>
      </td>
    </tr>
  );
}
