/** The buttons that offer two ways to read, and two ways to retry. */
import type { RetryAction } from "#viewer/core/protocol/index.ts";
import { MenuButton } from "../MenuButton.tsx";
import type { MenuGroup } from "../MenuList.tsx";
import { actionText, requestTableText as text } from "./actions.text.ts";

export function actionGroup<Action extends keyof typeof actionText>(
  actions: readonly Action[],
  onChoose: (action: Action) => void,
): MenuGroup {
  const items = actions.map((id) => {
    const { label, hint } = actionText[id];
    return { id, label, hint, onChoose: () => onChoose(id) };
  });
  return { items };
}

export function ReadButton(props: {
  className?: string;
  onRead: (kind: "read" | "local-read") => void;
}) {
  const { className = "", onRead } = props;
  return (
    <MenuButton
      name={text.read}
      className={`button action-button ${className}`}
      groups={[actionGroup(["read", "local-read"], onRead)]}
    >
      {text.read} ▾
    </MenuButton>
  );
}

export function RetryButton(props: { write: string; onRetry: (action: RetryAction) => void }) {
  return (
    <MenuButton
      name={`${text.retry} ${props.write}`}
      className="button retry"
      isDetached
      groups={[actionGroup(["retry", "retry-as-new"], props.onRetry)]}
    >
      {text.retry}
    </MenuButton>
  );
}
