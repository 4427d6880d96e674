/** How many messages the page keeps, as a menu. */
import { type Duration, duration } from "../../../core/base/index.ts";
import { DEFAULT_CAPACITY, MEMORY_PER_RECORD } from "../../../core/stream/timeline/index.ts";
import { writeStored } from "../../browser/index.ts";
import type { Session } from "../../store/index.ts";
import { timeText } from "../time.text.ts";
import type { MenuItem } from "../../parts/menu/MenuList.tsx";

/** In messages; each stands for `MEMORY_PER_RECORD`. */
const CHOICES = [65_536, 262_144, 1_048_576, DEFAULT_CAPACITY, 4_194_304] as const;
/** Over less time a rate would mean nothing. */
const LEAST_MS = 10_000;

export function historyItem(session: Session): MenuItem {
  const { fullTimeline, journal } = session;
  const { capacity } = fullTimeline;
  const choose = (records: number) => (): void => {
    fullTimeline.setCapacity(records);
    journal.enforceLimit();
    writeStored("memory", String(records));
  };
  const choices = [...new Set([...CHOICES, capacity])].toSorted((a, b) => a - b);
  return {
    id: "history",
    label: `${timeText.history}: ${timeText.memory(capacity * MEMORY_PER_RECORD)}`,
    hint: timeText.historyHint,
    submenu: [
      {
        title: timeText.historyHint,
        items: choices.map((records) => ({
          id: String(records),
          label: timeText.historyLimit(
            records,
            records * MEMORY_PER_RECORD,
            timeToFill(session, records),
          ),
          isChecked: records === capacity,
          onChoose: choose(records),
        })),
      },
    ],
  };
}

/** At the average rate of what is kept. */
function timeToFill(session: Session, records: number): Duration | undefined {
  const { first, next, from } = session.fullTimeline;
  const passed = session.liveTime() - from;
  if (passed < LEAST_MS || next - first < 2) return undefined;
  return duration((records / (next - first)) * passed);
}
