import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { type AppOptions, fakeStorage, startApp } from "#tests/support/app/app-fixture.ts";
import { START, instant, requireValue } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce, snapshotFrame } from "#viewer/core/cluster/index.ts";
import { decode, encode } from "#viewer/core/protocol/index.ts";
import { writePast } from "#viewer/core/relay/index.ts";
import {
  describeOtherExporters,
  offerExporters,
} from "#workbench/app/incidents/alarms/other-exporters.ts";
import { watchedUrl, sessionHistory } from "#workbench/app/store/index.ts";

const urlOf = (host: string): string => `ws://${host}:10100/`;
const HOSTS = ["a", "b", "c"];

const stateOf = (own: string, exporters?: readonly string[]): string =>
  encode({
    type: "state",
    nodes: HOSTS.map((uuid) => ({
      uuid,
      addr: `${uuid}:7000`,
      state: `${uuid === own ? "current|" : ""}${uuid === "a" ? "leader" : "follower"}`,
    })),
    ...(exporters && { origin: { kind: "pfsd", exporters: exporters.map(urlOf) } }),
  });
const change = (uuid: string, state: string): string =>
  encode({ type: "nodechange", action: "update", node: { uuid, state } });
const event = (details: string, id?: string): string =>
  encode({ type: "event", source: "b", target: "c", details, ...(id && { id }) });
const ALIVE = encode({ type: "nodechange", action: "update", node: { uuid: "a" } });
const election = (id?: string): string[] => [
  change("a", "inactive"),
  change("b", "candidate"),
  event("request-vote", id),
  change("b", "leader"),
];

function watch(hosts: readonly string[], options: AppOptions = {}) {
  const visit = { servedExporter: hosts.map(urlOf).join(), ownOrigin: "http://a:10100" };
  const all = startApp({ visit, ...options });
  const { environment, state } = all;
  const socket = (host: string) => environment.alive.find(({ url }) => url.startsWith(urlOf(host)));
  const session = () => requireValue(state().session, "a session");

  const send = (host: string, ...wires: readonly string[]): void => {
    socket(host)?.accept();
    for (const wire of wires) {
      environment.pass(10);
      socket(host)?.send(wire);
    }
  };

  const seen = () => {
    environment.pass(300);
    const { eventLog } = session();
    const seqs = Array.from({ length: eventLog.next }, (_, seq) => seq);

    const changes = seqs.flatMap((seq) => {
      const note = eventLog.noteAt(seq);
      return note?.type === "change" && note.change.before?.role !== note.change.after?.role
        ? note.change
        : [];
    });

    const leaders = changes.filter(({ after }) => after?.role === "leader");
    return {
      watched: new URL(requireValue(watchedUrl(state()), "a live source")).hostname,
      eyes: [...state().cluster.nodes.values()].flatMap((node) =>
        node.isExporter ? node.uuid : [],
      ),
      leaders: leaders.map(({ after }) => after?.commonName || after?.uuid),
      electedAt: leaders.map(({ at }) => at),
      events: seqs.filter((seq) => eventLog.eventAt(seq) !== undefined).length,
      gaps: sessionHistory(session()).incidents.filter(({ type }) => type === "gap").length,
    };
  };

  return { ...all, socket, session, send, seen, pass: (ms: number) => environment.pass(ms) };
}

function watchThree(exporters?: readonly string[]) {
  const page = watch(HOSTS);
  for (const host of HOSTS) page.send(host, stateOf(host, exporters));
  return page;
}

