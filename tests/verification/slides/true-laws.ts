/** The laws that hold a slide against what the simulated members really did. */
import type { Slide } from "./screen.ts";
import type { Truth } from "./truth.ts";

export const TRUE_LAWS: Readonly<Record<string, (slide: Slide, truth: Truth) => Iterable<string>>> =
  {
    /** A message that is drawn as lost was really lost. */
    *lost({ arrows }, truth) {
      for (const { from, to, isLost, record } of arrows) {
        if (isLost && truth.wasLost(record) === false) yield `${from} → ${to} was not lost`;
      }
    },

    /** Each member is drawn in one state that it really had: role, term, log, mark and value. */
    *member({ members }, truth) {
      for (const member of members) {
        const parts = truth.partsThatClash(member);
        if (parts !== undefined) yield `${member.name} never had this ${parts}`;
      }
    },

    /** Those states are a consistent cut: no member shows the effect of what another has yet to do. */
    *moment({ members }, truth) {
      const isEachTrue = members.every((each) => truth.partsThatClash(each) === undefined);
      if (isEachTrue && !truth.hasCut(members)) yield "no consistent cut looks so";
    },
  };
