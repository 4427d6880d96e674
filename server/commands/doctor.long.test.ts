import { createServer } from "node:http";
import { createServer as createTcpServer } from "node:net";
import { describe, expect, it, onTestFinished } from "vitest";
import { type WebSocket, WebSocketServer } from "ws";
import { takeOverSystemClock } from "#tests/support/server/manual-clock.ts";
import { startRefusingServer } from "#tests/support/server/refusing-server.ts";
import { addressIn, runCommand, startCommand } from "#tests/support/server/run-command.ts";
import { withLogAdvice } from "./doctor.ts";

interface Exporter {
  /** What it does with each viewer. */
  readonly serve: (viewer: WebSocket, others: readonly WebSocket[]) => void;
  readonly pongs?: boolean;
  readonly refusesNoOrigin?: boolean;
}

async function exporter({
  serve,
  pongs = true,
  refusesNoOrigin = false,
}: Exporter): Promise<string> {
  const server = new WebSocketServer({
    host: "127.0.0.1",
    port: 0,
    autoPong: pongs,
    verifyClient: ({ origin }: { origin?: string }) => !refusesNoOrigin || origin !== undefined,
  });

  onTestFinished(() => {
    for (const viewer of server.clients) viewer.terminate();
    server.close();
  });

  const others: WebSocket[] = [];
  server.on("connection", (viewer) => {
    serve(viewer, others);
    others.push(viewer);
  });

  await new Promise((resolve) => server.once("listening", resolve));
  const address = server.address();
  return `ws://127.0.0.1:${typeof address === "object" && address !== null ? address.port : 0}`;
}

const STATE = '{"type":"state","data":{"nodes":[{"uuid":"a","state":"leader"}]}}';
const FLAT = '{"type":"event","data":{"source":"a","target":"b","details":"heartbeat"}}';
const NESTED =
  '{"type":"event","data":{"node":{"uuid":"","commonName":"","state":"","addr":""},' +
  '"event":{"source":"a","target":"b","details":"heartbeat"}}}';

/** Says a text again and again until its viewer is gone. */
function repeat(viewer: WebSocket, text: string): void {
  const timer = setInterval(() => viewer.send(text), 20);
  viewer.on("close", () => clearInterval(timer));
}

interface Examined {
  readonly code: number;
  readonly steps: Readonly<Record<string, string>>;
}

async function examine(url: string, ...words: readonly string[]): Promise<Examined> {
  const { code, out } = await runCommand(["doctor", url, "--wait", "0.3", "--json", ...words]);
  const report = JSON.parse(out) as {
    readonly good: boolean;
    readonly steps: readonly { step: string; verdict: string; found: string; advice?: string }[];
  };

  expect(report.good).toBe(code === 0);
  // What is not good has a next step.
  for (const { verdict, advice } of report.steps) {
    expect(advice === undefined).toBe(verdict === "good");
  }

  const steps = report.steps.map(({ step, verdict, found }) => [step, `${verdict}: ${found}`]);
  return { code, steps: Object.fromEntries(steps) as Record<string, string> };
}

