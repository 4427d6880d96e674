/** A real sshd on loopback, and an `ssh` in PATH that knows no other host and no other key. */
import { execFileSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { type Socket, connect, createServer } from "node:net";
import { join } from "node:path";
import { onTestFinished, vi } from "vitest";
import { freePorts } from "./free-ports.ts";
import { eventually, freeFolder, startServer } from "./servers.ts";

export interface SshHosts {
  /** The home folder of every session. */
  readonly home: string;
  /** What the network does to the connections to `flaky`. */
  readonly setNetwork: (state: "up" | "down" | "frozen") => void;
  /** The command lines of the sessions' processes, on both sides. */
  readonly processes: () => readonly string[];
}

export interface SshdOptions {
  readonly loginShell?: string;
  /** The host has busybox and nothing else. */
  readonly isBusybox?: boolean;
}

/** `steady` and `flaky` let us in, `locked` wants a password, and `absent` has no sshd. */
export async function startSshd(options: SshdOptions = {}): Promise<SshHosts> {
  // The path of ssh's control socket must be under about 90 bytes, and TMPDIR may be longer.
  const folder = await freeFolder("/tmp");
  const at = (name: string): string => join(folder, name);
  const [port = 0, flakyPort = 0, closedPort = 0] = await freePorts(3);
  for (const name of ["home", "bin", "busybox"]) mkdirSync(at(name));

  for (const key of ["host-key", "key"]) {
    execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", at(key)]);
  }

  if (options.isBusybox === true) {
    for (const name of ["sh", "ls", "dd", "grep", "readlink"]) {
      symlinkSync(pathOf("busybox"), at(`busybox/${name}`));
    }
  }

  const path = options.isBusybox === true ? at("busybox") : "/usr/bin:/bin";
  const shell = pathOf(options.loginShell ?? "sh");

  writeFileSync(
    at("sshd_config"),
    `ListenAddress 127.0.0.1:${port}
     HostKey ${at("host-key")}
     AuthorizedKeysFile ${at("key.pub")}
     PidFile none
     StrictModes no
     PermitRootLogin yes
     PermitUserRC no
     SetEnv HOME=${at("home")}
     ForceCommand echo Welcome; exec env PATH=${path} ${shell} -c "$SSH_ORIGINAL_COMMAND"`,
  );

  writeFileSync(at("known_hosts"), `test ${readFileSync(at("host-key.pub"), "utf8")}`);
  writeFileSync(
    at("ssh_config"),
    `Host flaky\n Port ${flakyPort}\nHost absent\n Port ${closedPort}
     Host locked\n PubkeyAuthentication no\n ControlPath ${at("shared")}
     Host *\n HostName 127.0.0.1\n Port ${port}\n HostKeyAlias test
     IdentityFile ${at("key")}\n IdentitiesOnly yes\n IdentityAgent none
     UserKnownHostsFile ${at("known_hosts")}\n GlobalKnownHostsFile none`,
  );

  const wrapper = `#!/bin/sh\nexec ${pathOf("ssh")} -F ${at("ssh_config")} "$@"\n`;
  writeFileSync(at("bin/ssh"), wrapper, { mode: 0o755 });
  vi.stubEnv("PATH", `${at("bin")}:${process.env["PATH"]}`);
  onTestFinished(() => void vi.unstubAllEnvs());

  // Run by root, sshd needs the folder that its service would create.
  if (process.getuid?.() === 0) mkdirSync("/run/sshd", { recursive: true });
  const words = ["-D", "-e", "-f", at("sshd_config")];
  startServer({ program: "/usr/sbin/sshd", words, logFile: at("sshd.log") });

  await eventually(
    "sshd",
    () => /listening/.exec(readFileSync(at("sshd.log"), "utf8")) ?? undefined,
  );

  return {
    home: at("home"),
    setNetwork: await startNetwork(flakyPort, port),
    processes: () => processesOf(at("home"), at("ssh_config")),
  };
}

function pathOf(program: string): string {
  const path = ["/usr/bin", "/bin"].map((folder) => join(folder, program)).find(existsSync);
  if (path === undefined) throw new Error(`${program} is not installed`);
  return path;
}

async function startNetwork(from: number, to: number): Promise<SshHosts["setNetwork"]> {
  const sockets = new Set<Socket>();
  let isUp = true;

  const forward = (source: Socket, target: Socket): void => {
    sockets.add(source);
    source.on("error", () => {}).on("close", () => target.destroy());
    source.pipe(target);
  };

  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ host: "127.0.0.1", port: to, noDelay: true });
    forward(client, upstream);
    forward(upstream, client);
    if (!isUp) client.destroy();
  });

  await new Promise<void>((resolve) => server.listen(from, "127.0.0.1", resolve));
  const set: SshHosts["setNetwork"] = (state) => {
    isUp = state === "up";
    for (const socket of sockets) {
      if (state === "frozen") {
        socket.unpipe();
      } else {
        socket.destroy();
      }
    }
  };

  onTestFinished(() => {
    set("down");
    server.close();
  });

  return set;
}

/** Clients name the configuration, and the host's processes work in the home folder. */
function processesOf(home: string, configuration: string): readonly string[] {
  return readdirSync("/proc").flatMap((pid) => {
    try {
      const line = readFileSync(`/proc/${pid}/cmdline`, "utf8").replaceAll("\0", " ");
      return line.includes(configuration) || readlinkSync(`/proc/${pid}/cwd`) === home
        ? [line]
        : [];
    } catch {
      return [];
    }
  });
}
