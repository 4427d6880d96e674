/**
 * The views that share the graph's area, and their switch: the sequence, and the replicated log or
 * the latest messages.
 */
import { eventsText } from "#workbench/app/panels/events/events.text.ts";
import { LatestPane, useLatestPane } from "#workbench/app/panels/events/index.ts";
import { setLogFolded } from "#workbench/app/replicated-log/log-visibility.ts";
import { useLogVisibility } from "#workbench/app/replicated-log/use-log-visibility.ts";
import { ViewSwitch, setViewMode, useSequenceSettings } from "#workbench/app/sequence/index.ts";
import { writeInView } from "#workbench/app/store/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { useAppStore, usePage } from "#workbench/app/ui/page/index.ts";
import { useIsProjected } from "#workbench/app/ui/projector.ts";
import { LogPane } from "#workbench/app/replicated-log/LogPane.tsx";
import { ErrorBoundary } from "#workbench/app/ui/ErrorBoundary.tsx";

export function Views() {
  const { store, actions } = usePage();
  const isReplayingWrite = useAppStore((state) => writeInView(state) !== undefined);
  const stageOnly = useAppStore((state) => state.stageOnly);
  const view = useSequenceSettings(({ viewMode }) => viewMode);
  const log = useLogVisibility(view);
  const isProjected = useIsProjected();
  const latest = useLatestPane(
    !log.isAvailable && !log.isSmall && view === "graph" && !isProjected,
  );

  const toggle = (): void => {
    setLogFolded(log.isShown);
    if (log.hasRoom) return;
    actions.setSharing(false);
    if (store.getState().panelOpen) actions.setPanelOpen(false);
    if (!log.isWide) setViewMode("graph");
  };

  const showAlone = (): void => {
    log.choose(true);
    setViewMode("graph");
  };

  return (
    <>
      <ViewSwitch
        offersBoth={log.isWide || !log.isAvailable}
        // Keep the switch while a write is replayed in a small window: it is the only way to the
        // graph.
        isHidden={stageOnly && !(log.isSmall && isReplayingWrite)}
        onSwitch={() => log.choose(false)}
        afterGraph={
          log.isAvailable && log.isSmall
            ? { id: "log", label: pageText.log, isChecked: log.isAlone, onChoose: showAlone }
            : undefined
        }
      >
        {log.isAvailable && !log.isSmall && (
          <Button
            className="button log-toggle"
            aria-label={pageText.replicatedLog}
            aria-expanded={log.isShown}
            disabled={log.isShown && isReplayingWrite}
            onClick={toggle}
          >
            {pageText.log}
          </Button>
        )}
        {latest.eventLog && latest.isFolded && (
          <Button className="button to-latest" onClick={latest.toggle}>
            {eventsText.latest.unfold}
          </Button>
        )}
      </ViewSwitch>
      {latest.eventLog && !latest.isFolded && (
        <ErrorBoundary>
          <LatestPane eventLog={latest.eventLog} onFold={latest.toggle} />
        </ErrorBoundary>
      )}
      {log.isShown && (
        <section
          className={log.isAlone ? "log-alone" : "replicated-log"}
          aria-label={pageText.replicatedLog}
        >
          <ErrorBoundary>
            <LogPane />
          </ErrorBoundary>
        </section>
      )}
    </>
  );
}
