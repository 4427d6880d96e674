/** Texts about the connection: how it is, and what to do. */
import { type Duration, duration } from "../../core/base/index.ts";
import { formatDuration } from "../../core/stream/analysis/index.ts";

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
  nothingCame: (age: Duration) => `Nothing came for ${inSeconds(age)}`,
  exporterSilent: (host: string, age: Duration) =>
    `The relay at ${host} answers, but its exporter has sent nothing for ${inSeconds(age)}.`,
  /** Behind a relay, which connects to its exporter again by itself. */
  checkExporter:
    "The exporter may have nothing to say or be dead: check its process and its host. The page " +
    "goes on by itself once it sends again.",
};

/** In whole seconds, so that the sentence changes seldom. */
function inSeconds(age: Duration): string {
  const seconds = Math.floor(age / 1_000);
  return seconds < 60 ? `${seconds} s` : formatDuration(duration(seconds * 1_000));
}
