/** The whole page: the start page, a lesson, the playground, or the workbench with a source. */
import { useEffect, useMemo, useState } from "react";
import type { GraphModel } from "#viewer/app/graph/index.ts";
import { useStartButton } from "#workbench/app/clicker/index.ts";
import { readAddress } from "#workbench/app/browser/index.ts";
import type { Actions, AppStore } from "#workbench/app/store/index.ts";
import { spokenNews } from "#workbench/app/store/spoken.ts";
import { describeVoters } from "#workbench/app/summary/win-summary.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { ErrorMessage } from "#workbench/app/ui/ErrorMessage.tsx";
import { passFocusOn } from "#workbench/app/ui/pass-focus-on.ts";
import { PageProvider, useActions, usePageKey, useAppStore } from "#workbench/app/ui/page/index.ts";
import { useIsProjected } from "#workbench/app/ui/projector.ts";
import { type ScreenName, selectScreen } from "./select-screen.ts";
import { Workbench } from "./Workbench.tsx";
import type { HelpScreen } from "#workbench/app/help/HelpDialog.tsx";
import { useSequenceSettings } from "#workbench/app/sequence/index.ts";
import { ClosedFiles, StartPage } from "#workbench/app/start/index.ts";
import { lazyPart } from "#workbench/app/ui/lazy-part.tsx";
import { LinkRequest } from "#workbench/app/access/LinkRequest.tsx";
import { RecordingEndDialog } from "#workbench/app/capture/RecordingEndDialog.tsx";
import { DropTarget } from "#workbench/app/files/DropTarget.tsx";
import { OpeningNotice } from "#workbench/app/files/LoadingBar.tsx";

// These parts are loaded only when they are first shown.
const HelpDialog = lazyPart(
  async () => (await import("#workbench/app/help/HelpDialog.tsx")).HelpDialog,
);
const ClassroomShare = lazyPart(
  async () => (await import("#classroom/app/class-share/index.ts")).ClassroomShare,
);
const LessonDriver = lazyPart(
  async () => (await import("#classroom/app/lessons/index.ts")).LessonDriver,
);
const LessonList = lazyPart(
  async () => (await import("#classroom/app/lessons/index.ts")).LessonList,
);
const LessonPage = lazyPart(
  async () => (await import("#classroom/app/lessons/index.ts")).LessonPage,
);
const OwnRaft = lazyPart(async () => (await import("#classroom/app/own-raft/OwnRaft.tsx")).OwnRaft);
const Playground = lazyPart(
  async () => (await import("#classroom/app/playground/Playground.tsx")).Playground,
);
const SideBySide = lazyPart(
  async () => (await import("#workbench/app/compare/side-by-side/SideBySide.tsx")).SideBySide,
);

interface AppProps {
  readonly store: AppStore;
  readonly actions: Actions;
  /** Mounts the graph in `host`. Must be the same function on every render. */
  readonly graph: GraphModel;
  readonly now: () => number;
}

export function App({ store, actions, graph, now }: AppProps) {
  const page = useMemo(() => ({ store, actions, now }), [store, actions, now]);
  return (
    <PageProvider value={page}>
      <PageContent graph={graph} />
    </PageProvider>
  );
}

