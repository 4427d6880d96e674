/** The buttons that act on the demo's cluster, or on the member or link that is selected. */
import type { ReactNode } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import type { DemoAction, MemberAction } from "#viewer/core/protocol/index.ts";
import { shortcutOf } from "#viewer/app/input/key-table.ts";
import { DEMO_KEYS } from "../keys/keys.ts";
import { linkCommand } from "../store/index.ts";
import {
  ActionButton,
  ReadButton,
  SelectionChip,
  actionText,
  selectionText,
} from "../ui/actions/index.ts";
import { MenuButton } from "../ui/MenuButton.tsx";
import { useActions, useAppStore, usePage } from "../ui/page/index.ts";
import { demoText as text } from "./demo.text.ts";
import { moreActions, possibleOn } from "./more-actions.ts";
import { defaultReader, selectionName } from "./targets.ts";
import { useDemoKeys } from "./use-demo-keys.ts";
import { useDemoRemote } from "./use-demo-remote.ts";
import "./demo.css";

/** What the keys do to a selected member. */
const AIMED = {
  write: "write",
  crash: "crash",
  restart: "restart",
  split: "cut-off",
  heal: "reconnect",
} as const satisfies Record<DemoAction, MemberAction>;

export function ActionButtons({ path }: { path: string }) {
  const { store, actions } = usePage();
  const demo = useDemoRemote(path);
  const member = useAppStore(
    ({ selected }) => demo?.members?.find(({ uuid }) => uuid === selected)?.uuid,
  );
  const link = useAppStore(({ selectedLink }) => selectedLink?.ends);
  const linkToggle = demo && link && linkCommand(demo, link);
  const can = (action: DemoAction): boolean => demo?.possible.includes(action) === true;
  const canAim = (action: MemberAction): boolean => possibleOn(demo, member).includes(action);
  const obstacleTo = (action: DemoAction): string => (demo ? text[action].needs : text.unreachable);

  const press = (action: DemoAction): void => {
    // An impossible action is sent too, and the demo says what stands in its way.
    if (demo) {
      demo.send({ action });
    } else {
      store.getState().showNotice(text.unreachable);
    }
  };

  const aim = (action: MemberAction): void => {
    const target = member ?? defaultReader(store.getState());
    if (demo && target !== undefined) {
      demo.send({ action, member: target });
    } else {
      store.getState().showNotice(text.unreachable);
    }
  };

  useDemoKeys((key) => {
    const isForCluster = key === "heal" || (key === "restart" && !canAim("restart"));
    if (key === "split" && linkToggle) {
      demo.send(linkToggle);
    } else if (member === undefined || isForCluster) {
      press(key);
    } else {
      aim(key === "split" && canAim("reconnect") ? "reconnect" : AIMED[key]);
    }
  });

  const clusterButton = (action: DemoAction, object?: string): ReactNode => {
    const { verb, hint } = text[action];
    const shortcut = shortcutOf(DEMO_KEYS, action);

    // Uses `aria-disabled`, because a `disabled` button would lose the focus as soon as its own
    // action made it unavailable.
    return (
      <ActionButton
        action={action}
        shortcut={shortcut}
        title={can(action) ? `${hint} (${shortcut})` : obstacleTo(action)}
        aria-label={object && `${verb} ${object}`}
        aria-disabled={!can(action)}
        onClick={() => press(action)}
      >
        <span>
          {verb} <span className="demo-object">{object}</span>
        </span>
      </ActionButton>
    );
  };

  const memberButton = (sign: DemoAction): ReactNode => {
    const action = AIMED[sign];
    const shortcut = shortcutOf(DEMO_KEYS, sign === "heal" ? "split" : sign);

    return (
      <ActionButton
        action={sign}
        shortcut={shortcut}
        title={`${actionText[action].hint} (${shortcut})`}
        aria-disabled={!canAim(action)}
        onClick={() => aim(action)}
      >
        {actionText[action].label}
      </ActionButton>
    );
  };

  const more = (
    <MenuButton
      key="more"
      name={text.more.name}
      className="button action-button"
      groups={() => moreActions(store.getState(), actions)}
    >
      {text.more.label}
    </MenuButton>
  );
  if (linkToggle) {
    const isCut = linkToggle.action === "mend-link";
    return (
      <div className="demo-actions is-aimed at-link" role="group" aria-label={text.group}>
        <Selection />
        <ActionButton
          action={isCut ? "heal" : "split"}
          shortcut={shortcutOf(DEMO_KEYS, "split")}
          onClick={() => demo.send(linkToggle)}
        >
          {selectionText.toggleLink(isCut).join(" ")}
        </ActionButton>
        {clusterButton("heal")}
        {more}
      </div>
    );
  }

  if (member === undefined) {
    return (
      <div className="demo-actions" role="group" aria-label={text.group}>
        {clusterButton("write")}
        <ReadButton onRead={aim} />
        {clusterButton("crash", text.theLeader)}
        {clusterButton("restart", demo?.lastCrashed)}
        {clusterButton(can("heal") ? "heal" : "split")}
        {more}
      </div>
    );
  }

  return (
    <div className="demo-actions is-aimed" role="group" aria-label={text.group}>
      <Selection />
      {memberButton("write")}
      <ReadButton onRead={aim} />
      {memberButton(canAim("restart") ? "restart" : "crash")}
      {memberButton(canAim("reconnect") ? "heal" : "split")}
      {clusterButton("heal")}
      {more}
    </div>
  );
}

function Selection() {
  const actions = useActions();
  const name = useAppStore(selectionName);
  const deselect = (): void => {
    actions.select(undefined);
    actions.leaveInspector();
    // This button is about to disappear.
    moveFocus(document.getElementById("graph"), { preventScroll: true });
  };
  return <SelectionChip name={name} onDeselect={deselect} />;
}
