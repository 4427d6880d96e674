/** Which changes of leader are churn, and when churn is over. */
import { describe, expect, it } from "vitest";
import { RecordingHistory, answerOf, reportOfRecording } from "#diagnosis/core/answer/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { type Message, type Reach, encode } from "#viewer/core/protocol/index.ts";

/** Three members, of which the first leads. The first two take turns, and the third looks on. */
function watch() {
  const recording = new RecordingHistory();
  const states = new Map<string, { state: string; term: number; index: number }>();
  let ts = 0;
  let term = 1;
  let names: readonly string[] = [];
  const send = (message: Message) =>
    recording.add({ type: "frame", at: instant(ts), text: encode({ ...message, ts }) });

  const nodes = () =>
    [...states].map(([uuid, { state, term: own, index }]) => ({
      uuid,
      state,
      raft: { term: own, lastLogIndex: index, lastLogTerm: index, commitIndex: index },
    }));

  const list = (reach?: readonly Reach[]) =>
    send({ type: "state", nodes: nodes(), origin: { kind: "pfsd", ...(reach && { reach }) } });

  const report = (uuid: string, state: string, own = term, index = Math.min(own, term)) => {
    states.set(uuid, { state, term: own, index });
    for (const node of nodes()) {
      if (node.uuid === uuid) send({ type: "nodechange", action: "update", node });
    }
  };

  const wait = (seconds: number) => {
    for (let second = 0; second < seconds; second++) {
      ts += 1_000;
      for (const node of nodes()) send({ type: "nodechange", action: "update", node });
    }
  };

  const create = (...members: string[]) => {
    names = members;
    term = 1;
    states.clear();
    for (const uuid of names) {
      states.set(uuid, { state: uuid === names[0] ? "leader" : "follower", term, index: 1 });
    }
    list();
  };

  /** `around` tells what happens before and after the win. All is well again afterwards. */
  const change = (around: Story = plain, holdSeconds = 20) => {
    const [first = "", second = "", third = ""] = names;
    const [old, next] = states.get(first)?.state === "leader" ? [first, second] : [second, first];

    const win = () => {
      term += 2;
      report(next, "leader");
      if (states.get(third)?.state !== "inactive") report(third, "follower");
    };

    around({ old, next, third, term, win, report, wait, list, send });
    report(old, "follower");
    wait(holdSeconds);
  };

  const answer = () => {
    const report = reportOfRecording(recording);
    const { problems } = answerOf(report);
    return {
      state: report.situation.state,
      churn: problems.filter(({ kind }) => kind === "churn"),
    };
  };

  create("a", "b", "c");
  return { change, wait, create, report, answer };
}

interface Scene {
  readonly old: string;
  readonly next: string;
  readonly third: string;
  /** The old leader's. */
  readonly term: number;
  readonly win: () => void;
  readonly report: (uuid: string, state: string, term?: number, index?: number) => void;
  readonly wait: (seconds: number) => void;
  readonly list: (reach?: readonly Reach[]) => void;
  readonly send: (message: Message) => void;
}
type Story = (scene: Scene) => void;

const plain: Story = ({ old, report, wait, win }) => {
  report(old, "follower");
  wait(2);
  win();
};

const away =
  (state: string, secondsAfter: number): Story =>
  ({ old, report, wait, win }) => {
    report(old, state);
    wait(2);
    win();
    wait(secondsAfter);
  };

const noticedAfter =
  (seconds: number): Story =>
  ({ old, term, report, wait, win }) => {
    win();
    wait(seconds);
    report(old, "unreachable", term);
    wait(2);
  };

const CHURN: Record<string, Story> = {
  "a leader steps down": plain,
  "a leader stalls, and is back at once": away("silent", 1),
  "another member is down all the time": (scene) => {
    scene.report(scene.third, "inactive");
    scene.wait(11);
    plain(scene);
  },
  "a follower times out, and wins": (scene) => {
    scene.report(scene.next, "candidate", scene.term + 1);
    scene.wait(1);
    plain(scene);
  },
};

const NO_CHURN: Record<string, Story> = {
  "a leader crashes": away("inactive", 0),
  "a leader is cut off": away("follower|isolated", 0),
  "a leader freezes": away("unreachable", 0),
  "a leader stays silent": away("silent", 6),
  "a freeze is noticed just after the win": noticedAfter(1),
  "a freeze is noticed long after the win": noticedAfter(12),
  "a leader restarts quickly": (scene) => {
    scene.report(scene.old, "inactive");
    plain(scene);
  },
  "a leader hands over": (scene) => {
    scene.send({ type: "event", source: scene.old, target: scene.next, details: "timeout-now" });
    plain(scene);
  },
  "a link is cut in one direction": (scene) => {
    scene.list([{ from: scene.next, hears: [scene.third], misses: [scene.old] }]);
    plain(scene);
    scene.list();
  },
  "a member comes back from a freeze": (scene) => {
    scene.report(scene.third, "unreachable");
    scene.wait(30);
    scene.report(scene.third, "candidate", scene.term + 1);
    plain(scene);
  },
  "a member that stood in vain gets through": (scene) => {
    scene.report(scene.third, "candidate", scene.term + 1);
    scene.wait(30);
    plain(scene);
  },
  "a leader steps down because it can't store entries": (scene) => {
    plain(scene);
    scene.wait(8);
  },
};

function churnAfterFour(story: Story) {
  const { change, answer } = watch();
  for (let count = 0; count < 4; count++) change(story);
  return answer().churn;
}

it.each(Object.entries(CHURN))("it is churn if, again and again, %s", (_, story) => {
  expect(churnAfterFour(story)).toMatchObject([{ count: 4 }]);
});

it.each(Object.entries(NO_CHURN))("it is no churn if, again and again, %s", (_, story) => {
  expect(churnAfterFour(story)).toEqual([]);
});

it("takes a churn back when its third change is explained", () => {
  const { change, answer } = watch();
  change();
  change();

  change(({ old, term, win, wait, report }) => {
    win();
    expect(answer().churn).toHaveLength(1);
    wait(3);
    report(old, "inactive", term);
  });

  expect(answer()).toEqual({ state: "healthy", churn: [] });
});

describe("churn", () => {
  function churning(holdSeconds: number) {
    const cluster = watch();
    for (const hold of [holdSeconds, holdSeconds, 0]) cluster.change(plain, hold);
    return cluster;
  }

  it.each([
    [0, 10],
    [18, 60],
    [150, 300],
  ])("with leaders that hold for %i s is over after %i s", (hold, overAfter) => {
    const { wait, answer } = churning(hold);
    wait(overAfter - 1);
    expect(answer().state).toBe("degraded");
    wait(1);
    expect(answer()).toMatchObject({ state: "healthy", churn: [{ count: 3 }] });
  });

  it("goes on with the next change, as one problem", () => {
    const { change, wait, answer } = churning(0);
    wait(100);
    change(plain, 1);
    expect(answer()).toMatchObject({ state: "degraded", churn: [{ count: 4 }] });
  });

  it.each(["xyz", "abc"])("doesn't stay on the new cluster %s, which can have its own", (names) => {
    const { create, change, wait, answer } = churning(18);
    wait(6);
    create(...names.split(""));
    expect(answer()).toMatchObject({ state: "healthy", churn: [{ count: 3 }] });
    wait(20);
    change();
    expect(answer().state).toBe("healthy");
    change();
    change();
    expect(answer()).toMatchObject({ state: "degraded", churn: [{ count: 3 }, { count: 3 }] });
  });
});
