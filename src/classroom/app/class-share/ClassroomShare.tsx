/** Shares a lesson's step, a lecture or a run: as a link, a frame, one HTML file or a recording. */
import { type ReactNode, useState } from "react";
import { runTextForStudents } from "#classroom/core/simulation/index.ts";
import { withEachRun, withRun } from "#workbench/app/browser/run-links.ts";
import {
  addressOfFrame,
  localPrefixOf,
  placeInLink,
} from "#workbench/app/browser/shared-address.ts";
import { Dialog } from "#workbench/app/ui/Dialog.tsx";
import { Button, Icon } from "#workbench/app/ui/controls/index.ts";
import { CopyButton } from "#workbench/app/ui/CopyButton.tsx";
import { usePage, useAppStore } from "#workbench/app/ui/page/index.ts";
import type { PlaybackControls, AppState } from "#workbench/app/store/index.ts";
import { classroomShareText as text, shareText } from "#workbench/app/share/export.text.ts";
import { CLASSROOM_FILE, createClassroomPage, escapeHtml } from "#workbench/app/share/page-file.ts";
import { Progress } from "#workbench/app/share/Progress.tsx";
import { type JobControl, useJobs } from "#workbench/app/share/use-job.ts";
import { mayHoldBackFiles } from "#workbench/app/capture/file-output.ts";
import { pageFileLoader, recordedRun, saveFile } from "#workbench/app/share/saving.ts";
import { captionText } from "../captions.text.ts";
import { simulationOf } from "../simulation-view.ts";
import { useFirstUnfinished } from "./unfinished-questions.ts";
import "#workbench/app/share/share.css";
import "./classroom-share.css";

/** Returns the current link. It is a function because the link of a playing run keeps changing. */
type GetLink = () => string | undefined;

/** Rewrites a link so that each run with captions in it opens in the student's view. */
export function studentsLink(link: string): string {
  return withEachRun(link, runTextForStudents);
}

function useStudentsLink(given?: GetLink): GetLink {
  const { store } = usePage();
  return () => {
    const link = given === undefined ? classroomLink(store.getState()) : given();
    return link && studentsLink(link);
  };
}

/**
 * A button that copies an `<iframe>` for `link`, or by default for what is in view. It warns if the
 * frame won't work for other people.
 */
export function EmbedButton(props: { link?: GetLink; offersFile?: boolean }) {
  const { offersFile = true } = props;
  const link = useStudentsLink(props.link);
  const [warning, setWarning] = useState<string | undefined>(undefined);

  const frame = (): string => {
    const now = link();
    setWarning(now === undefined ? text.link.tooLong : frameWarning(now));
    return now === undefined ? "" : frameOf(now);
  };

  return (
    <>
      <CopyButton label={text.embed.button} text={frame} />
      {warning !== undefined && <Warning text={warning} role="alert" />}
      {warning !== undefined && offersFile && <SaveClassroom link={link} />}
    </>
  );
}

function frameWarning(link: string): string | undefined {
  const beginning = localPrefixOf(link);
  if (beginning !== undefined) return text.embed.isLocal(beginning);
  // The first meta tag shows that Raftglass's own server sent this page. That server forbids
  // embedding unless it also sent the second tag.
  const has = (name: string): boolean => document.querySelector(`meta[name=${name}]`) !== null;
  const isForbidden = has("raftglass-server") && !has("raftglass-embed-from");
  return isForbidden ? text.embed.isForbidden : undefined;
}

/** Warns if the page's links work only on this computer. Otherwise it renders nothing. */
export function LocalLinkWarning() {
  const beginning = localPrefixOf(window.location.href);
  return beginning === undefined ? null : <Warning text={text.link.isLocal(beginning)} />;
}

/** Warns if the open run has a question that its link lacks. Otherwise it renders nothing. */
export function UnfinishedWarning() {
  const at = useFirstUnfinished();
  const hasEarlier = useAppStore((state) =>
    simulationOf(state)?.script.captions.some((each) => each.at === at && each.question),
  );
  if (at === undefined) return null;
  return <Warning text={captionText.notShared(at, hasEarlier)} role="alert" />;
}

function Warning(props: { text: string; role?: "alert" }) {
  return (
    <p className="share-warning" role={props.role}>
      <Icon name="warning" />
      {props.text}
    </p>
  );
}

