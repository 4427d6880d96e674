/** The texts that say what happened to the connection, and what to do. */
import { type Duration, displayText } from "../../../core/base/index.ts";
import type { BlockedReason, OfflineReason, SourceStatus } from "../../sources/index.ts";
import { inSeconds } from "../../store/silence.text.ts";
import type { Connection } from "../../store/index.ts";

const STREAM_TAKEN =
  "The exporter may have nothing to say or be dead. If it serves only one viewer, " +
  "perhaps another viewer took the stream.";

export const connectionText = {
  nothingOpen: "Nothing is open.",
  openSomething: "Connect to an exporter, or open a recording.",
  simulation: "This is a simulation.",
  recordingPlays: "A recording is playing.",
  recordingOver: "The recording is over.",
  showsEnd: "The picture shows how it ended.",
  playAgain: "Play again",
  reconnect: "Reconnect",
  connecting: (host: string) => `Connecting to ${host}.`,
  noAnswer:
    "No answer yet: the exporter may hang. If the browser asks whether this page may reach " +
    "your network, allow it.",
  connected: (host: string) => `Connected to ${host}.`,
  neverUnderstood: (host: string) =>
    `Connected to ${host}, but nothing that it sends can be understood.`,
  checkPort: "Check the port. The Protocol panel shows what came, and why it was refused.",
  notUnderstood: (host: string, age: Duration) =>
    `${host} still sends, but for ${inSeconds(age)} nothing could be understood.`,
  seeProtocol: "The Protocol panel shows what came, and why it was refused.",
  quiet: (age: Duration) => `Nothing for ${inSeconds(age)}, longer than usual.`,
  behind: (age: Duration) => `This page is ${inSeconds(age)} behind.`,
  notKeepingUp: "The browser or its network is not keeping up.",
  noChange: (age: string) => `no change for ${age}`,
  mayElect: "Still connected. A cluster that is electing a leader may send nothing.",
  quietLogs: "No new lines. That is normal for a healthy cluster, and for one that is all down.",
  stopped: (host: string) => `${host} has stopped sending.`,
  takeBack: `${STREAM_TAKEN} Reconnecting takes it back.`,
  waiting: (host: string) => `Connected to ${host}; waiting for the first message.`,
  nothingYet: (host: string, age: Duration) =>
    `Connected to ${host}, but nothing has come for ${inSeconds(age)}.`,
  wrongPort: `${STREAM_TAKEN} Is this the port of its exporter?`,
  maySayNothing: "Some exporters say nothing until something changes in the cluster.",
  exporterSilent: (host: string, age: Duration) =>
    `The relay at ${host} answers, but its exporter has sent nothing for ${inSeconds(age)}.`,
  /** The advice for a silent exporter behind a relay. The relay reconnects to it by itself. */
  checkExporter:
    "The exporter may have nothing to say or be dead: check its process and its host. The page " +
    "goes on by itself once it sends again.",
};

type ConnectionText = Pick<Connection, "sentence" | "advice">;
type OfflineText = ConnectionText & Pick<Connection, "state" | "badge">;
type OfflineStatus = Extract<SourceStatus, { type: "offline" }>;

const CLOSE_TEXT_LENGTH = 120;
const OFFLINE = { state: "offline", badge: "offline" } as const;
const UNREACHABLE = { state: "unreachable", badge: "unreachable" } as const;
const ENABLE_EXPORT = "is pfsd running with -enable-export?";

/**
 * Says why there is no connection. `hasAnswered`: the exporter answered earlier in this session.
 */
export function offlineText(
  status: OfflineStatus,
  host: string,
  url: string,
  hasAnswered: boolean,
): OfflineText {
  return OFFLINE_TEXTS[status.reason](host, status, url, hasAnswered);
}

type OfflineTextOf = (
  host: string,
  status: OfflineStatus,
  url: string,
  hasAnswered: boolean,
) => OfflineText;

