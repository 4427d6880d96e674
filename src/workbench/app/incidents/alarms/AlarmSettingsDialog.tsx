/** The dialog in which the viewer sets when an alarm is raised, and how it is announced. */
import { useId, useState } from "react";
import { MIN_LEADERLESS_MS, MAX_LEADERLESS_MS } from "#workbench/core/history/tell/alarms/index.ts";
import { Dialog } from "../../ui/Dialog.tsx";
import { Button } from "../../ui/controls/index.ts";
import {
  type AlarmMonitor,
  type AlarmSettings,
  type AlarmState,
  allowSound,
  askPermission,
  isAllowedThreshold,
  notificationPermission,
  playAlarmSound,
  useAlarms,
} from "./index.ts";
import { alarmSettingsText as text } from "./alarm-settings.text.ts";
import "./alarm-settings.css";

export function AlarmSettingsDialog({ onClose }: { onClose: () => void }) {
  const { monitor, ...state } = useAlarms();
  return (
    <Dialog title={text.title} onClose={onClose}>
      <AlarmSettingsForm state={state} monitor={monitor} />
    </Dialog>
  );
}

function AlarmSettingsForm(props: { state: AlarmState; monitor: AlarmMonitor }) {
  const { state, monitor } = props;
  const { settings, learnedThreshold } = state;
  const field = useId();
  const hint = useId();

  return (
    <section className="alarm-settings" aria-label={text.name}>
      <form
        key={settings.patienceMs ?? "learned"}
        onSubmit={(event) => {
          event.preventDefault();
          const seconds = Number(new FormData(event.currentTarget).get("seconds"));
          if (isAllowedThreshold(seconds * 1_000)) {
            monitor.changeSettings({ patienceMs: seconds * 1_000 });
          }
        }}
      >
        <label htmlFor={field}>{text.threshold}</label>
        <input
          id={field}
          className="field"
          name="seconds"
          type="number"
          required
          min={MIN_LEADERLESS_MS / 1_000}
          max={MAX_LEADERLESS_MS / 1_000}
          step="any"
          defaultValue={settings.patienceMs === undefined ? "" : settings.patienceMs / 1_000}
          placeholder={`${learnedThreshold / 1_000}`}
          aria-describedby={hint}
        />{" "}
        {text.seconds}
        <Button type="submit">{text.save}</Button>
        {settings.patienceMs !== undefined && (
          <Button
            className="button small quiet"
            onClick={() => monitor.changeSettings({ patienceMs: undefined })}
          >
            {text.resetToLearned}
          </Button>
        )}
      </form>
      <p id={hint} className="hint">
        {settings.patienceMs === undefined
          ? text.isLearned(learnedThreshold)
          : text.isChosen(learnedThreshold)}
      </p>
      <NotificationButtons settings={settings} monitor={monitor} />
    </section>
  );
}

function NotificationButtons(props: { settings: AlarmSettings; monitor: AlarmMonitor }) {
  const { settings, monitor } = props;
  const [permission, setPermission] = useState(notificationPermission());

  const toggleNotify = async (): Promise<void> => {
    if (settings.notify) return monitor.changeSettings({ notify: false });
    const answer = await askPermission();
    setPermission(answer);
    monitor.changeSettings({ notify: answer === "granted" });
    return undefined;
  };

  return (
    <>
      <div className="buttons">
        <Button
          aria-pressed={settings.notify && permission === "granted"}
          disabled={permission === "missing" || permission === "insecure"}
          onClick={() => void toggleNotify()}
        >
          {text.notification}
        </Button>
        <Button
          aria-pressed={settings.sound}
          onClick={() => {
            allowSound();
            monitor.changeSettings({ sound: !settings.sound });
            if (!settings.sound) playAlarmSound();
          }}
        >
          {text.sound}
        </Button>
      </div>
      {permission === "denied" && <p className="hint">{text.notificationsBlocked}</p>}
      {permission === "insecure" && <p className="hint">{text.notificationsNeedHttps}</p>}
    </>
  );
}
