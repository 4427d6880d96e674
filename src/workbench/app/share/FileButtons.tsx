/**
 * The buttons that save the time range as an image, a video, a replay file or data, and the one
 * that copies the report.
 */
import type { ReactNode } from "react";
import { useStore } from "zustand";
import { duration, since } from "#viewer/core/base/index.ts";
import { filmedTimeRange } from "./film.ts";
import { FILMED_STEP_MS } from "./step-film.ts";
import { videoFormat } from "./video-recorder.ts";
import { useAppStore } from "../ui/page/index.ts";
import { shareText } from "./export.text.ts";
import { type SequenceFormat, sequenceSaver } from "../sequence/index.ts";
import { MenuButton } from "../ui/MenuButton.tsx";
import { ShareIcon } from "./ShareIcon.tsx";
import { type ShareInput, copyReport, saveRecording, saveReport, saveVideo } from "./save-files.ts";
import { type ImageKind, saveImage } from "./save-images.ts";
import type { Jobs } from "./use-job.ts";

const { image, video, replay, data } = shareText;
const IMAGES = [
  { id: "sequencePng", kind: "sequence", format: "png" },
  { id: "sequenceSvg", kind: "sequence", format: "svg" },
  { id: "graphPng", kind: "graph", format: "png" },
  { id: "graphSvg", kind: "graph", format: "svg" },
] as const satisfies readonly { id: string; kind: ImageKind; format: SequenceFormat }[];

interface FileButtonsProps {
  readonly shared: ShareInput;
  /** The same with the title of an image, which may show a later moment than the time range. */
  readonly ofImage: ShareInput;
  readonly jobs: Jobs;
  /** Called just before a video is recorded, for which the page plays the time range. */
  readonly onVideo: () => void;
  readonly onReplay: () => void;
}

export function FileButtons(props: FileButtonsProps) {
  return (
    <div className="share-files">
      <ImageButton {...props} shared={props.ofImage} />
      <VideoButton {...props} />
      <button
        type="button"
        className="share-file"
        aria-disabled={props.jobs.isBusy}
        onClick={props.onReplay}
      >
        <FileText icon="file" {...replay} />
      </button>
      <DataButton {...props} />
      <ReportButton {...props} />
    </div>
  );
}

function ImageButton({ shared, jobs }: FileButtonsProps) {
  const hasSequence = useStore(sequenceSaver, ({ save }) => save !== undefined);
  // Offer the sequence diagram only while the page shows it, and then list it first.
  const images = hasSequence ? IMAGES : IMAGES.filter(({ kind }) => kind === "graph");

  const items = images.map(({ id, kind, format }) => ({
    id,
    label: image[id],
    onChoose: () => jobs.run(() => saveImage(shared, kind, format)),
  }));

  return (
    <MenuButton
      name={`${image.title} ${image.text}`}
      className="share-file"
      isDisabled={jobs.isBusy}
      groups={[{ items }]}
    >
      <FileText icon="image" {...image} />
    </MenuButton>
  );
}

function VideoButton({ shared, jobs, onVideo }: FileButtonsProps) {
  const { from, to } = filmedTimeRange(shared.timeRange);
  const steps = useAppStore(({ slowMotion }) => slowMotion?.replay.steps.length);
  const length = steps === undefined ? since(from, to) : duration(steps * FILMED_STEP_MS);
  const format = videoFormat();
  const texts = { title: video.running, stopLabel: video.stop };

  return (
    <button
      type="button"
      className="share-file"
      disabled={format === undefined}
      aria-disabled={jobs.isBusy}
      onClick={() => {
        if (jobs.isBusy) return;
        onVideo();
        jobs.run((control) => saveVideo(shared, control), texts);
      }}
    >
      <FileText
        icon="video"
        title={video.title}
        text={format ? video.text(format.name, length) : video.unsupported}
      />
    </button>
  );
}

function DataButton({ shared, jobs }: FileButtonsProps) {
  const report = (format: "csv" | "json") => ({
    id: format,
    label: data[format],
    onChoose: () => jobs.run(() => Promise.resolve(saveReport(shared, format))),
  });

  const recording = {
    id: "recording",
    label: data.recording,
    onChoose: () => jobs.run((control) => saveRecording(shared, control), { title: data.running }),
  };

  const items = [report("csv"), report("json"), recording];
  return (
    <MenuButton
      name={`${data.title} ${data.text}`}
      className="share-file"
      isDisabled={jobs.isBusy}
      groups={[{ items }]}
    >
      <FileText icon="table" {...data} />
    </MenuButton>
  );
}

function ReportButton({ shared, jobs }: FileButtonsProps) {
  const { report } = shareText;
  const copy = (): void =>
    jobs.run((control) => copyReport(shared, control), { title: report.running });

  return (
    <button
      type="button"
      className="share-file share-report"
      aria-disabled={jobs.isBusy}
      onClick={copy}
    >
      <FileText
        icon="report"
        title={report.title}
        text={shared.keepsTexts ? report.text : report.withoutLines}
      />
    </button>
  );
}

function FileText(props: {
  icon: Parameters<typeof ShareIcon>[0]["name"];
  title: string;
  text: string;
}): ReactNode {
  return (
    <>
      <ShareIcon name={props.icon} />
      <span>
        <strong>{props.title}</strong> <small>{props.text}</small>
      </span>
    </>
  );
}
