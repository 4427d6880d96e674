import { expect, test } from "vitest";
import { decodeRun } from "../simulation/index.ts";
import { TWO_LEADERS_AT_ONCE } from "./elections.ts";
import { Judge } from "./judge.ts";
import { LOST_ON_A_MAJORITY } from "./paper-figures.ts";

function judged(text: string, exercise = TWO_LEADERS_AT_ONCE) {
  const run = decodeRun(text);
  if (!run.ok) throw new Error(run.error);
  return new Judge(exercise).follow(run.value);
}

const START =
  "!2,('pace':('tick':10000,'heartbeat':1000000,'election':3000000,'latency':200000,'jitter" +
  "':200000,'diskLatency':20000),'seed':3,'names':!'S1','S2','S3','S4','S5'*),!!10000,'time" +
  "-out-now',1*,";

test.each([
  "'compact',2",
  "'add-learner'",
  "'loss',10",
  "'pre-vote',true",
  "'autopilot',true*,!0,'autopilot',false",
])("a solution of version 2 stays done with %s, which its page offered", (action) => {
  expect(judged(`${START}!1820000,${action}*,!0,'isolate',1**,30000000e`)?.type).toBe("done");
});

test.each([
  ["'autopilot',true", "Autopilot"],
  ["'transfer-leadership',3", "transferring leadership"],
  ["'duplication',100", "duplicating messages"],
])("a run of version 2 does not count with %s", (action, name) => {
  expect(judged(`${START}!1820000,${action}**,900000000e`)).toEqual({
    type: "refused",
    reason: `This exercise does not allow ${name}.`,
  });
});

test("a leader and four learners are no majority", () => {
  const run =
    "!2,('pace':('tick':10000,'heartbeat':2000000,'election':60000000,'latency':700000,'jitte" +
    "r':600000,'diskLatency':100000),'seed':4,'names':!'S1','S2','S3','S4','S5'*,'entriesPerM" +
    "essage':1,'clients':('count':0,'pause':120000000,'timeout':300000000,'attempts':10,'keys" +
    "':3,'reads':400)),!!10000,'time-out-now',3*,!3650000,'time-out-now',1*,!2120000,'partiti" +
    "on',!!1,2*,!3,4,5***,!1160000,'crash',1*,!0,'time-out-now',5*,!2250000,'isolate',5*,!100" +
    "000,'crash',5*,!0,'heal'*,!3000000,'restart',1*,!0,'restart',5*,!1000000,'time-out-now'," +
    "5*,!20000000,'add-learner'*,!15000000,'add-learner'*,!15000000,'add-learner'*,!15000000," +
    "'add-learner'*,!50000000,'partition',!!5,6,7,8,9*,!1,2,3,4***,!1000000,'write',5,'x','A'" +
    "*,!8000000,'time-out-now',2**,170000000e";

  expect(judged(run, LOST_ON_A_MAJORITY)?.type).toBe("open");
});
