/** Texts of the buttons that lead to the playground, or to an exporter. */
export const demoText = {
  tryIt: "Try it yourself",
  crash: "Crash the leader",
  watch: (port: string) => `Watch port ${port}`,
  taken: (address: string) =>
    `This is a simulation. Another program listens on ${address}, perhaps your cluster's exporter.`,
  offer: "Five servers in your browser: crash them, cut the network, write.",
};