describe("raftglass doctor", () => {
  it("finds nothing wrong with an exporter of ours", async () => {
    takeOverSystemClock().run();
    const exporting = startCommand(["pfsd", "-enable-export", "-export-port", "0"]);
    const url = addressIn(await exporting.firstOutput, "ws");
    const { code, steps } = await examine(url, "--second-client", "--wait", "30");
    expect(code).toBe(0);

    expect(steps).toEqual({
      name: "good: 127.0.0.1 is an IP address.",
      port: expect.stringMatching(/^good: Port \d+ is open \(\d+ ms\)\.$/) as string,
      handshake: expect.stringMatching(/^good: Connected in \d+ ms, with Origin http:/) as string,
      "first frame": expect.stringMatching(
        /^good: A state with 5 nodes, after \d+ ms\.$/,
      ) as string,
      dialect: expect.stringMatching(/^good: As specified \(events flat\)/) as string,
      fields: "noted: No event has `payload`.",
      ping: expect.stringMatching(/^good: It answered after \d+ ms\.$/) as string,
      "second client": "good: Both viewers receive the stream.",
      "no origin": "good: It also accepts clients without an Origin header.",
    });
  });

  it("knows pfsd by its habits, and none of them is wrong", async () => {
    const url = await exporter({
      pongs: false,
      refusesNoOrigin: true,
      serve(viewer, others) {
        // The one before it stays open, and hears no more.
        for (const other of others) other.send = () => {};
        repeat(viewer, NESTED);
      },
    });

    const { code, steps } = await examine(url, "--second-client", "--wait", "2");
    expect(code).toBe(0);

    expect(steps).toMatchObject({
      "first frame": "noted: The first message is an event, not a state.",
      dialect: expect.stringContaining(
        "The Go exporter's (events nested, empty siblings)",
      ) as string,
      ping: "noted: No reply to a ping in 2 s (some exporters never reply).",
      "second client": "noted: The second viewer took over the stream: it serves one at a time.",
      "no origin": expect.stringContaining("HTTP 401 instead of opening a WebSocket") as string,
    });
  });

  it("asks for no second client by itself", async () => {
    let viewers = 0;
    const url = await exporter({
      serve(viewer) {
        viewers += 1;
        viewer.send(STATE);
        viewer.send(FLAT);
      },
    });

    const { steps } = await examine(url);
    expect(Object.keys(steps)).not.toContain("second client");

    // In turn: one that looks, one with the page's Origin, and one without any.
    expect(viewers).toBe(3);
  });

  it.each([
    [
      "sends what is no JSON",
      (viewer: WebSocket) => viewer.send("hello"),
      "first frame",
      "bad: The frame is not JSON",
    ],
    [
      "sends what is no text",
      (viewer: WebSocket) => viewer.send(Buffer.of(1, 2)),
      "first frame",
      "bad: Received a binary frame of 2 bytes.",
    ],
    [
      "closes at once",
      (viewer: WebSocket) => viewer.close(1011),
      "first frame",
      "bad: It closed the connection with code 1011",
    ],
    [
      "mixes in what can't be understood",
      (viewer: WebSocket) => {
        viewer.send(STATE);
        viewer.send('{"type":"hello","data":{}}');
      },
      "dialect",
      "1 of 2 messages can't be understood.",
    ],
  ])("says what is wrong when the exporter %s", async (_what, serve, step, found) => {
    const { code, steps } = await examine(await exporter({ serve }));
    expect(code).toBe(4);
    expect(steps[step]).toContain(found);
  });

  it.each([
    [
      "a misspelt field",
      FLAT.replace('"heartbeat"', '"append-entries","payload":{"prev_log_index":1}'),
      "Did you mean `data.payload.prevLogIndex`?",
    ],
    ["a binary frame", Buffer.of(1), "1 of 2002 messages can't be understood."],
  ])("finds %s that comes after many heartbeats", async (_what, late, found) => {
    const url = await exporter({
      serve(viewer) {
        viewer.send(STATE);
        for (let count = 0; count < 2_000; count++) viewer.send(FLAT);
        setTimeout(() => {
          viewer.send(late);
          viewer.close(1000);
        }, 300);
      },
    });

    expect((await runCommand(["doctor", url])).out).toContain(found);
  });

  it("calls an exporter without news neither bad nor good", async () => {
    const url = await exporter({ serve: () => {} });
    const { code, steps } = await examine(url);
    expect([code, steps["first frame"]]).toEqual([0, "noted: Received nothing in 300 ms."]);
    const { out } = await runCommand(["doctor", url, "--wait", "0.1"]);
    expect(out).toContain("close that viewer");
    expect(out).not.toContain("restart");
    expect(out).toMatch(/\nNo step failed, but it has sent nothing that Raftglass could show\.$/);
  });

  it.each([
    ["nothing", [], "0.3", "it has sent nothing that Raftglass could show."],
    ["an event", [NESTED], "5", "Raftglass can show it."],
  ])("judges an empty state by what follows: %s", async (_what, more, wait, conclusion) => {
    const texts = ['{"type":"state","data":{"nodes":[]}}', ...more];
    const url = await exporter({ serve: (viewer) => texts.forEach((text) => viewer.send(text)) });
    const { code, out } = await runCommand(["doctor", url, "--wait", wait]);
    expect(code).toBe(0);
    expect(out).toMatch(/noted +first frame +A state without nodes/);
    expect(out).toContain(conclusion);
  });

  it("tells a port that is closed from one that speaks something else", async () => {
    const web = createServer((_request, response) => response.writeHead(404).end());
    const mute = createTcpServer((socket) => {
      socket.on("error", () => {});
      socket.end("SSH-2.0\r\n");
    });

    onTestFinished(() => void web.close());
    onTestFinished(() => void mute.close());

    const ports = await Promise.all(
      [web, mute].map(
        (server) =>
          new Promise<number>((resolve) => {
            server.listen(0, "127.0.0.1", () => {
              const address = server.address();
              resolve(typeof address === "object" && address !== null ? address.port : 0);
            });
          }),
      ),
    );

    const gone = await startRefusingServer(500);
    await gone.close();
    const closed = await examine(gone.url);

    expect([closed.code, closed.steps["port"]]).toEqual([
      4,
      `bad: Nothing listens at ${gone.url}.`,
    ]);

    expect(Object.keys(closed.steps)).toEqual(["name", "port"]);
    const wrong = await examine(`ws://127.0.0.1:${ports[0]}`);
    expect(wrong.steps["handshake"]).toContain("bad: ws://127.0.0.1");
    expect(wrong.steps["handshake"]).toMatch(/answered HTTP \d{3} instead of opening a WebSocket/);
    const other = await examine(`ws://127.0.0.1:${ports[1]}`);
    expect(other.steps["handshake"]).toMatch(/^bad: ws:\/\/127/);
  });

  it("says when there is no such name", async () => {
    const { code, steps } = await examine("ws://no-such-host.invalid:10100");
    expect(code).toBe(4);
    expect(steps["name"]).toContain("there is no such host name");
  });

  it("points to pfsd's log if the exporter is silent or absent, and only then", async () => {
    const command = "raftglass --follow 127.0.0.1:~/.pfs/filesystems/NAME/meta/logs/pfsd.log\n";
    const outputFor = async (url: string): Promise<string> =>
      (await runCommand(["doctor", url, "--wait", "0.3"])).out;
    const empty = '{"type":"state","data":{"nodes":[]}}';
    expect(await outputFor(await exporter({ serve: () => {} }))).toContain(command);
    expect(await outputFor(await exporter({ serve: (viewer) => viewer.send(empty) }))).toContain(
      command,
    );
    takeOverSystemClock().run();
    const gone = startCommand(["pfsd", "-enable-export", "-export-port", "0"]);
    const url = addressIn(await gone.firstOutput, "ws");
    expect((await runCommand(["doctor", url])).out).not.toContain("--follow");
    gone.stop();
    await gone.code;
    expect(await outputFor(url)).toContain(command);
  });

  it("reads as a list, with what to do below what is not good", async () => {
    const url = await exporter({ serve: (viewer) => viewer.close(1011) });
    const { code, out, err } = await runCommand(["doctor", url, "--wait", "0.2"]);
    expect(code).toBe(4);
    expect(err).toBe(`Checking ${url}. If it serves only one viewer, that one is cut off.`);
    expect(out.split("\n").slice(0, 1)).toEqual([
      "good   name           127.0.0.1 is an IP address.",
    ]);
    expect(out).toMatch(/\n {22}→ Check the exporter's log for the cause\. An unmodified pfsd /);
    expect(out).toMatch(/\nSomething is wrong: see above\.$/);
  });

  it("ends at once when it is stopped, and promises nothing then", async () => {
    const url = await exporter({ serve: () => {} });
    const running = startCommand(["doctor", url, "--wait", "600"]);
    await expect.poll(() => running.out.join("\n")).toContain("handshake");
    running.stop();
    expect(await running.code).toBe(1);
    expect(running.out.at(-1)).toBe("Stopped before all checks were done.");
  });

  it("calls nothing good that it was stopped from looking at", async () => {
    let came = (): void => {};
    const viewer = new Promise<void>((resolve) => {
      came = resolve;
    });
    const url = await exporter({ serve: () => came() });
    const running = startCommand(["doctor", url, "--wait", "600", "--json"]);
    await viewer;
    running.stop();
    expect(await running.code).toBe(1);
    expect(JSON.parse(running.out.join(""))).toMatchObject({ url, good: false });
  });
});

it.each([
  ["pfsd-1", "--follow pfsd-1:~/"],
  ["::1", "--follow '[::1]:~/"],
  ["a$(b);c", "--follow HOST:~/"],
  ["-v", "--follow HOST:~/"],
])("names %s so that the command can be pasted into a shell", (host, text) => {
  const step = { step: "port", verdict: "bad", found: "Nothing listens." } as const;
  expect(withLogAdvice(step, host).advice).toContain(text);
});
