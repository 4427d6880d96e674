/** Writes the value that a server's state machine holds inside the server's circle. */
import { displayText } from "#viewer/core/base/index.ts";
import { SHOWN_KEY, type SimulatedNode } from "../simulation-view.ts";

/** The width of a letter, in the units of the ring's layout. */
const LETTER = 10;
const MOST_LETTERS = 6;

/** Only a running server shows its value. */
export function shownValueOf({ status, keys }: SimulatedNode): string | undefined {
  return status === "running" ? keys.find(({ key }) => key === SHOWN_KEY)?.value : undefined;
}

/** Shows "x = A". In a small circle it is shortened to "x=A", or just "A". */
export function StoredValue(props: { value: string; radius: number; isLeader: boolean }) {
  const value = displayText(props.value, MOST_LETTERS);
  const room = (2 * props.radius) / LETTER;

  // "x = " adds four characters. "x=" adds two, and is used only if there is room for one more.
  let text = value;
  if (value.length + 4 <= room) {
    text = `${SHOWN_KEY} = ${value}`;
  } else if (value.length + 3 <= room) {
    text = `${SHOWN_KEY}=${value}`;
  }

  return (
    <b
      translate="no"
      data-long={value.length > room}
      className={`stored-value${props.isLeader ? " of-leader" : ""}`}
    >
      {text}
    </b>
  );
}
