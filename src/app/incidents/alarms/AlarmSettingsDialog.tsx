/** When an alarm is raised, and how it is announced. */
import { alarmsText } from "../alarms.text.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { AlarmSettingsForm } from "./AlarmSettingsForm.tsx";
import { useAlarms } from "./use-alarms.ts";

export function AlarmSettingsDialog({ onClose }: { onClose: () => void }) {
  const { monitor, ...state } = useAlarms();
  return (
    <Dialog title={alarmsText.settings.title} onClose={onClose}>
      <AlarmSettingsForm state={state} monitor={monitor} />
    </Dialog>
  );
}
