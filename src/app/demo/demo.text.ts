/** Texts of the buttons that lead to the playground, or to an exporter. */
export const demoText = {
  crash: "Crash the leader",
  crashHint: "Crash the leader of a copy of this cluster, in the playground",
  watch: (port: string) => `Watch port ${port}`,
  taken: (address: string) =>
    `This is a simulation. Another program listens on ${address}, perhaps your cluster's exporter.`,
};
