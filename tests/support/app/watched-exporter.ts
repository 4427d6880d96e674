/** For tests: the whole app watches an exporter without extensions, in virtual time. */
import { incidentCards } from "#workbench/app/incidents/cards/incident-cards.ts";
import { lineWithCause } from "#workbench/app/incidents/alarms/use-explained-line.ts";
import { SentenceTeller } from "#workbench/app/summary/sentence-teller.ts";
import { wordsOf } from "#workbench/app/summary/wordings.ts";
import { connectionOf } from "#workbench/app/ui/status/index.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { startApp } from "./app-fixture.ts";

export interface ExporterHabits {
  /** The first state of each node. They are named a, b, c and so on. */
  readonly states?: readonly string[];
  readonly reportsReplies?: boolean;
  readonly hasTimestamps?: boolean;
}

const THREE = ["leader", "follower", "follower"];

export function watchExporter(habits: ExporterHabits = {}) {
  const { states = THREE, reportsReplies = false, hasTimestamps = false } = habits;
  const { app, environment, state } = startApp();
  const teller = new SentenceTeller();
  const stateOf = new Map(states.map((words, index) => ["abcdefg".charAt(index), words]));

  const nodeOf = (name: string) => ({
    uuid: `id-${name}`,
    commonName: name,
    addr: `${name}:7000`,
    state: stateOf.get(name),
  });

  const send = (type: string, data: object): void => {
    const stamp = hasTimestamps && { ts: environment.unixTime() };
    environment.socket.send(JSON.stringify({ type, data, ...stamp }));
  };

  const event = (source: string, target: string, details: string): void =>
    send("event", { source: `id-${source}`, target: `id-${target}`, details });

  const change = (name: string, words: string): void => {
    stateOf.set(name, words);
    send("nodechange", { action: "update", node: nodeOf(name) });
  };

  /** Accepts the page's connection, and lists the nodes. */
  const greet = (): void => {
    environment.socket.accept();
    send("state", { nodes: [...stateOf.keys()].map(nodeOf) });
  };

  /** Sends a message from `caller` to each follower. */
  const callFollowers = (caller: string, details: string): void => {
    for (const [name, words] of stateOf) {
      if (!words.includes("follower")) continue;
      event(caller, name, details);
      if (reportsReplies) event(name, caller, `${details}-reply`);
    }
  };

  /** Has a send a heartbeat every second. */
  const beat = (seconds: number): void => {
    for (let second = 0; second < seconds; second += 1) {
      environment.pass(1_000);
      callFollowers("a", "heartbeat");
    }
  };

  const session = () => requireValue(state().session, "a session");
  const cards = () => incidentCards(session(), (uuid) => uuid.replace("id-", ""));

  /** What the header and the summary show now. */
  const seen = () => {
    const now = session().playheadTime();
    const connection = connectionOf(state(), now);
    const line = lineWithCause(state(), now, connection);
    const sentence = wordsOf(teller.tell(state(), now, line, connection));
    const { pill, headline } = line;
    return { pill, headline, sentence, offersReconnect: connection.canRetry, line };
  };

  environment.measuresDelay = true;
  app.actions.connect("raft.example");
  environment.pass(0);
  greet();

  return {
    app,
    environment,
    state,
    session,
    send,
    change,
    greet,
    callFollowers,
    beat,
    cards,
    seen,
  };
}
