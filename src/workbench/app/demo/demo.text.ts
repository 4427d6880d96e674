/** Texts of the demo's buttons. */
export const demoText = {
  group: "Act on this cluster",
  skip: "Skip to the demo’s buttons",
  write: {
    verb: "Write",
    hint: "Send a write to each leader",
    needs: "There is no leader to write to",
  },
  crash: {
    verb: "Crash",
    hint: "Crash the leader of the highest term",
    needs: "There is no leader to crash",
  },
  restart: {
    verb: "Restart",
    hint: "Restart the member that crashed last",
    needs: "No member has crashed",
  },
  split: {
    verb: "Split",
    hint: "Cut the leader off from the majority. Then try a write.",
    needs: "A split needs a leader and another voter",
  },
  heal: {
    verb: "Heal",
    hint: "Join the two sides. If the majority has a new leader, the old one's uncommitted writes are lost.",
    needs: "The cluster has not split",
  },
  more: {
    name: "More actions",
    label: "More",
    select: "Select a member",
    details: "Details",
    elsewhere: "Snapshots, new members, split votes, one-way cuts",
    playground: "Open the playground",
    cut: (peer: string) => `Cut its link to ${peer}`,
    mend: (peer: string) => `Mend its link to ${peer}`,
    retry: (write: string) => `Retry ${write}`,
  },
  theLeader: "the leader",
  notLive: "Go back to live to act on the cluster.",
  inSlowMotion: "Leave slow motion with Esc to act on the cluster.",
  unreachable: "The demo doesn't answer. Is it still running?",
  watch: (port: number) => `Watch port ${port}`,
  taken: (address: string) =>
    `This is a demo. Another program listens on ${address}, perhaps your cluster's exporter.`,
};
