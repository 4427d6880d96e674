/** Texts in the ring, the logs and their legend. */
import { countOf } from "#viewer/core/base/index.ts";
import type { RingVotes } from "#viewer/core/picture/theme/index.ts";

export const pictureText = {
  term: (term: number) => `term ${term}`,
  roles: {
    leader: "leader",
    candidate: "candidate",
    "pre-candidate": "asks first",
    follower: "follower",
    learner: "learner",
    inactive: "crashed",
  } as Readonly<Record<string, string>>,
  frozen: "frozen",
  votes({ granted, refused, voters }: RingVotes): string {
    const count =
      voters === undefined ? countOf(granted, "vote") : `${granted} of ${countOf(voters, "vote")}`;
    return refused === 0 ? count : `${count}, ${refused} refused`;
  },
  ring: "notch: majority",
  serial: (serial: number, isSkipped = false) =>
    `serial number ${serial}${isSkipped ? ", skipped" : ""}`,
  networkCut: "network cut",
  index: "index",
  snapshot: (until: number) => `snapshot: 1 to ${until}`,
  entries: {
    number: "number: term of the entry",
    committed: "committed",
    open: "not committed",
  },
};
