/** Why something could not be done, until the viewer dismisses it. */
import { pageText } from "./page.text.ts";
import { useActions, useAppStore } from "./page/index.ts";
import { IconButton } from "./controls/index.ts";

/** `returnFocus`: the button goes away, and something else must get the focus. */
export function ErrorMessage(props: { className?: string; returnFocus: () => void }) {
  const actions = useActions();
  const errorMessage = useAppStore((state) => state.errorMessage);
  if (errorMessage === undefined) return null;
  return (
    <div className={`error-message ${props.className ?? ""}`} role="alert">
      <p>{errorMessage}</p>
      <IconButton
        icon="close"
        label={pageText.dismiss}
        onClick={() => {
          props.returnFocus();
          actions.dismissError();
        }}
      />
    </div>
  );
}
