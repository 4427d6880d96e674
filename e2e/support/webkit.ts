/** Drives the system's WebKitGTK, which has Safari's engine, by WebDriver on a screen of its own. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "@playwright/test";

const DRIVER = "/usr/bin/WebKitWebDriver";
const SCREEN = "/usr/bin/Xvfb";
const ENTER = "\uE006";
const TIMEOUT = { timeout: 90_000, intervals: [100] };

export const HAS_WEBKIT = existsSync(DRIVER) && existsSync(SCREEN);
export const NO_WEBKIT =
  "No WebKit was found, so it is left out: install webkit2gtk-driver and xvfb.";

export class WebKit {
  readonly #home = mkdtempSync(join(tmpdir(), "raftglass-webkit-"));
  #screen: ChildProcess | undefined;
  #driver: ChildProcess | undefined;
  #url = "";

  static async start(): Promise<WebKit> {
    const webkit = new WebKit();
    process.once("exit", webkit.close);
    await webkit.#connect();
    return webkit;
  }

  readonly close = (): void => {
    process.off("exit", this.close);
    const { pid, exitCode } = this.#driver ?? {};
    // The browser's processes are in the driver's group.
    if (pid !== undefined && exitCode === null) process.kill(-pid, "SIGKILL");
    this.#screen?.kill();
    rmSync(this.#home, { recursive: true, force: true, maxRetries: 5 });
  };

  /** Loads another document; a change of the hash alone is none. */
  async open(url: string): Promise<void> {
    await this.evaluate("window.isLeft = true");
    await this.call("url", { url });
    // The driver may answer before the new page has replaced the old one.
    const hasArrived = () => this.evaluate("!window.isLeft").catch(() => false);
    await expect.poll(hasArrived, TIMEOUT).toBe(true);
  }

  /** The value of an expression in the page; a promise is awaited. */
  evaluate(expression: string): Promise<unknown> {
    return this.call("execute/sync", { script: `return (${expression})`, args: [] });
  }

  /** Everything that the page says. */
  async text(): Promise<string> {
    return String(await this.evaluate("document.body?.innerText"));
  }

  /** Presses the button whose name begins so, once it is there. A key can't miss one that moves. */
  async activate(name: string): Promise<void> {
    const focus = `[...document.querySelectorAll("button")].some((button) =>
      (button.ariaLabel ?? button.innerText).trim().startsWith(${JSON.stringify(name)}) &&
        (button.focus(), document.activeElement === button))`;
    await expect.poll(() => this.evaluate(focus), { ...TIMEOUT, message: name }).toBe(true);
    await this.press(ENTER);
  }

  /** `key`: as WebDriver writes it. */
  async press(key: string): Promise<void> {
    const actions = ["keyDown", "keyUp"].map((type) => ({ type, value: key }));
    await this.call("actions", { actions: [{ type: "key", id: "keyboard", actions }] });
  }

  /** Sends a WebDriver command. */
  async call(path: string, body?: object): Promise<unknown> {
    const request = body && { method: "POST", body: JSON.stringify(body) };
    const response = await fetch(`${this.#url}/${path}`, request);
    const { value } = (await response.json()) as { readonly value: unknown };
    if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`);
    return value;
  }

  async #connect(): Promise<void> {
    const options = ["-displayfd", "1", "-noreset", "-screen", "0", "1920x1200x24"];
    const screen = spawn(SCREEN, options, { stdio: ["ignore", "pipe", "ignore"] });
    this.#screen = screen;
    const [display] = (await once(screen.stdout, "data")) as [Buffer];
    const port = await freePort();

    const env = {
      PATH: process.env["PATH"],
      HOME: this.#home,
      DISPLAY: `:${display.toString().trim()}`,
      LANG: "en_US.UTF-8",
      NO_AT_BRIDGE: "1",
      DBUS_SESSION_BUS_ADDRESS: "disabled:",
      // There is no GPU, and imitating one is slow.
      WEBKIT_DISABLE_COMPOSITING_MODE: "1",
      WEBKIT_SKIA_ENABLE_CPU_RENDERING: "1",
    };

    this.#driver = spawn(DRIVER, [`--port=${port}`], { stdio: "ignore", detached: true, env });
    this.#url = `http://127.0.0.1:${port}`;
    await expect.poll(() => this.call("status").catch(() => undefined), TIMEOUT).toBeDefined();
    const capabilities = { alwaysMatch: { timeouts: { script: TIMEOUT.timeout } } };
    const { sessionId } = (await this.call("session", { capabilities })) as { sessionId: string };
    this.#url += `/session/${sessionId}`;
    await this.call("window/rect", { width: 1_280, height: 840 });
  }
}

/** The driver can't choose a port itself. */
async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