/** Saves the whole classroom as one file that opens at `link`, or at what is in view. */
export function SaveClassroom(props: { link?: GetLink; isPrimary?: boolean }) {
  const link = useStudentsLink(props.link);
  const save = async ({ signal }: JobControl): Promise<string | undefined> => {
    const now = link();
    if (now === undefined) throw new Error(text.link.tooLong);
    const page = await createClassroomPage(placeInLink(now), pageFileLoader(signal));
    return signal.aborted ? undefined : saveFile(CLASSROOM_FILE, page, "text/html");
  };
  return <SaveButton {...text.file} isPrimary={props.isPrimary === true} save={save} />;
}

function SaveRecording({ controls }: { controls: PlaybackControls }) {
  const save = async (control: JobControl): Promise<string | undefined> => {
    const run = await recordedRun(controls, control);
    if (run === undefined) return undefined;
    const saved = saveFile("raftglass-run.ndjson", run.file, run.file.type);
    return run.from > 0 ? `${saved}. ${text.recording.beginsLater(run)}` : saved;
  };
  const { button } = text.recording;
  return <SaveButton button={button} running={shareText.data.running} save={save} />;
}

function SaveButton(props: {
  button: string;
  running: string;
  isPrimary?: boolean;
  save: (control: JobControl) => Promise<string | undefined>;
}) {
  const [outcome, setOutcome] = useState("");
  const jobs = useJobs(setOutcome);

  return (
    <>
      <Button
        className={props.isPrimary === true ? "button primary" : "button"}
        onClick={() => {
          setOutcome("");
          jobs.run(props.save, { title: props.running });
        }}
      >
        <Icon name="drop" />
        {props.button}
      </Button>
      <Progress jobs={jobs} />
      <p className="share-outcome" role="status">
        {outcome}
      </p>
    </>
  );
}

export function ClassroomShare() {
  const { store, actions } = usePage();
  const controls = useAppStore(({ session }) => session?.controls);
  const hasLink = useAppStore((state) => classroomLink(state) !== undefined);
  const link = useStudentsLink();
  const ownLink = (): string => classroomLink(store.getState()) ?? "";
  const isAuthor = link() !== ownLink();
  const isLocal = localPrefixOf(window.location.href) !== undefined;

  return (
    <Dialog
      title={shareText.title}
      className="classroom-share"
      onClose={() => actions.setSharing(false)}
    >
      <UnfinishedWarning />
      {hasLink ? (
        <>
          <ShareOption hint={isAuthor ? text.link.forStudents : text.link.text}>
            <CopyButton label={shareText.link.copy} text={() => link() ?? ""} />
            <LocalLinkWarning />
          </ShareOption>
          {isAuthor && (
            <ShareOption hint={text.edit.text}>
              <CopyButton label={text.edit.button} text={ownLink} />
            </ShareOption>
          )}
          <ShareOption hint={text.file.text}>
            <SaveClassroom isPrimary={isLocal} />
          </ShareOption>
          <ShareOption hint={text.embed.text}>
            <EmbedButton offersFile={false} />
          </ShareOption>
        </>
      ) : (
        <Warning text={text.link.tooLong} />
      )}
      {controls !== undefined && (
        <ShareOption hint={text.recording.text}>
          <SaveRecording controls={controls} />
        </ShareOption>
      )}
      {mayHoldBackFiles() && <p className="share-hint muted">{shareText.mayAsk}</p>}
    </Dialog>
  );
}

/** One row of the dialog: a button with a hint beside it, and its warning or result below. */
function ShareOption({ hint, children }: { hint: string; children: ReactNode }) {
  return (
    <div className="share-way">
      {children}
      <p className="share-hint muted">{hint}</p>
    </div>
  );
}

/** The link to the lesson or run in view. Undefined if the run is too long for a link. */
function classroomLink({ lesson, simulation, exercise }: AppState): string | undefined {
  const { href } = window.location;
  if (lesson !== undefined) return href;
  // Take the run from the store. The one in the address bar is updated with a delay, and doesn't
  // follow the playhead into the past.
  const run = simulation?.runText;
  return run === undefined ? undefined : withRun(href, run, exercise);
}

function frameOf(link: string): string {
  const source = escapeHtml(addressOfFrame(link));
  const { title } = text.embed;
  return `<iframe src="${source}" title="${title}" width="640" height="360"></iframe>`;
}
