/** Runs the commands that Raftglass advises against the broken cluster and no other. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { safeStep } from "#workbench/core/problems/index.ts";
import { type Member, type OutageCluster, run } from "./cluster.ts";
import { answerOf } from "./answer.ts";
import { RECORDING, type TriedStep } from "./truth.ts";

/** These ask the machine's own services, which know nothing of a test's servers. */
const OF_MACHINE = /^(?:journalctl|timedatectl|dmesg|getent) /;
/** For these, status 1 or 2 is an answer: the port is closed, nothing runs, it is sealed. */
const MAY_SAY_NO = /^(?:nc|pgrep|vault status|openssl verify)\b/;
const NOT_INSTALLED = 127;

export async function tryAdvice(folder: string, cluster: OutageCluster): Promise<TriedStep[]> {
  const answers = [await answerOf(folder, "logs")];
  if (existsSync(join(folder, RECORDING))) answers.push(await answerOf(folder, "bridge"));
  const ongoing = answers.flatMap(({ problems }) => problems.filter(({ until }) => !until));
  const accused = ongoing.flatMap(({ members }) => members);
  const running = cluster.members.filter(({ server }) => server?.isRunning() === true);
  const up =
    running.find(({ name }) => !accused.some((each) => each.startsWith(name))) ?? running[0];
  const tried = new Map<string, Promise<TriedStep>>();
  for (const { next: { command } = {}, members } of ongoing) {
    const about = cluster.members.find(({ name }) => members.includes(name)) ?? up;
    if (command === undefined || tried.has(command) || !about || !up) continue;
    tried.set(command, tryCommand(command, about, up, cluster));
  }

  return Promise.all(tried.values());
}

/** Replaces the words in capitals, and adds the certificate, as the step tells its reader to. */
function filledIn(command: string, about: Member, up: Member): string {
  const { ca, server } = up.certificates ?? {};
  const values: Readonly<Record<string, string | undefined>> = {
    "HOST PORT": `127.0.0.1 ${about.ports.advertised}`,
    "HOST:8222": up.url,
    URL: up.url,
    URLS: up.url,
    PEER_URL: `${server ? "https" : "http"}://127.0.0.1:${up.ports.peer}`,
    DATA: about.dataDir,
    LOG: up.logFile,
    FILE: about.certificates?.server.cert,
    CA_FILE: ca,
  };

  const tls = server ? ` --cacert ${ca} --cert ${server.cert} --key ${server.key}` : "";
  return command
    .replaceAll(/HOST PORT|HOST:8222|\b[A-Z_]{3,}\b/g, (word) => values[word] ?? word)
    .replace(/^curl/, `curl --noproxy '*' --fail${tls}`);
}

function staysWithin({ members }: OutageCluster, line: string): boolean {
  const own = new Set(
    members.flatMap(({ ports }) => Object.values(ports).map((port) => `127.0.0.1:${port}`)),
  );
  const addresses = line.startsWith("nc ")
    ? [line.split(" ").slice(-2).join(":")]
    : (line.match(/(?<=:\/\/)[^\s/,']+/g) ?? []);
  return addresses.every((address) => own.has(address));
}

async function tryCommand(
  command: string,
  about: Member,
  up: Member,
  cluster: OutageCluster,
): Promise<TriedStep> {
  const line = filledIn(command, about, up);
  if (safeStep({ check: "", command }).command === undefined || !staysWithin(cluster, line)) {
    return { command, result: "failed", output: "It is not a command for this cluster." };
  }

  if (OF_MACHINE.test(command)) return { command, result: "not run", output: "" };
  // An operator's shell may have these. They also keep each tool away from its default address.
  const addresses = ["ETCDCTL_ENDPOINTS", "CONSUL_HTTP_ADDR", "NOMAD_ADDR", "VAULT_ADDR"];

  const env = {
    PATH: process.env["PATH"],
    CHECKPOINT_DISABLE: "1",
    DBUS_SESSION_BUS_ADDRESS: "disabled:",
    ...Object.fromEntries(addresses.map((name) => [name, up.url])),
  };
  try {
    const { stdout } = await run(
      "timeout",
      ["20", "bash", "--norc", "-o", "pipefail", "-c", line],
      { env },
    );
    // The lists of processes and sockets are those of the whole machine.
    const output = /^(?:pgrep|top|ss|ip) /.test(command) ? "" : stdout.slice(0, 2_000);
    return { command, result: "worked", output };
  } catch (error) {
    const { code = NaN, stderr: output = "" } = error as { code?: number; stderr?: string };
    if (code === NOT_INSTALLED) return { command, result: "not run", output };
    return { command, result: code <= 2 && MAY_SAY_NO.test(command) ? "worked" : "failed", output };
  }
}
