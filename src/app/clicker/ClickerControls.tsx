/** The projector's switch that makes the picture wait, and the name of the stop that waits. */
import type { ReactNode } from "react";
import { useStore } from "zustand";
import type { AppState } from "../store/index.ts";
import { Button } from "../ui/controls/index.ts";
import { useAppStore } from "../ui/page/index.ts";
import { setWaitsForClicker } from "../ui/projector.ts";
import { memberNames } from "../ui/session-history.ts";
import { clickerText as text } from "./clicker.text.ts";
import type { Clicker } from "./clicker.ts";
import type { Stop } from "./stops.ts";

export function ClickerSwitch({ isOn, children }: { isOn: boolean; children: ReactNode }) {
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
    </section>
  );
}

export function NextStop({ clicker }: { clicker: Clicker }) {
  const waiting = useStore(clicker.stops, (stops) => stops.waiting);
  const name = useAppStore((state) => waiting[0] && nameOf(waiting[0], state));

  return (
    <p className="next-stop" role="status">
      {name && <bdi className="ellipsis">{text.next(name, waiting.length - 1)}</bdi>}
    </p>
  );
}

function nameOf(stop: Stop, { session, cluster }: AppState): string | undefined {
  if (stop.type === "request") return text.request;
  if (stop.type !== "election") return text[stop.type](stop.entry.index);
  return session && text.election(memberNames(session, cluster)(stop.election.winner ?? ""));
}