function PageContent({ graph }: Pick<AppProps, "graph">) {
  const actions = useActions();
  const stageOnly = useAppStore((state) => state.stageOnly);
  const hasLesson = useAppStore((state) => state.lesson !== undefined);
  const { isEmbedded } = readAddress();
  const screen = useAppStore((state) => selectScreen(state, isEmbedded));
  const hasSource = useAppStore((state) => state.session !== undefined);
  const isSharing = useAppStore((state) => state.isSharing);
  const isListingLessons = useAppStore((state) => state.isListingLessons);
  const panes = useAppStore((state) => state.sideBySide?.panes);

  const [isHelpOpen, setHelpOpen] = useState(false);
  const helpScreen = useHelpScreen(screen);
  const openHelp = (): void => setHelpOpen(true);

  useTheme();
  useStartButton();
  usePageKey("openHelp", openHelp);
  usePageKey("toggleStageOnly", hasSource ? () => actions.setStageOnly(!stageOnly) : undefined);
  // An embedded page never shows more, so its Esc is free for other things.
  const hidesPanels = stageOnly && !isEmbedded;
  usePageKey("leaveStageOnly", hidesPanels ? () => actions.setStageOnly(false) : undefined);

  return (
    <>
      <div
        className="page"
        // Otherwise the browser leaves the page and opens a dropped file itself.
        onDragOver={preventDefault}
        onDrop={preventDefault}
      >
        {screen === "start" && <StartPage onHelp={openHelp} />}
        {screen === "cluster" && <Workbench graph={graph} onHelp={openHelp} />}
        {screen === "lesson" && <LessonPage />}
        {screen === "playground" && <Playground />}
        {screen === "test" && <OwnRaft />}
      </div>
      {hasLesson && <LessonDriver />}
      {isListingLessons && <LessonList />}
      {isHelpOpen && <HelpDialog screen={helpScreen} onClose={() => setHelpOpen(false)} />}
      {isSharing && (screen === "lesson" || screen === "playground") && <ClassroomShare />}
      <ClosedFiles />
      <LinkRequest />
      <RecordingEndDialog />
      <DropTarget />
      <OpeningNotice />
      {panes !== undefined && <SideBySide panes={panes} />}
      <PageError screen={screen} />
      {screen !== "cluster" && <ProjectedNotice />}
      <Announcement />
    </>
  );
}

/** What a screen reader is told. It is apart, so that news doesn't render the whole page again. */
function Announcement() {
  const announcement = useAppStore(spokenNews);
  const voters = useAppStore(describeVoters);
  return (
    <>
      <div className="hidden" role="status" aria-label={pageText.announcements}>
        {announcement}
      </div>
      <p className="hidden spoken-votes" aria-live="polite" aria-atomic="true">
        {voters}
      </p>
    </>
  );
}

/** Only the workbench has a line for notices, but any projector view may ignore a key. */
function ProjectedNotice() {
  const notice = useAppStore((state) => state.notice);
  if (!useIsProjected()) return null;
  return (
    <p className="notice error-message" role="status">
      {notice}
    </p>
  );
}

/** Chooses the help topic. */
function useHelpScreen(screen: ScreenName): HelpScreen {
  const isSequence = useSequenceSettings(({ viewMode }) => viewMode === "diagram");
  return useAppStore(({ slowMotion, simulation }) => {
    if (screen === "start") return "page";
    if (screen === "test") return "ownRaft";
    if (screen !== "cluster") return screen;

    if (slowMotion !== undefined) return "slowMotion";
    if (isSequence) return "sequence";
    return simulation === undefined ? "graph" : "simulation";
  });
}

/** Puts the chosen theme on the root element, where the style sheets look for it. */
function useTheme(): void {
  const theme = useAppStore((state) => state.theme);
  useEffect(() => {
    if (theme === "system") {
      delete document.documentElement.dataset["theme"];
    } else {
      document.documentElement.dataset["theme"] = theme;
    }
  }, [theme]);
}

/** Shows the error message, unless the start page or the time bar already does. */
function PageError({ screen }: { screen: ScreenName }) {
  const isSlowMotion = useAppStore((state) => state.slowMotion !== undefined);
  const isEmbeddedWithoutTime = document.documentElement.matches(".embedded:not(.embedded-time)");
  const hasTimeBar = screen === "cluster" && !isSlowMotion && !isEmbeddedWithoutTime;

  const isShownElsewhere = screen === "start" || hasTimeBar;
  return isShownElsewhere ? null : <ErrorMessage returnFocus={passFocusOn} />;
}

function preventDefault(event: { preventDefault(): void }): void {
  event.preventDefault();
}
