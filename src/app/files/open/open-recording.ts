/** Opens recordings from a file, a text, a URL, a link that holds one, or the page's sample. */
import { type RecordingHeader, readRecordingLine } from "../../../core/stream/recording/index.ts";
import { readAddress } from "../../browser/index.ts";
import type { OpenedFile, ViewStore } from "../../store/index.ts";
import { parseRecordingUrl } from "./fetch-recording.ts";
import { type RecordingInput, inputFromText, isRecordingText } from "./recording-input.ts";
import { inflateLink } from "./link-encoding.ts";
import { type RecordingPlayerDeps, createRecordingPlayer } from "./player.ts";
import { type FileOpenerDeps, openFiles } from "./open-files.ts";
import { openUrls } from "./open-urls.ts";

/** Starts after the first election, so that new viewers see a cluster at work. */
const SAMPLE = { title: "five nodes, three crashes", start: 7_000 };
const SAMPLE_FILE = "recordings/five-nodes-three-crashes.ndjson";

export interface RecordingOpenerDeps extends RecordingPlayerDeps {
  readonly visit: { readonly approvedUrl: string | undefined };
  readonly fetchSample?: (() => Promise<string>) | undefined;
  showInAddress(url: undefined): void;
  rememberApproved(url: string): void;
}

/** The files that somebody chose, or a text. */
export type OpenedData = string | Blob | readonly OpenedFile[];

/** After a failure the current source stays open, and `View.complaint` says why. */
export interface RecordingOpener {
  /** Of any kind; several belong together. */
  openFile(title: string, data: OpenedData): Promise<void>;
  openSample(): Promise<void>;
  /** Opens the recording in an address of this page: `?recording=` or `#recording=`. */
  openAddress(href: string): Promise<void>;
  openApproved(url: string): Promise<void>;
}

export function createRecordingOpener(deps: RecordingOpenerDeps): RecordingOpener {
  const { view, environment } = deps;
  const complain = (complaint: string): void => view.setState({ complaint });
  const play = createRecordingPlayer(deps);

  /** For recordings that are not named in the page's address. */
  const playFrom = async (title: string, input: RecordingInput, start?: number): Promise<void> => {
    if (await play(title, input, start)) deps.showInAddress(undefined);
  };

  const addressDeps = (): FileOpenerDeps => ({
    view,
    environment,
    play: async (title, input) => void (await play(title, input)),
    isWanted: wantedCheck(view),
  });

  return {
    async openFile(title, opened) {
      const isWanted = wantedCheck(view);
      if (typeof opened === "string" && isRecordingText(opened)) {
        const start = loopStartOf(headerOf(opened));
        return playFrom(title, inputFromText(opened, isWanted), start);
      }
      const files = filesOf(title, opened);
      if (files.length === 0) return;
      await openFiles({ view, environment, play: playFrom, isWanted }, title, files);
    },
    async openSample() {
      const isWanted = wantedCheck(view);
      const text = await (deps.fetchSample ?? fetchSample)();
      await playFrom(SAMPLE.title, inputFromText(text, isWanted), SAMPLE.start);
    },
    async openAddress(href) {
      const { packedRecording, recordings } = readAddress(href);
      const isWanted = wantedCheck(view);
      if (packedRecording !== undefined) {
        const read = await inflateLink(packedRecording);
        if (!isWanted()) return;
        if (!read.ok) return complain(`The recording in the link ${read.error}`);
        const header = headerOf(read.value);
        const title = header.title ?? "a recording in a link";
        await play(title, inputFromText(read.value, isWanted), loopStartOf(header));
        return;
      }
      const parsed = recordings.map((text) => parseRecordingUrl(text, document.baseURI));
      const wrong = parsed.find((url) => !url.ok);
      if (wrong !== undefined) return complain(`The address asks for a recording. ${wrong.error}`);
      const urls = parsed.flatMap((url) => (url.ok ? [url.value] : []));
      if (mayFetchUnasked(urls, deps.visit.approvedUrl)) await openUrls(addressDeps(), urls);
      else view.setState({ urlToConfirm: textOf(urls) });
    },
    openApproved(text) {
      deps.rememberApproved(text);
      return openUrls(
        addressDeps(),
        text.split(" ").map((url) => new URL(url)),
      );
    },
  };
}

/** No address has a space in it. */
function textOf(urls: readonly URL[]): string {
  return urls.map(({ href }) => href).join(" ");
}

function filesOf(title: string, opened: OpenedData): readonly OpenedFile[] {
  if (typeof opened === "string") return [{ name: title, data: new Blob([opened]) }];
  return opened instanceof Blob ? [{ name: title, data: opened }] : opened;
}

/** Returns a check that fails once the viewer has opened something else. */
function wantedCheck(view: ViewStore): () => boolean {
  const name = view.getState().session?.name;
  return () => view.getState().session?.name === name;
}

async function fetchSample(): Promise<string> {
  const answer = await fetch(SAMPLE_FILE);
  if (!answer.ok) throw new Error(`HTTP ${answer.status}`);
  return answer.text();
}

/** Any other server would learn of the request, and may be one in the viewer's own network. */
function mayFetchUnasked(urls: readonly URL[], approved: string | undefined): boolean {
  const { origin } = new URL(document.baseURI);
  return urls.every((url) => url.origin === origin) || textOf(urls) === approved;
}

function headerOf(text: string): RecordingHeader {
  const first = readRecordingLine(text.slice(0, Math.max(0, text.indexOf("\n"))));
  return first?.type === "header" ? first.header : {};
}

function loopStartOf({ loop }: RecordingHeader): number | undefined {
  return loop === true ? 0 : undefined;
}