describe("several exporters", () => {
  const counts = [0, 1, 2, 3, 4];
  const cuts = counts.flatMap((shown) => counts.map((kept) => [shown, kept] as const));

  it.each(cuts)(
    "show an election once: %i frames were shown, the standby had %i",
    (shown, kept) => {
      for (const frames of [election(), election("b-1")]) {
        const { send, socket, seen, pass } = watchThree();
        pass(60_000);
        send("c", ...frames.slice(0, kept));
        send("a", ...frames.slice(0, shown));
        socket("a")?.close();
        socket("b")?.close();
        send("c", ...frames.slice(kept));
        pass(5_000);
        expect(seen()).toMatchObject({ eyes: ["c"], leaders: ["a", "b"], events: 1, gaps: 0 });
      }
    },
  );

  it("show the new part of a batch, however deeply it is nested", () => {
    const { send, socket, seen } = watchThree();
    const nested = `${"[".repeat(50_000)}${"]".repeat(50_000)}`;
    const deep = event("write").replace("}}", `,"payload":{"x":${nested}}}}`);
    send("a", event("heartbeat"));
    send("b", `[${event("heartbeat")},${deep}]`);
    socket("a")?.close();
    expect(seen()).toMatchObject({ watched: "b", events: 2 });
  });

  it("tell the store's subscribers of a takeover, and leave the earlier state as it was", () => {
    const { app, send, socket, state } = watchThree();
    send("b", event("heartbeat"));
    const before = state();
    const told = new Set<string | undefined>();
    app.store.subscribe((now) => told.add(watchedUrl(now)));
    socket("a")?.close();
    expect(told).toContain(urlOf("b"));
    expect(watchedUrl(before)).toBe(urlOf("a"));
    expect(state().session?.name).toBe(before.session?.name);
  });

  it("stay with an idle one for an hour, and date an election during its freeze truly", () => {
    const { send, seen, pass, session } = watchThree();
    pass(3_600_000);
    expect(seen().watched).toBe("a");
    send("c", ...election());
    const electedAt = session().liveTime();
    pass(3_000);
    send("a", stateOf("a"));
    pass(20_000);
    expect(seen()).toMatchObject({ watched: "c", electedAt: [10, electedAt], events: 1, gaps: 0 });
  });

  it("leave one whose regular messages stop, and don't call its node down", () => {
    const { send, seen, pass, state } = watchThree([]);
    send("a", ALIVE);
    for (let second = 0; second < 4; second++) {
      pass(1_000);
      send("c", ALIVE);
    }
    expect(seen()).toMatchObject({ watched: "c", eyes: ["c"], gaps: 0 });
    expect(state().cluster.nodes.get("a")).toMatchObject({ role: "leader", isInactive: false });
  });

  it("stay with one that is cut off but answers, and through a stall of the page", () => {
    const { send, seen, pass, environment } = watchThree([]);
    send("c", ...election());

    for (let second = 0; second < 10; second++) {
      if (second === 5) {
        environment.time += 8_000;
      } else {
        pass(1_000);
      }
      for (const host of ["c", "a"]) send(host, ALIVE);
    }

    expect(seen()).toMatchObject({ watched: "a", leaders: ["a", "b"] });
  });

  it("don't leave an idle one for a standby that is cut off", () => {
    const { send, seen, pass } = watchThree();
    send("c", change("a", "inactive"), change("b", "inactive"), change("c", "current|candidate"));
    pass(10_000);
    expect(seen().watched).toBe("a");
  });

  it("claim nothing about the lost node if the next exporter doesn't know it", () => {
    const { send, socket, seen, state } = watch(["a", "b"]);
    send("a", stateOf("a"));
    send("b", stateOf("b").replace("leader", "unknown"));
    socket("a")?.close();
    expect(seen().eyes).toEqual(["b"]);
    expect(state().cluster.nodes.get("a")).toMatchObject({ role: "unknown", isInactive: false });
  });

  it("refuse another cluster, and mark the time that nobody covered", () => {
    const { send, socket, seen, state } = watch(HOSTS);
    send("a", stateOf("a"));
    send("b", encode({ type: "state", nodes: [{ uuid: "x" }] }));
    socket("a")?.close();
    expect(seen().watched).toBe("a");
    expect(describeOtherExporters(state())[0]).toBe("b:10100 lists no member of this cluster.");
    send("c", stateOf("c"));
    expect(seen()).toMatchObject({ watched: "c", eyes: ["c"], gaps: 1 });
  });

  it("miss nothing however much a standby has sent", () => {
    const { send, seen, pass } = watchThree();
    send("c", ...election(), ...Array.from({ length: 10 }, () => ALIVE.padEnd(1_000_000)));
    pass(3_000);
    expect(seen()).toMatchObject({ watched: "c", leaders: ["a", "b"], gaps: 0 });
  });

  it("are tried a few at a time when they hang, and all closed at the end", () => {
    const hosts = Array.from({ length: 40 }, (_, index) => `h${index}`);
    const { send, seen, pass, environment, app } = watch(hosts);
    expect(environment.alive).toHaveLength(1);
    pass(2_000);
    expect(environment.alive).toHaveLength(9);
    send("h7", stateOf("c"));
    pass(500);
    expect(seen()).toMatchObject({ watched: "h7", leaders: ["a"], gaps: 0 });
    app.close();
    expect([environment.alive.length, environment.timers.size]).toEqual([0, 0]);
  });
});

