/** The menu "More" of the demo. It also has what otherwise takes a click in the graph or the table. */
import { canRetry, pairText, requestsOf } from "#viewer/core/clients/index.ts";
import { type Cluster, nameOf } from "#viewer/core/cluster/index.ts";
import type { MemberAction } from "#viewer/core/protocol/index.ts";
import { type Actions, type AppState, type DemoRemote, linkCommand } from "../store/index.ts";
import { actionGroup } from "../ui/actions/index.ts";
import type { MenuGroup } from "../ui/MenuList.tsx";
import { demoText as text } from "./demo.text.ts";

export function possibleOn(
  demo: DemoRemote | undefined,
  member: string | undefined,
): readonly MemberAction[] {
  return demo?.members?.find(({ uuid }) => uuid === member)?.possible ?? [];
}

/** An impossible action stays in the menu, since the demo's refusal says what it needs. */
export function moreActions(
  { demo, cluster, selected }: AppState,
  actions: Actions,
): readonly MenuGroup[] {
  if (demo === undefined) return [{ items: [{ id: "unreachable", label: text.unreachable }] }];
  const members = (demo.members ?? []).flatMap(({ uuid }) => cluster.nodes.get(uuid) ?? []);
  const others = members.filter(({ uuid }) => uuid !== selected);

  const shared = [
    actionGroup(["split-and-write", "crash-and-write"], (action) => demo.send({ action })),
    ...retries(demo, cluster),
  ];

  const playground = {
    title: text.more.elsewhere,
    items: [
      {
        id: "playground",
        label: text.more.playground,
        onChoose: () => void actions.openPlayground(),
      },
    ],
  };
  if (selected === undefined || others.length === members.length) {
    const items = members.map((node) => ({
      id: node.uuid,
      label: nameOf(node),
      onChoose: () => actions.select(node.uuid),
    }));

    // “Heal” takes the place of “Split” as soon as one link is cut.
    const isHidden = demo.possible.includes("split") && demo.possible.includes("heal");
    const split = {
      id: "split",
      label: text.split.verb,
      onChoose: () => demo.send({ action: "split" }),
    };

    return [
      ...(isHidden ? [{ items: [split] }] : []),
      ...shared,
      { title: text.more.select, items },
      playground,
    ];
  }

  const links = others.map((node) => {
    const command = linkCommand(demo, [selected, node.uuid]);
    const label = text.more[command.action === "cut-link" ? "cut" : "mend"](nameOf(node));
    return { id: node.uuid, label, onChoose: () => demo.send(command) };
  });

  const freeze = possibleOn(demo, selected).includes("thaw") ? "thaw" : "freeze";
  const own = actionGroup([freeze, "lead"], (action) => demo.send({ action, member: selected }));

  const details = {
    id: "details",
    label: text.more.details,
    onChoose: () => actions.showInspector(),
  };

  return [{ items: [...own.items, details] }, { items: links }, ...shared, playground];
}

function retries({ send }: DemoRemote, cluster: Cluster): readonly MenuGroup[] {
  const write = requestsOf(cluster).findLast(
    ({ request, isOfRemoved }) => canRetry(request) && !isOfRemoved,
  )?.request;
  if (write === undefined) return [];
  const group = actionGroup(["retry", "retry-as-new"], (action) =>
    send({ action, request: write.id }),
  );
  return [{ ...group, title: text.more.retry(pairText(write)) }];
}
