/** Tells members with equal names apart: “desktop:7001” and “desktop:7002”. */
import { displayText, groupBy } from "../base/index.ts";
import type { NodeReport } from "../protocol/index.ts";
import type { Cluster } from "./cluster.ts";
import { type ClusterNode, nameOf } from "./cluster-node.ts";

export type Identity = Pick<ClusterNode, "uuid" | "commonName" | "addr">;

/** By uuid. It is undefined for a member whose own name is enough. */
export type DistinctNames = ReadonlyMap<string, string | undefined>;

const WHOLE_LENGTH = 200;
const ADDRESS_LENGTH = 48;
const UUID_PART = 4;

/** Names the members of each group of namesakes in the first form in which they all differ. */
export function distinctNames(members: readonly Identity[]): DistinctNames {
  const names = new Map<string, string | undefined>();
  const groups = groupBy(members, ({ uuid, commonName }) => nameOf({ uuid, commonName }).trim());
  for (const [name, group] of groups) {
    const forms = group.length > 1 ? group.map((member, n) => formsOf(member, name, n + 1)) : [];
    const chosen = forms[0]
      ?.map((_, form) => forms.map((own) => own[form]))
      .find((all) => new Set(all.filter(Boolean)).size === group.length);
    for (const [n, { uuid }] of group.entries()) names.set(uuid, chosen?.[n]);
  }

  return names;
}

/** The ways to name a member, the most helpful first. A form is empty if its fact is missing. */
function formsOf({ uuid, commonName, addr }: Identity, name: string, place: number): string[] {
  const address = displayText(addr.trim(), ADDRESS_LENGTH);
  const [, host = address, port = ""] = /^(.*):(\d+)$/.exec(address) ?? [];
  const id = displayText(uuid, WHOLE_LENGTH);

  return [
    // The names may be equal only because they were cut.
    displayText(commonName.trim(), WHOLE_LENGTH) || id,
    host && `${name}@${host}`,
    port && `${name}:${port}`,
    address && `${name}@${address}`,
    `${name}#${id.slice(0, UUID_PART)}`,
    `${name}#${id.slice(-UUID_PART).replace(/.*\W/, "")}`,
    `${name}#${place}`,
  ];
}

/** The most other members that a message's nodes are compared with, so that a flood stays cheap. */
const OTHERS_LIMIT = 200;

/** The names once these reports are applied. Undefined if they bring no new name or address. */
export function namesAfter(
  nodes: Cluster["nodes"],
  reports: readonly NodeReport[],
): DistinctNames | undefined {
  if (reports.every((report) => keepsIdentity(nodes.get(report.uuid), report))) return undefined;
  const others = nodes.size > reports.length + OTHERS_LIMIT ? [] : [...nodes];
  const members = new Map<string, Identity>(others.filter(([, node]) => node.isDescribed));
  for (const report of reports) {
    members.set(report.uuid, identityAfter(nodes.get(report.uuid), report));
  }
  return distinctNames([...members.values()]);
}

/** A report may leave out the name and the address, which then stay as they were. */
export function identityAfter(known: Identity | undefined, report: NodeReport): Identity {
  const { uuid, commonName = known?.commonName ?? "", addr = known?.addr ?? "" } = report;
  return { uuid, commonName, addr };
}

function keepsIdentity(node: ClusterNode | undefined, report: NodeReport): boolean {
  const { commonName, addr } = identityAfter(node, report);
  return node?.isDescribed === true && commonName === node.commonName && addr === node.addr;
}

/** Returns the node with its name from `names`, or the same object if that changes nothing. */
export function withName(node: ClusterNode, names: DistinctNames | undefined): ClusterNode {
  if (names === undefined || names.get(node.uuid) === node.distinctName) return node;
  return { ...node, distinctName: names.get(node.uuid) };
}
