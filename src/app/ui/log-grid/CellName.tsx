/** The second line of a cell: "no-op" or "x = 1". A narrow cell may hide a write's key. */

const EQUALS = " = ";

export function CellName({ text }: { text: string }) {
  const valueAt = text.includes(EQUALS) ? text.indexOf(EQUALS) + EQUALS.length : 0;
  return (
    <small translate="no">
      {valueAt > 0 && <span className="log-key">{text.slice(0, valueAt)}</span>}
      <span>{text.slice(valueAt)}</span>
    </small>
  );
}
