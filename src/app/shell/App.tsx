/** The whole page: the start page, a lesson, the playground, or the workbench with a source. */
import { useEffect, useMemo, useState } from "react";
import type { Stage } from "../graph/stage/index.ts";
import { LECTURE_RUN, readAddress } from "../browser/index.ts";
import type { Actions, AppStore } from "../store/index.ts";
import { pageText } from "../ui/page.text.ts";
import { ErrorMessage } from "../ui/ErrorMessage.tsx";
import { passFocusOn } from "../ui/pass-focus-on.ts";
import { PageProvider, useActions, usePageKey, useAppStore } from "../ui/page/index.ts";
import { Workbench } from "./Workbench.tsx";
import { HelpDialog, type HelpScreen } from "../help/HelpDialog.tsx";
import { useSequenceSettings } from "../sequence/index.ts";
import { StartPage } from "../start/index.ts";
import { lazyPart } from "../ui/lazy-part.tsx";
import { DropTarget } from "../files/DropTarget.tsx";
import { OpeningNotice } from "../files/LoadingBar.tsx";

const ClassroomShare = lazyPart(
  async () => (await import("../teach/classroom/index.ts")).ClassroomShare,
);
const LessonDriver = lazyPart(async () => (await import("../teach/lessons/index.ts")).LessonDriver);
const LessonList = lazyPart(async () => (await import("../teach/lessons/index.ts")).LessonList);
const LessonPage = lazyPart(async () => (await import("../teach/lessons/index.ts")).LessonPage);
const OwnRaft = lazyPart(async () => (await import("../own-raft/OwnRaft.tsx")).OwnRaft);
const Playground = lazyPart(
  async () => (await import("../teach/playground/Playground.tsx")).Playground,
);
const SideBySide = lazyPart(
  async () => (await import("../compare/side-by-side/SideBySide.tsx")).SideBySide,
);

interface AppProps {
  readonly store: AppStore;
  readonly actions: Actions;
  /** Mounts the graph in `host`. Must be the same function on every render. */
  readonly mountStage: (host: HTMLElement) => Stage;
  readonly now: () => number;
}

export function App({ store, actions, mountStage, now }: AppProps) {
  const page = useMemo(() => ({ store, actions, now }), [store, actions, now]);
  return (
    <PageProvider value={page}>
      <PageContent mountStage={mountStage} />
    </PageProvider>
  );
}

function PageContent({ mountStage }: Pick<AppProps, "mountStage">) {
  const actions = useActions();
  const stageOnly = useAppStore((state) => state.stageOnly);
  const announcement = useAppStore((state) => state.announcement);
  const hasLesson = useAppStore((state) => state.lesson !== undefined);
  const isRun = useAppStore((state) => state.lesson?.id === LECTURE_RUN);
  const isOperatorView = useAppStore((state) => state.isOperatorView);
  const isLearning =
    hasLesson && !isRun && (readAddress().isEmbedded ? !isOperatorView : !stageOnly);
  const name = useAppStore((state) => state.session?.name);
  const isPlayground = name?.type === "simulation" && !isOperatorView;
  const isOwnRaft = name?.isPrinted === true && !isOperatorView;
  const isOpen = name !== undefined;
  const isSharing = useAppStore((state) => state.isSharing);
  const isListingLessons = useAppStore((state) => state.isListingLessons);
  const panes = useAppStore((state) => state.sideBySide?.panes);
  const [isHelpOpen, setHelpOpen] = useState(false);
  const otherScreen = useOperatorScreen();
  useTheme();
  usePageKey("openHelp", () => setHelpOpen(true));
  usePageKey("toggleStageOnly", isOpen ? () => actions.setStageOnly(!stageOnly) : undefined);
  usePageKey("leaveStageOnly", stageOnly ? () => actions.setStageOnly(false) : undefined);
  return (
    <>
      <div
        className="page"
        // Otherwise the browser leaves the page and opens a dropped file itself.
        onDragOver={preventDefault}
        onDrop={preventDefault}
      >
        {isLearning ? (
          <LessonPage />
        ) : isPlayground ? (
          <Playground />
        ) : isOwnRaft ? (
          <OwnRaft />
        ) : isOpen ? (
          <Workbench mountStage={mountStage} onHelp={() => setHelpOpen(true)} />
        ) : (
          <StartPage onHelp={() => setHelpOpen(true)} />
        )}
      </div>
      {hasLesson && <LessonDriver />}
      {isListingLessons && <LessonList />}
      {isHelpOpen && (
        <HelpDialog
          screen={
            isLearning
              ? "lesson"
              : isPlayground
                ? "playground"
                : isOwnRaft
                  ? "ownRaft"
                  : otherScreen
          }
          onClose={() => setHelpOpen(false)}
        />
      )}
      {isSharing && (isLearning || isPlayground) && <ClassroomShare />}
      <DropTarget />
      <OpeningNotice />
      {panes !== undefined && <SideBySide panes={panes} />}
      <PageError isLearning={isLearning || isPlayground || isOwnRaft} />
      <div className="hidden" role="status" aria-label={pageText.announcements}>
        {announcement}
      </div>
    </>
  );
}

/** Chooses the help topic for the start page or the workbench. */
function useOperatorScreen(): HelpScreen {
  const isSequence = useSequenceSettings(({ viewMode }) => viewMode === "diagram");
  return useAppStore(({ session, slowMotion, simulation }) => {
    if (session === undefined) return "page";
    if (slowMotion !== undefined) return "slowMotion";
    return isSequence ? "sequence" : simulation === undefined ? "graph" : "simulation";
  });
}

function useTheme(): void {
  const theme = useAppStore((state) => state.theme);
  useEffect(() => {
    if (theme === "system") delete document.documentElement.dataset["theme"];
    else document.documentElement.dataset["theme"] = theme;
  }, [theme]);
}

/** Shows the error message, unless the start page or the time bar already does. */
function PageError({ isLearning }: { isLearning: boolean }) {
  const isStart = useAppStore((state) => state.session === undefined);
  const isSlow = useAppStore((state) => state.slowMotion !== undefined);
  const hasTimeBar = !isSlow && !document.documentElement.matches(".embedded:not(.embedded-time)");
  return !isLearning && (isStart || hasTimeBar) ? null : <ErrorMessage returnFocus={passFocusOn} />;
}

function preventDefault(event: { preventDefault(): void }): void {
  event.preventDefault();
}
