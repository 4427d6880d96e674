import { expect, it } from "vitest";
import { FactRecord } from "../read/records/fact-record.ts";
import { storeLine } from "../read/records/line-record.ts";
import { LogReader, type ReadLogs } from "../read/log-reader.ts";
import { LiveHistory } from "./live-history.ts";

const PEERS = ["10.0.0.1:22081", "10.0.0.2:22081", "10.0.0.3:22081"];

function line(minute: number, text: string): string {
  const time = new Date(Date.UTC(2026, 0, 5, 0, minute)).toISOString();
  return `${time.slice(0, 19).replace("T", " ").replaceAll("-", "/")} [INFO]  ${text}\n`;
}

/** How often facts are looked at for the first election after so many quiet minutes of pfsd. */
function workAfter(minutes: number): number {
  const reader = new LogReader(2026);
  const [ash, birch] = PEERS.map((own, member) => {
    const file = reader.open(`${member}.log`);
    file.add(line(0, `main: Peer address: ${own}`));
    if (member === 0) file.add(line(0, "raft: Started leading for term  1"));
    for (let minute = 1; minute <= minutes; minute += 1) {
      for (const peer of PEERS.filter((each) => each !== own)) {
        file.add(line(minute, `pnetserver: Got Ping from Node:%!(EXTRA globals.Node=${peer})`));
      }
    }
    return file;
  });

  let work = 0;
  const counted = (): ReadLogs => ({
    ...reader.result,
    facts: reader.result.facts.map((logged) => {
      const watched = new Proxy(logged.fact, {
        get: (fact, key): unknown => {
          work += 1;
          return Reflect.get(fact, key);
        },
      });
      return new FactRecord(storeLine(logged, undefined), watched, logged.term);
    }),
  });

  const live = new LiveHistory(() => ({ madeBy: "logs", kind: "Raft logs" }), 40);
  live.update(counted(), 0);
  work = 0;
  ash!.add(line(minutes + 1, "raft: Stopped leading"));
  birch!.add(line(minutes + 1, "raft: Started leading for term  3"));
  live.update(counted(), 0);
  expect(JSON.stringify(live.messages)).toContain('"state":"leader","raft":{"term":3}');

  return work;
}

it(
  "the first new line costs the same, however long the quiet logs before it are",
  { tags: "long" },
  () => {
    expect(workAfter(600)).toBe(workAfter(60));
  },
);
