/** Writes the logs of an etcd cluster whose members go by one letter each. */
import { LogReader, type LogHistory, historyOf } from "#diagnosis/core/logs/index.ts";

export type StoryLine = readonly [second: number, writer: string, text: string];

const id = (name: string): string => `${name}1`.repeat(8);
const each = (names: string): readonly string[] => names.split("");

export const etcdLines = {
  start: (at: number, names: string): StoryLine[] =>
    each(names).flatMap((name): StoryLine[] => [
      [at, name, "I | etcdmain: etcd Version: 3.3.25"],
      [at, name, `I | etcdserver: name = ${name}`],
      [at, name, `I | raft: ${id(name)} became follower at term 1`],
    ]),
  follow: (at: number, names: string, leader: string, term: number): StoryLine[] =>
    each(names).map((name) => {
      return [
        at,
        name,
        `I | raft: raft.node: ${id(name)} elected leader ${id(leader)} at term ${term}`,
      ];
    }),
  win: (at: number, names: string, leader: string, term: number): StoryLine[] => [
    [at - 0.01, leader, `I | raft: ${id(leader)} became candidate at term ${term}`],
    [at, leader, `I | raft: ${id(leader)} became leader at term ${term}`],
    ...etcdLines.follow(at, names, leader, term),
  ],
  lose: (at: number, name: string, leader: string, term: number): StoryLine[] => [
    [at, name, `I | raft: raft.node: ${id(name)} lost leader ${id(leader)} at term ${term}`],
  ],
  miss: (at: number, names: string, peers: string, error = "i/o timeout"): StoryLine[] =>
    each(names).flatMap((name) =>
      each(peers).map((peer): StoryLine => {
        const dial = `dial tcp 10.0.0.${peer.charCodeAt(0)}:2380: ${error}`;
        return [
          at,
          name,
          `W | rafthttp: health check for peer ${id(peer)} could not connect: ${dial}`,
        ];
      }),
    ),
  say: (at: number, names: string, text = "I | mvcc: store.index: compact 9"): StoryLine[] =>
    each(names).map((name) => [at, name, text]),
};

/** Second 0 is 10:00:00. `writers`: those whose logs are read. */
export function historyOfStory(writers: string, story: readonly StoryLine[][]): LogHistory {
  const reader = new LogReader(2026);
  const lines = story.flat().toSorted(([a], [b]) => a - b);
  for (const name of each(writers)) {
    const file = reader.open(`${name}.log`, true);
    for (const [second, , text] of lines.filter(([, writer]) => writer === name)) {
      const time = new Date(Date.UTC(2026, 2, 9, 10) + 1_000 * second + 250).toISOString();
      file.add(`${time.replace("T", " ").replace("Z", "000")} ${text}\n`);
    }
    file.end();
  }

  return historyOf(reader.result);
}
