/** What images and videos for others are drawn from: messages without labels, under shared kinds. */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { shareKind } from "./shared-details.ts";

/** Returns a view of the log for drawing, with no label and no unknown word in its table of kinds. */
export const eventLogWithoutTexts = memoizeWeak((eventLog: EventLog): EventLog => {
  const shared: string[] = [];
  const textOf = (id: number): string => {
    shared[id] ??= shareKind(eventLog.kinds.textOf(id));
    return shared[id];
  };

  return overriding(eventLog, {
    kinds: overriding(eventLog.kinds, { textOf }),
    labelAt: () => undefined,
  });
});

/** Returns a live view of an object, in which some members are replaced. */
function overriding<Whole extends object>(whole: Whole, replaced: Partial<Whole>): Whole {
  return new Proxy(whole, {
    get(target, name) {
      if (Object.hasOwn(replaced, name)) return Reflect.get(replaced, name);
      // The log's methods use its private fields, so they must be called on the log itself.
      const value: unknown = Reflect.get(target, name);
      return typeof value === "function" ? (value.bind(target) as unknown) : value;
    },
  });
}
