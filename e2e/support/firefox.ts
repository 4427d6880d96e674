/**
 * Drives the Firefox of the system by WebDriver BiDi. Playwright's own driver for that asks for
 * commands that Debian's Firefox does not know yet.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { WebSocket } from "ws";
import { expect } from "./fixtures.ts";

interface Answer {
  readonly type: "success" | "error" | "event";
  readonly id?: number;
  readonly method?: string;
  readonly message?: string;
  readonly result?: unknown;
  readonly params?: { readonly level?: string; readonly text?: string };
}

interface Remote {
  readonly value?: unknown;
  readonly sharedId?: string;
}

export class Firefox {
  /** What went wrong in the page. */
  readonly errors: string[] = [];
  readonly #socket: WebSocket;
  readonly #stop: () => Promise<void>;
  readonly #pending = new Map<number, (answer: Answer) => void>();
  #context = "";
  #calls = 0;

  private constructor(socket: WebSocket, stop: () => Promise<void>) {
    this.#socket = socket;
    this.#stop = stop;

    socket.on("message", (data: Buffer) => {
      const answer = JSON.parse(data.toString()) as Answer;
      if (answer.id !== undefined) {
        this.#pending.get(answer.id)?.(answer);
      } else if (answer.params?.level === "error") {
        this.errors.push(answer.params.text ?? "");
      }
    });
  }

  static async start(program: string): Promise<Firefox> {
    const profile = mkdtempSync(join(tmpdir(), "raftglass-firefox-"));
    const options = [
      "--headless",
      "--no-remote",
      "--remote-allow-system-access",
      "--profile",
      profile,
    ];

    const child = spawn(program, [...options, "--remote-debugging-port", "0"], {
      stdio: ["ignore", "ignore", "pipe"],
      env: { ...process.env, HOME: profile },
    });

    const exited = once(child, "exit");
    const stop = async (): Promise<void> => {
      child.kill();
      await exited;
      rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    };

    let talk = "";
    const address = await new Promise<string>((resolve, reject) => {
      child.once("exit", () => reject(new Error(`Firefox ended: ${talk}`)));
      child.stderr.on("data", (text: Buffer) => {
        talk += text.toString();
        const found = /BiDi listening on (ws:\S+)/.exec(talk)?.[1];
        if (found !== undefined) resolve(found);
      });
    });

    const socket = new WebSocket(`${address}/session`);
    await once(socket, "open");
    const firefox = new Firefox(socket, stop);
    await firefox.#call("session.new", { capabilities: {} });
    await firefox.#call("session.subscribe", { events: ["log.entryAdded"] });

    // Remote control lets files on the disk read each other, which no user's Firefox does.
    await firefox.#enter({ "moz:scope": "chrome" });
    await firefox.evaluate('Services.prefs.clearUserPref("security.fileuri.strict_origin_policy")');
    await firefox.#enter({});
    const viewport = { width: 1_280, height: 800 };
    await firefox.#call("browsingContext.setViewport", { context: firefox.#context, viewport });

    return firefox;
  }

  async close(): Promise<void> {
    this.#socket.terminate();
    await this.#stop();
  }

  async goOffline(): Promise<void> {
    const networkConditions = { type: "offline" };
    await this.#call("emulation.setNetworkConditions", { networkConditions });
  }

  async open(url: string): Promise<void> {
    await this.#call("browsingContext.navigate", { context: this.#context, url, wait: "complete" });
  }

  /** The value of an expression in the page. */
  async evaluate(expression: string): Promise<unknown> {
    return (await this.#evaluate(expression)).value;
  }

  /** Everything that the page says. */
  async text(): Promise<string> {
    return String(await this.evaluate("document.body.innerText"));
  }

  /** Presses the button of that name, once it is there. */
  async click(name: string): Promise<void> {
    // Some buttons show their key below their name.
    const find = `[...document.querySelectorAll("button")].find((button) =>
      (button.getAttribute("aria-label") ?? button.innerText).trim().split("\\n")[0] ===
        ${JSON.stringify(name)})`;
    await expect.poll(() => this.evaluate(`${find} !== undefined`), `button ${name}`).toBe(true);
    const origin = { type: "element", element: await this.#nodeOf(find) };

    const actions = [
      { type: "pointerMove", x: 0, y: 0, origin },
      { type: "pointerDown", button: 0 },
      { type: "pointerUp", button: 0 },
    ];

    await this.#perform({ type: "pointer", id: "mouse", actions });
  }

  /** `key`: as WebDriver writes it. */
  async press(key: string): Promise<void> {
    const actions = ["keyDown", "keyUp"].map((type) => ({ type, value: key }));
    await this.#perform({ type: "key", id: "keyboard", actions });
  }

  async chooseFile(file: string): Promise<void> {
    const find = `document.querySelector("input[type=file]")`;
    await expect.poll(() => this.evaluate(`${find} !== null`)).toBe(true);
    const element = await this.#nodeOf(find);
    await this.#call("input.setFiles", { context: this.#context, element, files: [file] });
  }

  /** Later commands go to the first window of that scope. */
  async #enter(scope: object): Promise<void> {
    const tree = await this.#call("browsingContext.getTree", scope);
    this.#context = (tree as { contexts: { context: string }[] }).contexts[0]?.context ?? "";
  }

  async #perform(source: object): Promise<void> {
    await this.#call("input.performActions", { context: this.#context, actions: [source] });
  }

  /** The element that an expression gives. */
  async #nodeOf(expression: string): Promise<{ readonly sharedId: string | undefined }> {
    return { sharedId: (await this.#evaluate(expression)).sharedId };
  }

  async #evaluate(expression: string): Promise<Remote> {
    const target = { context: this.#context };
    const answer = await this.#call("script.evaluate", { expression, target, awaitPromise: true });
    return (answer as { result?: Remote }).result ?? {};
  }

  async #call(method: string, params: object): Promise<unknown> {
    this.#calls += 1;
    const id = this.#calls;
    const answer = await new Promise<Answer>((resolve) => {
      this.#pending.set(id, resolve);
      this.#socket.send(JSON.stringify({ id, method, params }));
    });
    this.#pending.delete(id);
    if (answer.type === "error") throw new Error(`${method}: ${answer.message}`);
    return answer.result;
  }
}
