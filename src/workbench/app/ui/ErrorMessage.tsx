/** Shows the store's error message until the user dismisses it. */
import { pageText } from "./page.text.ts";
import { useActions, useAppStore } from "./page/index.ts";
import { IconButton } from "./controls/index.ts";

/**
 * Renders the error with a button to dismiss it. That button disappears when it is clicked, so
 * `returnFocus` is called to move the focus elsewhere.
 */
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
