/** In the operator's view of printed lines: the way back to the picture of the test. */
import { forgetOperatorView } from "../browser/index.ts";
import { Button } from "../ui/controls/index.ts";
import { takeFocus } from "../ui/take-focus.ts";
import { useActions } from "../ui/page/index.ts";

export function OwnRaftButton() {
  const actions = useActions();
  const leave = (): void => {
    forgetOperatorView();
    actions.setSharing(false);
    actions.setOperatorView(false);
  };
  return (
    <Button className="button to-playground" ref={takeFocus} onClick={leave}>
      Back to the test
    </Button>
  );
}
