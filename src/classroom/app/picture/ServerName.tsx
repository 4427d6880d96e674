/** A server's name. One that is too long keeps its end, which tells it apart: "Ser… 1". */

/** Up to this length, a name fits wherever it is shown. */
const SHORT = 6;
const ENDING = /(?:\W?\d+|\W\W?\p{L})\)?$/u;

/** Cuts a long name before its number or letter. The end is empty if there is no need, or none. */
export function cutName(name: string): readonly [start: string, end: string] {
  const end = name.length > SHORT ? (ENDING.exec(name)?.[0].slice(-4) ?? "") : "";
  return [name.slice(0, name.length - end.length), end];
}

export function ServerName({ name, className = "" }: { name: string; className?: string }) {
  const [start, end] = cutName(name);
  return (
    <bdi translate="no" className={`server-name ${className}`} data-cut={end !== ""}>
      {end === "" ? start : <span className="ellipsis">{start}</span>}
      {end}
    </bdi>
  );
}
