/** The buttons that act on the demo's cluster: write, crash, restart, and split or heal. */
import type { ReactNode } from "react";
import { type DemoAction, REAL_ETCD } from "../../core/stream/protocol/index.ts";
import { shortcutOf } from "../keys/key-table.ts";
import { DEMO_KEYS } from "../keys/keys.ts";
import { ActionButton } from "../ui/actions/index.ts";
import { useActions, useAppStore } from "../ui/page/index.ts";
import { demoText as text } from "./demo.text.ts";
import { useDemoChoices } from "./use-demo-choices.ts";
import { useDemoKeys } from "./use-demo-keys.ts";
import { WriteResults } from "./WriteResults.tsx";
import "./demo.css";

export function ActionButtons({ path }: { path: string }) {
  const actions = useActions();
  const [choices, send] = useDemoChoices(path);
  const isReal = useAppStore((state) => state.cluster.origin?.kind === REAL_ETCD);
  const can = (action: DemoAction): boolean => choices?.possible.includes(action) === true;
  const press = (action: DemoAction): void => {
    if (!can(action)) return;
    actions.goLive();
    send(action);
  };
  useDemoKeys(press);
  const button = (action: DemoAction, object?: string): ReactNode => {
    const { verb, hint, needs } = text[action];
    const obstacle = choices === undefined ? text.unreachable : needs;
    const shortcut = shortcutOf(DEMO_KEYS, action);
    // Uses `aria-disabled`, because a `disabled` button would lose the focus as soon as its own
    // action made it unavailable.
    return (
      <ActionButton
        action={action}
        shortcut={shortcut}
        title={can(action) ? `${hint} (${shortcut})` : obstacle}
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
  return (
    <>
      <div className="demo-actions" role="group" aria-label={text.group}>
        {button("write")}
        {button("crash", text.theLeader)}
        {button("restart", choices?.lastCrashed)}
        {button(can("heal") ? "heal" : "split")}
      </div>
      {isReal && <WriteResults writes={choices?.writes} refresh={send} />}
    </>
  );
}