describe("exporters with a past", () => {
  const DAY = 86_400_000;
  const calm = (own: string): string =>
    stateOf(
      own,
      HOSTS.filter((host) => host !== own),
    );

  const elected = (own: string, old: string): string =>
    calm(own).replace("leader", old).replace("follower", "leader");

  /** The frames are 10 ms apart, and begin `age` ago. */
  const past = (own: string, age: number, wires: readonly string[] = []): string => {
    const all = [calm(own).replace('"kind"', '"abridged":true,"kind"'), ...wires];
    return writePast({
      start: 0,
      now: instant(age),
      frames: all.map((wire, i) => ({ at: instant(10 * i), wire })),
    });
  };

  it("show an election of a month ago at its time of day, over one connection", () => {
    const { send, seen, session, environment } = watch(HOSTS.toReversed());
    send("c", past("c", 30 * DAY, election("v")), elected("c", "follower"));
    const { electedAt, ...rest } = seen();
    expect(rest).toMatchObject({ leaders: ["a", "b"], events: 1, gaps: 0 });
    const age = environment.unixTime() - (session().unixTimeAt?.(electedAt[1] ?? START) ?? NaN);
    expect(Math.abs(age - 30 * DAY)).toBeLessThan(500);
    expect(environment.sockets).toHaveLength(1);
  });

  it.each(["dies", "freezes"])("leave no gap when the watched one %s", (failure) => {
    const { send, socket, seen, pass } = watch(HOSTS);
    send("a", past("a", DAY), calm("a"));
    if (failure === "dies") socket("a")?.close();
    pass(failure === "dies" ? 200 : 1_800);
    send("b", past("b", 100, election("v")), elected("b", "inactive"));
    expect(seen()).toMatchObject({ watched: "b", leaders: ["a", "b"], events: 1, gaps: 0 });
  });

  it("report the loss if no other answers", () => {
    const { send, socket, seen, pass } = watch(HOSTS);
    send("a", past("a", DAY), calm("a"));
    socket("a")?.close();
    pass(2_000);
    expect(seen()).toMatchObject({ watched: "a", gaps: 1 });
  });

  it("are connected to for the other side only while it is cut off", () => {
    const { send, seen, pass, environment, state } = watch(HOSTS);
    send("a", past("a", DAY), calm("a"));
    pass(500);
    send("a", change("b", "unreachable"), change("c", "unreachable"));
    send("b", past("b", 100, election("v").slice(1)), elected("b", "unreachable"));
    expect(seen()).toMatchObject({ eyes: ["a"], leaders: ["a", "b"], events: 1 });
    expect([state().cluster.origin?.reach?.length, environment.alive.length]).toEqual([2, 2]);

    for (let second = 0; second < 6; second++) {
      for (const host of ["a", "b"]) send(host, calm(host));
      pass(1_000);
    }

    expect([state().cluster.origin?.reach, environment.alive.length]).toEqual([undefined, 1]);
  });

  it("are only offered behind a proxy", () => {
    const { send, session, environment } = watch(["a"]);
    send("a", past("a", DAY), calm("a"), change("c", "unreachable"));
    expect([session().exporters?.offers(), environment.sockets.length]).toEqual([[urlOf("c")], 1]);
  });
});

