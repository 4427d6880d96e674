/** Describes alarms in the header's words: what is wrong, what it means, and what to check. */
import { formatWholeSeconds, leadersText } from "../../stream/analysis/index.ts";
import type { Instant } from "../../base/index.ts";
import type { NameOfUuid } from "../incidents/index.ts";
import type { Alarm } from "./alarm.ts";
import { alarmDuration } from "./alarm-fold.ts";

export interface AlarmText {
  /** “No leader for 12 s”. */
  readonly title: string;
  /** What it means, and what to check first. */
  readonly advice: string;
}

/** `now`: the newest instant; for an unconfirmed alarm, the last message's. */
export function alarmText(alarm: Alarm, now: Instant, nameOf: NameOfUuid): AlarmText {
  const lasted = formatWholeSeconds(alarmDuration(alarm, now));
  const span = lasted === "" ? "" : ` for ${lasted}`;
  const { uuids, exporter, spare } = alarm;
  const up = activeText(alarm);
  const view = exporter === undefined ? "" : `, as ${nameOf(exporter)} sees it`;
  switch (alarm.type) {
    case "no-leader":
      return {
        title: `No leader${span}${view}`,
        advice:
          "Longer than elections usually take here. Nothing can be committed until there is a " +
          "leader. Check whether a majority of the nodes is up and can reach each other. If " +
          "elections keep failing, the election timeouts may be too short.",
      };
    case "two-leaders":
      return {
        title: leadersText(uuids.map(nameOf)),
        advice:
          "A leader of an older term can't commit, and may return stale data. Check the network " +
          "between them. If they lead the same term, their program breaks a rule of Raft.",
      };
    case "churn":
      return churnText(alarm, lasted, nameOf);
    case "quorum-at-risk":
      return {
        title: `Tolerates ${spare === 0 ? "no more failures" : "1 more failure"}`,
        advice:
          (spare === 0
            ? `Only ${up}. If another one fails, nothing can be committed.`
            : `${up}. The cluster survives one more failure, not two.`) +
          ` Check the ${alarm.activeAs === undefined ? "nodes that are down" : "other nodes"}: ` +
          "their processes, their hosts, the network to them.",
      };
    case "quorum-lost":
      return quorumLostText(alarm, span, nameOf);
    case "connection-lost":
      break;
  }
  return {
    title: `No data${span}`,
    advice:
      "Nobody sees what happens in the cluster. Check the exporter's process, its host, and the " +
      "network from here to it.",
  };
}

function activeText({ active = 0, voters = 0, activeAs = "up" }: Alarm): string {
  return `${active} of ${voters} voters are ${activeAs}`;
}

function quorumLostText(alarm: Alarm, span: string, nameOf: NameOfUuid): AlarmText {
  const { exporter, active = 0, voters = 0 } = alarm;
  const check = "Bring nodes back until a majority is up. Check hosts and network between them.";
  if (exporter === undefined) {
    return {
      title: `No majority${span}`,
      advice:
        `${active === 0 ? "" : "Only "}${activeText(alarm)}: ` +
        `nothing can be committed. ${check}`,
    };
  }
  const name = nameOf(exporter);
  return {
    title: `${name} reaches no majority`,
    advice:
      `With itself, ${name} reaches ${active} of ${voters} voters: the others are down, or it is ` +
      `cut off. ${check}`,
  };
}

function churnText({ uuids, times = 0 }: Alarm, lasted: string, nameOf: NameOfUuid): AlarmText {
  const [node] = uuids;
  return node === undefined
    ? {
        title: `${times} elections within ${lasted}`,
        advice:
          "Leaders keep changing, so writes stall. Check whether the leaders' hosts or disks are " +
          "slow, and whether the election timeout is short for this network.",
      }
    : {
        title: `${nameOf(node)} keeps going down`,
        advice:
          `It went down ${times} times, and each return may cost an election. Check whether its ` +
          "process is restarted again and again, and the network to it.",
      };
}
