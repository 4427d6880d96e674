/** Whether a leadership begins with an election that was seen, or only comes into sight. */
import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { type ClusterNode, EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { NOTHING_INFERRED } from "#viewer/core/cluster/cluster-node.ts";
import { Leaderships } from "./leaderships.ts";
import { MemberRoles } from "./members.ts";

/** a, b and c follow at first. */
function watch() {
  const leaderships = new Leaderships();
  const members = new MemberRoles();
  const nodes = ["a", "b", "c"].map((uuid) => ({ uuid, state: "follower" }));
  const followers = reduce(EMPTY_CLUSTER, { type: "state", nodes }, instant(0)).nodes;
  for (const [uuid, after] of followers) members.apply(uuid, { after });

  const become = (ms: number, uuid: string, fields: Partial<ClusterNode>): void => {
    const at = instant(ms);
    const change = {
      at,
      before: members.get(uuid)!,
      after: { ...followers.get(uuid)!, ...fields },
    };
    members.apply(uuid, change);
    const changes = [change];
    leaderships.update({ seq: ms, at, confirmedAt: at, origin: undefined, members, changes });
  };

  return { leaderships, become };
}

it("sees the win of a follower whose role was unknown for a second at most", () => {
  const { leaderships, become } = watch();
  become(1_000, "b", { role: "unknown" });
  become(2_000, "b", { role: "leader" });
  expect(leaderships.list).toEqual([{ uuid: "b", begin: 2_000 }]);
});

it("allows that a leader led earlier if its role was unknown for longer", () => {
  const { leaderships, become } = watch();
  become(1_000, "b", { role: "unknown" });
  become(2_001, "b", { role: "leader" });
  expect(leaderships.list).toEqual([{ uuid: "b", begin: 2_001, beganUnseen: true }]);
});

const SILENT: Partial<ClusterNode> = {
  role: "follower",
  inferred: { ...NOTHING_INFERRED, hearsay: { kind: "silent", since: instant(1_500) } },
};

it("counts no election for a leader that was only out of sight", () => {
  const { leaderships, become } = watch();
  become(1_000, "a", { role: "leader" });
  become(2_000, "a", SILENT);
  become(5_000, "a", { role: "leader" });
  expect(leaderships.list.at(-1)).toEqual({ uuid: "a", begin: 5_000, hasReturned: true });
  expect(leaderships.elected).toBe(1);
});

it("counts an election for a leader that was out of sight while another led", () => {
  const { leaderships, become } = watch();
  become(1_000, "a", { role: "leader" });
  become(2_000, "a", SILENT);
  become(3_000, "b", { role: "leader" });
  become(4_000, "b", { role: "follower" });
  become(5_000, "a", { role: "leader" });
  expect(leaderships.list.at(-1)).toEqual({ uuid: "a", begin: 5_000 });
  expect(leaderships.elected).toBe(3);
});
