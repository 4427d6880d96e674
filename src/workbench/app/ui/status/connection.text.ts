/** The texts that say what happened to the connection, and what to do. */
import { type Duration, displayText, maskSecrets } from "#viewer/core/base/index.ts";
import { closeAdvice, shellAddress } from "#viewer/core/relay/index.ts";
import type { BlockedReason, OfflineReason, SourceStatus } from "#viewer/app/socket/index.ts";
import { inSeconds, silenceText } from "../../store/silence.text.ts";
import type { Connection } from "../../store/index.ts";

const STREAM_TAKEN =
  "The exporter may have nothing to say or be dead. If it serves only one viewer, " +
  "perhaps another viewer took the stream.";

export const connectionText = {
  noCluster: "Nothing to show yet.",
  nothingOpen: "Nothing is open.",
  openSomething: "Connect to an exporter, or open a recording.",
  simulation: "This is a simulation.",
  recordingPlays: "A recording is playing.",
  recordingOver: "The recording is over.",
  showsEnd: "The picture shows how it ended.",
  playAgain: "Play again",
  reconnect: "Reconnect",
  connecting: (host: string) => `Connecting to ${host}.`,
  restoring: "Restoring what this tab saw before the reload.",
  connectsNext: "Then the page connects again.",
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
  behind: "This page is behind.",
  overloaded: (span: Duration) => `${silenceText.isBehind(span)}.`,
  notKeepingUp: "The browser or its network is not keeping up.",
  noChange: (age: string) => `no change for ${age}`,
  mayElect: "Still connected. A cluster that is electing a leader may send nothing.",
  noLeaderReported: (age: Duration) => `No leader has been reported for ${inSeconds(age)}.`,
  timeoutsRun: "Timeouts may still be running.",
  noHeartbeat: (leader: string, age: Duration) =>
    `No heartbeat from ${leader} has been reported for ${inSeconds(age)}.`,
  mayBeDown: "It may be down or frozen.",
  nothingMore: (age: Duration) => `Nothing more has been reported for ${inSeconds(age)}.`,
  mayHangToo: "The exporter has sent nothing since. It may hang, or serve another viewer.",
  // A page can't tell a sleep from a long stall, or from a clock that was set forward.
  nothingSinceSleep: "This device or tab seems to have slept, and nothing has arrived since.",
  mayBeDead: "The connection may be dead.",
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

/** For a page that was loaded while the command that serves it didn't answer. */
export const commandText = {
  sentence: "The raftglass command isn't running, or can't be reached.",
  advice: "This page goes on once it is back.",
};

type ConnectionText = Pick<Connection, "sentence" | "advice">;
type OfflineText = ConnectionText & Pick<Connection, "state" | "badge">;
type OfflineStatus = Extract<SourceStatus, { type: "offline" }>;

const CLOSE_TEXT_LENGTH = 120;
const OFFLINE = { state: "offline", badge: "offline" } as const;
const UNREACHABLE = { state: "unreachable", badge: "unreachable" } as const;
/** These suspect the browser, which is ruled out once it has let this tab reach the exporter. */
const BROWSER_REASONS: ReadonlySet<OfflineReason> = new Set([
  "http-page",
  "https-page",
  "no-permission",
]);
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
  const reason = hasAnswered && BROWSER_REASONS.has(status.reason) ? "refused" : status.reason;
  return OFFLINE_TEXTS[reason](host, status, url, hasAnswered);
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
  "no-websocket": (host, _, url, hasAnswered) => ({
    state: "not-an-exporter",
    badge: "not an exporter",
    sentence: `Something answers at ${host}, but opens no WebSocket for this page.`,
    advice: hasAnswered
      ? "A proxy may answer for an exporter that was stopped. Or its token may have changed, as a relay's does at each start: enter its new address."
      : "The address may lack a token or have the wrong port or path. The exporter may be down behind a proxy, or refuse " +
        `this page's Origin. “raftglass doctor ${shellAddress(url)}” tells which; for a hosted page, add its --origin.`,
  }),
  "file-page": (host) => ({
    state: "refused",
    badge: "refused",
    sentence: `${host} answers, but it refused this page.`,
    advice:
      "The page was opened from a file, and pfsd refuses those with 403: open it from a web " +
      "server.",
  }),
  "new-token": () => ({
    state: "refused",
    badge: "refused",
    sentence: "The server has restarted with another token.",
    advice: "Enter the new link to go on with this session.",
  }),
  "http-page": (host, _, url) => ({
    ...mayBeBlocked(host),
    advice: `Chrome keeps public http:// pages from the local network. ${runLocally(url)}, or open this page over https://, enter the exporter's IP address, and allow local network access.`,
  }),
  "https-page": (host, _, url) => ({
    ...mayBeBlocked(host),
    advice: `Safari lets no page from https:// open ws://. ${runLocally(url)}, or use wss://.`,
  }),
  "no-permission": (host, _, url) => ({
    ...mayBeBlocked(host),
    advice: `If it runs on your own network, allow local network access for this site in the browser's settings.${certificate(url)}`,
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
    advice: closeAdvice(status.code) ?? "The exporter may be restarting.",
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

function mayBeBlocked(host: string): Omit<OfflineText, "advice"> {
  const sentence = `No connection to ${host}: the browser blocks it, or no exporter runs there.`;
  return { ...UNREACHABLE, sentence };
}

function runLocally(url: string): string {
  return `Run “raftglass ${shellAddress(url)}” on your own machine`;
}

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
    : `: “${displayText(maskSecrets(closeText), CLOSE_TEXT_LENGTH)}”`;
}

export function blockedText(reason: BlockedReason, host: string, url: string): ConnectionText {
  return BLOCKED_TEXTS[reason](host, url);
}

const BLOCKED_TEXTS: Record<BlockedReason, (host: string, url: string) => ConnectionText> = {
  "mixed-content": (host, url) => ({
    sentence: `The browser blocked ${host}: a page from https:// may not open ws://.`,
    advice: `${runLocally(url)}, or use wss://. In Chrome, a local IP address works too, if you allow local network access.`,
  }),
  port: (host, url) => ({
    sentence: `Browsers block the port of ${host}.`,
    advice: `${runLocally(url)}, which relays the stream, or move the exporter to another port.`,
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
    advice: "The page connects again when it sees the exporter stop and come back.",
  };
}
