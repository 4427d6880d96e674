/** Two small plots below the timeline, over the same time: message rates and active nodes. */
import { type Ref, useEffect, useImperativeHandle, useRef, useState } from "react";
import type { PlotData } from "#workbench/core/history/tell/figures/index.ts";
import { type PlotsInput, type PlotsStage, mountPlots } from "./plots-stage.ts";
import { plotsText } from "./plots.text.ts";
import { KindName } from "../../ui/KindName.tsx";
import { KindSwatch } from "../../ui/KindSwatch.tsx";
import { Observed } from "../../ui/controls/index.ts";
import { looksOf } from "#viewer/core/picture/theme/index.ts";
import { useAppStore } from "../../ui/page/index.ts";
import "./plots.css";

export type DrawPlots = (moment: PlotsInput) => void;

/** The figures beside the plots change at most this often, so that they can be read. */
const TEXT_EVERY_MS = 500;

interface PlotsProps {
  readonly ref: Ref<DrawPlots>;
  readonly onSeek: (at: number) => void;
  /** Called once the plots are mounted and can be drawn. */
  readonly onReady: () => void;
}

export function Plots({ ref, onSeek, onReady }: PlotsProps) {
  const rates = useRef<HTMLDivElement>(null);
  const active = useRef<HTMLDivElement>(null);
  const stage = useRef<PlotsStage | undefined>(undefined);
  const [data, setData] = useState<PlotData | undefined>(undefined);
  const textChangedAt = useRef(-Infinity);
  const [step, setStep] = useState<number | undefined>(undefined);
  const kinds = useAppStore((state) => state.session?.eventLog.kinds);
  const lookOf = kinds && looksOf(kinds);
  const latest = useRef({ onSeek, onReady, lookOf });
  useEffect(() => {
    latest.current = { onSeek, onReady, lookOf };
  });

  useImperativeHandle(ref, () => (moment) => {
    stage.current?.draw(moment);
    const now = performance.now();
    if (now - textChangedAt.current < TEXT_EVERY_MS) return;
    textChangedAt.current = now;
    setData(moment.plotted);
  });

  useEffect(() => {
    if (rates.current === null || active.current === null) return undefined;
    const mounted = mountPlots(
      { rates: rates.current, active: active.current },
      {
        seek: (at) => latest.current.onSeek(at),
        onHover: setStep,
        lookOf: (kind) => latest.current.lookOf?.(kind) ?? kind,
      },
    );

    stage.current = mounted;
    latest.current.onReady();

    return () => {
      stage.current = undefined;
      mounted.close();
    };
  }, []);

  return (
    <section className="plots" aria-label={plotsText.label}>
      <div className="plot-head row muted small">
        <h3>{plotsText.rates}</h3>
        {data?.kinds.map(({ kind, perSecond }) => (
          <span className="plot-line" key={kind}>
            <KindSwatch kind={kind} />
            <KindName kind={kind} /> {plotsText.rate(perSecond, step)}
          </span>
        ))}
        {data !== undefined && (
          <span className="plot-all">{plotsText.totalRate(data.perSecond, step)}</span>
        )}
        <Observed />
      </div>
      <div
        ref={rates}
        className="plot-host"
        role="img"
        aria-label={data === undefined ? plotsText.rates : plotsText.ratesSummary(data.perSecond)}
      />
      <div className="plot-head row muted small">
        <h3>{plotsText.activeNodes}</h3>
        {data !== undefined && <span>{plotsText.active(data.active, step)}</span>}
        <Observed />
      </div>
      <div
        ref={active}
        className="plot-host"
        role="img"
        aria-label={
          data === undefined ? plotsText.activeNodes : plotsText.activeSummary(data.active)
        }
      />
    </section>
  );
}
