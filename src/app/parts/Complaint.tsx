/** Why something could not be done, until the viewer dismisses it. */
import { pageText } from "./page.text.ts";
import { useActions, useView } from "./page/index.ts";
import { IconButton } from "./controls/index.ts";

/** `returnFocus`: the button goes away, and something else must get the focus. */
export function Complaint(props: { className?: string; returnFocus: () => void }) {
  const actions = useActions();
  const complaint = useView((view) => view.complaint);
  if (complaint === undefined) return null;
  return (
    <div className={`complaint ${props.className ?? ""}`} role="alert">
      <p>{complaint}</p>
      <IconButton
        icon="close"
        label={pageText.dismiss}
        onClick={() => {
          props.returnFocus();
          actions.dismissComplaint();
        }}
      />
    </div>
  );
}