describe("addresses", () => {
  it("that the page's daemon lists later get its token", () => {
    const { send, socket, environment } = watch(["a", "b"]);
    send("a", stateOf("a", ["b", "x"]));
    expect(environment.peers).toContain(urlOf("x"));
    // The token is added as the request leaves, so no address that the page keeps has it.
    expect(socket("x")?.url).toBe(urlOf("x"));
  });

  it("that a lone daemon lists later take over when it dies", () => {
    const visit = { servedExporter: urlOf("a"), ownOrigin: "http://a:10100", isDirect: true };
    const { send, socket, seen, state, pass } = watch([], { visit });
    send("a", stateOf("a", []), stateOf("a", ["b"]));
    send("b", stateOf("b", ["a"]));
    socket("a")?.close();
    send("b", ...election());
    pass(1_000);
    expect(seen().watched).toBe("b");
    pass(60_000);
    expect(state().advice).toContain("open b:10100, which took over");
  });

  it("stop warning of a reload while the page's own daemon is back", () => {
    const { send, socket, state, pass } = watch(["a", "b"]);
    const keepAlive = (...hosts: readonly string[]): void => {
      for (let second = 0; second < 40; second++) {
        for (const host of hosts) send(host, stateOf(host));
        pass(1_000);
      }
    };

    keepAlive("a", "b");
    for (const _ of ["first death", "second death"]) {
      socket("a")?.close();
      keepAlive("b");
      expect(state().advice).toContain("open b:10100, which took over");
      keepAlive("a", "b");
      expect([watchedUrl(state()), state().advice]).toEqual([urlOf("b"), undefined]);
    }
  });

  it("from the daemon that served the page need no click", () => {
    // A relay, or a player of a stranger's recording, serves the page on another port.
    const visit = { servedExporter: `${urlOf("a")},${urlOf("b")}`, ownOrigin: "http://a:10101" };
    const direct = watch(["a", "b"]);
    const relayed = watch(["a"], { visit });
    for (const { send } of [direct, relayed]) send("a", stateOf("a", ["x"]));
    expect([direct.socket("x")?.state, relayed.socket("x")]).toEqual(["connecting", undefined]);
    expect(relayed.environment.peers).toEqual([]);
  });

  it.each([
    [["x", "user:secret@y"], ["x"]],
    [undefined, ["b", "c"]],
  ])("from any other stream are only offered: %j", (listed, offered) => {
    const { app, send, seen, state, environment } = watch([]);
    app.actions.connect("ws://a:10100/?token=secret");
    send("a", stateOf("a", listed));
    seen();
    expect(environment.sockets).toHaveLength(1);
    expect(offerExporters(state())).toEqual(offered.map(urlOf));
  });

  it("in a link must all be approved", () => {
    const visit = { requestedExporter: "127.0.0.1,a,b", approvedUrl: urlOf("a") };
    const { state, environment } = watch([], { visit });
    expect(state().urlToConfirm).toBe(["127.0.0.1", "a", "b"].map(urlOf).join());
    expect(environment.sockets).toEqual([]);
  });

  it("are stored and shown without tokens", () => {
    const storage = fakeStorage();
    const { app, send, socket, seen, session, approved } = watch([], { storage });
    app.actions.connect(`${urlOf("a")}?token=secret,${urlOf("b")}?token=secret`);
    for (const host of ["a", "b"]) send(host, stateOf(host));
    expect(socket("b")?.url).toContain("secret");
    socket("a")?.close();
    expect(seen().watched).toBe("b");
    expect(JSON.stringify([session().name, approved])).not.toContain("secret");
    expect(storage.getItem("raftglass.recent")).toBe(`["${urlOf("a")},${urlOf("b")}"]`);
  });
});

/** Recordings of three pfsd daemons in one run: each leader is killed, frozen or cut off. */
function realLines(host: string) {
  const file = new URL(
    `../../tests/fixtures/exporter-runs/pfsd-seven-leaders-${host}.ndjson.gz`,
    import.meta.url,
  );

  const [header = "", ...lines] = gunzipSync(readFileSync(file)).toString().trim().split("\n");
  let at = (JSON.parse(header) as { start: number }).start;

  return lines.map((line) => {
    const [interval, kind, text] = JSON.parse(line) as [number, string, string];
    at += interval;
    return { host, at, kind, text };
  });
}

it.each(["123", "132", "213", "231", "312", "321"])("follows real daemons in order %s", (order) => {
  const hosts = order.split("").map((number) => `host-${number}`);
  const { socket, pass, seen } = watch(hosts);
  const lines = hosts.flatMap(realLines).toSorted((a, b) => a.at - b.at);
  const clusters = new Map(hosts.map((host) => [host, EMPTY_CLUSTER]));
  for (const [index, { host, at, kind, text }] of lines.entries()) {
    pass(at - (lines[index - 1]?.at ?? at));
    if (text === "lost") socket(host)?.close();
    const [decoded] = kind === "f" ? decode(text) : [];
    if (decoded?.ok !== true) continue;
    const cluster = reduce(clusters.get(host) ?? EMPTY_CLUSTER, decoded.value, START);
    clusters.set(host, cluster);
    const isNew = socket(host)?.state === "connecting";
    socket(host)?.accept();
    socket(host)?.send(isNew ? snapshotFrame(cluster) : text);
  }

  const { leaders, gaps, eyes, electedAt } = seen();
  // When the daemons' own status sockets first said so.
  const truth = [
    "11:58:31.0",
    "12:00:51.1",
    // Not an election: host-2 thaws, and its own exporter says that it still leads.
    "12:02:29.0",
    "12:02:51.8",
    "12:03:00.3",
    "12:04:47.8",
    "12:06:23.5",
  ];
  for (const [index, time] of truth.entries()) {
    const shownAt = (lines[0]?.at ?? NaN) + (electedAt[index + 1] ?? NaN);
    expect(Math.abs(shownAt - Date.parse(`2026-12-29T${time}Z`))).toBeLessThan(200);
  }

  expect(leaders).toEqual([1, 2, 1, 2, 2, 3, 2, 1].map((number) => `host-${number}`));
  expect([gaps, eyes.length]).toEqual([0, 1]);
});