const OFFLINE_TEXTS: Record<OfflineReason, OfflineTextOf> = {
  refused: (host, _, url, hasAnswered) => ({
    ...UNREACHABLE,
    sentence: hasAnswered
      ? `${host} no longer answers.`
      : `No connection to ${host}: ${ENABLE_EXPORT}`,
    advice: hasAnswered
      ? "Was it stopped? Check its process, its host and the network."
      : `Check host, port and firewall.${certificate(url)}`,
  }),
  "no-websocket": (host, _, __, hasAnswered) => ({
    state: "not-an-exporter",
    badge: "not an exporter",
    sentence: `Something answers at ${host}, but opens no WebSocket for this page.`,
    advice: hasAnswered
      ? "A proxy may answer for an exporter that was stopped."
      : "Is this the port that pfsd exports on? If so, a proxy may answer for an exporter that " +
        "is down, or the exporter refuses pages of this site: raftglass admits others with " +
        "--allow-origin.",
  }),
  "file-page": (host) => ({
    state: "refused",
    badge: "refused",
    sentence: `${host} answers, but it refused this page.`,
    advice:
      "The page was opened from a file, and pfsd refuses those with 403: open it from a web " +
      "server.",
  }),
  "http-page": (host) => ({
    ...UNREACHABLE,
    sentence: `No connection to ${host}: ${ENABLE_EXPORT}`,
    advice:
      "If it is, the browser may keep this page from it, because the page came over http://. " +
      "Then open the page over https://, or run raftglass on your own machine.",
  }),
  timeout: (host) => ({
    ...OFFLINE,
    sentence: `${host} did not answer in time.`,
    advice: "The exporter may hang, its host may be down, or a firewall may be in between.",
  }),
  "exporter-lost": (host) => ({
    ...OFFLINE,
    sentence: `The relay at ${host} is not connected to its exporter.`,
    advice: "It keeps trying. The exporter or the network may have failed.",
  }),
  lost: (host) => ({
    ...OFFLINE,
    sentence: `The connection to ${host} broke.`,
    advice: "The exporter or the network may have failed.",
  }),
  closed: (host, status) => ({
    ...OFFLINE,
    sentence: `${host} closed the connection${closing(status)}.`,
    advice: "The exporter may be restarting.",
  }),
  "no-network": () => ({
    ...OFFLINE,
    sentence: "This device has no network.",
    advice: "It connects once there is one.",
  }),
  hidden: () => ({
    ...OFFLINE,
    sentence: "The page is hidden, so it does not connect.",
    advice: "It connects when you look at it.",
  }),
};

/** Advice to check the certificate of a wss:// address. Browsers hide such errors from pages. */
function certificate(url: string): string {
  if (!url.startsWith("wss:")) return "";
  return " The browser must trust its certificate, too: open the address with https:// in a tab.";
}

function closing({ code, closeText }: OfflineStatus): string {
  return `${code === undefined ? "" : ` with code ${code}`}${quoted(closeText)}`;
}

/** Quotes the exporter's reason for closing, in a form that is safe to display. */
function quoted(closeText: string | undefined): string {
  return closeText === undefined || closeText === ""
    ? ""
    : `: “${displayText(closeText, CLOSE_TEXT_LENGTH)}”`;
}

export function blockedText(reason: BlockedReason, host: string): ConnectionText {
  return BLOCKED_TEXTS[reason](host);
}

const BLOCKED_TEXTS: Record<BlockedReason, (host: string) => ConnectionText> = {
  "mixed-content": (host) => ({
    sentence: `The browser blocked ${host}: a page from https:// may not open ws://.`,
    advice: "Open this page from http://, or run raftglass on your own machine, or use wss://.",
  }),
  "local-network": (host) => ({
    sentence: `The browser keeps this page from your local network, and so from ${host}.`,
    advice:
      "Allow local network access for this site in the browser's settings, then connect again.",
  }),
  policy: (host) => ({
    sentence: `The browser refused to connect to ${host}.`,
    advice: "A security policy may forbid it: try this page in another place.",
  }),
};

export function endedText(closeText: string | undefined, host: string): ConnectionText {
  return {
    sentence: `${host} ended the stream${quoted(closeText)}.`,
    advice: "Nothing more will come, so the page does not connect again by itself.",
  };
}
