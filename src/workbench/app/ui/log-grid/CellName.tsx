/**
 * The second line of a log cell, which names the entry: "no-op" or "x = 1". The "x = " has its own
 * span, so that a narrow cell can hide it.
 */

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
