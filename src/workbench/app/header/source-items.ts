/** The menu items of the source: choose another one, or leave it. */
import { displayText, splitAddresses } from "#viewer/core/base/index.ts";
import { serverFacts } from "../sources/index.ts";
import { hostAndPort } from "#viewer/app/socket/index.ts";
import type { Actions, AppState } from "../store/index.ts";
import { headerText } from "./header.text.ts";
import type { MenuGroup } from "../ui/MenuList.tsx";
import { sourceTitle } from "../store/session-title.ts";

const text = headerText.source;
const TITLE_LENGTH = 80;
const ORIGIN_LENGTH = 40;
const RECENT = 5;

/** The kind of system that the stream says it comes from, such as “pfsd” or “simulation”. */
export function originKind({ session, cluster }: AppState): string {
  const kind = session?.name.type === "simulation" ? undefined : cluster.origin?.kind;
  if (kind === "recording" && session?.name.type === "live") return text.replayed;
  return kind === undefined ? "" : displayText(kind, ORIGIN_LENGTH);
}

export function originTitle(state: AppState): string {
  const { name, version } = state.cluster.origin ?? {};
  return [sourceTitle(state), originKind(state), name, version]
    .filter((part) => part !== undefined && part !== "")
    .map((part) => displayText(part ?? "", TITLE_LENGTH))
    .join(" · ");
}

export function sourceGroups(
  state: AppState,
  actions: Actions,
  onSource: () => void,
): readonly MenuGroup[] {
  const { recent, session } = state;
  const open = session?.name.type === "live" ? hostAndPort(session.name.url) : undefined;
  const hostsIn = (list: string): string[] => splitAddresses(list).map(hostAndPort);
  const served = serverFacts();
  const demo = served.demo === undefined ? undefined : served.exporter;
  const demoHost = demo && hostAndPort(demo);

  const demoItems =
    demo === undefined || demoHost === open
      ? []
      : [{ id: "demo", label: text.backToDemo, onChoose: () => void actions.connect(demo) }];

  const others = recent
    .filter((url) => ![open, demoHost].includes(hostsIn(url)[0]))
    .slice(0, RECENT);

  const recentItems = others.map((url) => ({
    id: url,
    label: displayText(hostsIn(url).join(", "), TITLE_LENGTH),
    onChoose: () => void actions.connect(url),
  }));

  return [
    {
      title: originTitle(state),
      items: [
        ...demoItems,
        { id: "change", label: text.change, onChoose: onSource },
        { id: "disconnect", label: text.disconnect, onChoose: () => actions.closeSource() },
      ],
    },
    ...(recentItems.length === 0 ? [] : [{ title: text.recent, items: recentItems }]),
  ];
}
