/** What a scene's exporter sends, and its text on the wire. */

/** Each member's role, as it is listed. */
export type Listed = Readonly<Record<string, string>>;

/** What the exporter sends, with what it means to its author. */
export type Sent = { readonly at: number } & (
  | { readonly kind: "list" }
  | { readonly kind: "role"; readonly member: string; readonly role: string }
  | {
      readonly kind: "beat" | "reply" | "other";
      readonly source: string;
      readonly target: string;
      readonly details: string;
    }
);

export interface Frame {
  readonly at: number;
  readonly text: string;
}

export function wireOf(sent: Sent, listed: Listed, current: string): string {
  const nodeOf = (uuid: string) => ({
    uuid,
    commonName: uuid,
    addr: `${uuid}.example:7000`,
    state: [uuid === current ? "current" : "", listed[uuid]].filter(Boolean).join("|"),
  });
  if (sent.kind === "list") {
    return JSON.stringify({ type: "state", data: { nodes: Object.keys(listed).map(nodeOf) } });
  }
  if (sent.kind === "role") {
    return JSON.stringify({
      type: "nodechange",
      data: { action: "update", node: nodeOf(sent.member) },
    });
  }
  const { source, target, details } = sent;
  return JSON.stringify({ type: "event", data: { source, target, details } });
}
