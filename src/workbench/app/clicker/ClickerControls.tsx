/** The projector's switch that makes the picture wait, and the name of the stop that waits. */
import type { ReactNode } from "react";
import { useStore } from "zustand";
import { type AppState, isAsking } from "../store/index.ts";
import { Button } from "../ui/controls/index.ts";
import { useAppStore } from "../ui/page/index.ts";
import { noticeInView, setWaitsForClicker } from "../ui/projector.ts";
import { memberNames } from "../ui/session-history.ts";
import { statusLineText } from "../ui/status/status-line.text.ts";
import { useStatusLine } from "../ui/use-status-line.ts";
import { clickerText as text } from "./clicker.text.ts";
import type { Clicker } from "./clicker.ts";
import type { Stop } from "./stops.ts";

export function ClickerSwitch({ isOn, children }: { isOn: boolean; children: ReactNode }) {
  const notice = useAppStore(noticeInView);
  return (
    <section className="clicker line" aria-label={text.section}>
      <Button
        className="button clicker-switch"
        role="switch"
        aria-checked={isOn}
        title={text.hint}
        onClick={() => setWaitsForClicker(!isOn)}
      >
        {text.name}
      </Button>
      {children}
      <p className="notice ellipsis" role="status">
        {notice}
      </p>
    </section>
  );
}

export function NextStop({ clicker }: { clicker: Clicker }) {
  const { waiting, putOff } = useStore(clicker.stops);
  const stops = waiting.length > 0 ? waiting : putOff;
  const name = useAppStore((state) => stops[0] && nameOf(stops[0], state));
  const label = name && <bdi className="ellipsis">{text.next(name, stops.length - 1)}</bdi>;

  // What comes next may give a question's answer away.
  if (useAppStore(isAsking)) return <PresentAlarm />;

  return (
    <p className="next-stop" role="status">
      {label && stops === putOff ? (
        <Button className="button" onClick={() => clicker.openPutOff()}>
          {label}
        </Button>
      ) : (
        label
      )}
    </p>
  );
}

/** A wide projector has no header, so a question has the alarm in this place. */
function PresentAlarm() {
  const { isAlarm, headline } = useStatusLine();
  return (
    <p className="next-stop" role="status">
      {isAlarm && <bdi className="ellipsis status-bad">{statusLineText.health.now + headline}</bdi>}
    </p>
  );
}

function nameOf(stop: Stop, { session, cluster }: AppState): string | undefined {
  if (stop.type === "request") return text.request;
  if (stop.type === "return") {
    return session && text.return(memberNames(session, cluster)(stop.member));
  }
  return stop.type === "election" ? text.election : text.write(stop.entry.index);
}
