/** Texts in the ring, the logs and their legend. */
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
  votesShort: (granted: number, voters: number | undefined) =>
    voters === undefined ? `${granted}` : `${granted}/${voters}`,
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
