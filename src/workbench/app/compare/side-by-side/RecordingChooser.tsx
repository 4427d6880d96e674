/** Lets the viewer choose the second recording. It fills pane B until a recording is open there. */
import { useMemo } from "react";
import { useStore } from "zustand";
import type { PaneApp } from "../../store/index.ts";
import { sideBySideText } from "./side-by-side.text.ts";
import { Opening } from "../../files/LoadingBar.tsx";
import { PageProvider, usePage } from "../../ui/page/index.ts";
import { ChoiceButton } from "../../ui/controls/index.ts";
import { LinkQuestion, RecordingPicker } from "../../start/index.ts";
import { PaneError } from "./RecordingPane.tsx";

/** The `onOpened` callback has nothing to do: the pane shows the recording once it is open. */
const ignore = (): void => undefined;

export function RecordingChooser({ pane }: { pane: PaneApp }) {
  const { now } = usePage();
  const { store, actions } = pane;
  const url = useStore(store, (state) => state.urlToConfirm);
  const page = useMemo(() => ({ store, actions, now }), [store, actions, now]);

  return (
    <section className="side-pane side-choose" aria-label={sideBySideText.recording("B")}>
      <PageProvider value={page}>
        {url === undefined ? <Choices pane={pane} /> : <LinkQuestion url={url} />}
      </PageProvider>
      <PaneError pane={pane} />
    </section>
  );
}

function Choices({ pane }: { pane: PaneApp }) {
  const loading = useStore(pane.store, (state) => state.loading);
  if (loading !== undefined) return <Opening loading={loading} />;

  return (
    <>
      <h3 className="side-title">
        <span className="side-letter">B</span> {sideBySideText.choose}
      </h3>
      <div className="choices">
        <RecordingPicker onOpened={ignore} />
        <ChoiceButton
          icon="wave"
          choice={sideBySideText.sample}
          onClick={() => void pane.actions.openSample()}
        />
      </div>
    </>
  );
}
