/** The “Start afresh” button below the incidents, which clears the history shown in this tab. */
import { Button } from "../ui/controls/index.ts";
import { useAppStore, usePage } from "../ui/page/index.ts";
import { afreshText as text } from "./afresh.text.ts";
import { canStartAfresh, startAfresh } from "./start-afresh.ts";

export function StartAfreshButton() {
  const { store } = usePage();
  if (!useAppStore(canStartAfresh)) return null;
  return (
    <div className="buttons">
      <Button className="button small" title={text.hint} onClick={() => startAfresh(store)}>
        {text.name}
      </Button>
    </div>
  );
}
