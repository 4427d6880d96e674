/** A cluster of etcd for outages. */
import { join } from "node:path";
import { eventually } from "../../support/servers.ts";
import { type Member, OutageCluster, type Settings, jsonAt, run } from "./cluster.ts";

interface Status {
  readonly header: { readonly member_id: string; readonly revision: string };
  readonly leader?: string;
}

export class Etcd extends OutageCluster {
  readonly program = "etcd";

  async write(member: Member, value = "value", key = "key"): Promise<boolean> {
    return (await ask(member, "kv/put", { key: btoa(key), value: btoa(value) })) !== undefined;
  }

  async leads(member: Member): Promise<boolean> {
    const status = await this.status(member);
    return status !== undefined && status.leader === status.header.member_id;
  }

  status(member: Member): Promise<Status | undefined> {
    return ask(member, "maintenance/status", {});
  }

  peerUrl(port: number): string {
    return `${this.trusted === undefined ? "http" : "https"}://127.0.0.1:${port}`;
  }

  /** Retries, because etcd refuses changes until its members have been connected for 5 s. */
  ctl({ url }: Member, ...words: readonly string[]): Promise<string> {
    const options = { env: { ...process.env, ETCDCTL_API: "3" }, timeout: 20_000 };
    return eventually(`etcdctl ${words.join(" ")}`, () =>
      run("etcdctl", ["--endpoints", url, ...words], options).then(
        ({ stdout }) => stdout,
        () => undefined,
      ),
    );
  }

  /** In hex, of the member that is listed with that peer port. */
  async idAt(asked: Member, port: number): Promise<string> {
    const lines = (await this.ctl(asked, "member", "list")).split("\n");
    return lines.find((line) => line.includes(this.peerUrl(port)))?.split(",")[0] ?? "";
  }

  async snapshot(member: Member): Promise<string> {
    const file = join(this.folder, "snapshot.db");
    await this.ctl(member, "snapshot", "save", file);
    return file;
  }

  /** Replaces the data of a stopped member. */
  async restore(member: Member, snapshot: string, token: string): Promise<void> {
    await this.wipe(member);
    const flags = flagsOf({ ...this.#identityOf(member), "initial-cluster-token": token });
    await this.ctl(member, "snapshot", "restore", snapshot, ...flags);
  }

  protected async wordsOf(member: Member, settings: Settings): Promise<readonly string[]> {
    const own = member.certificates?.server;
    return flagsOf({
      ...this.#identityOf(member),
      "listen-client-urls": member.url,
      "advertise-client-urls": member.url,
      "listen-peer-urls": this.peerUrl(member.ports.peer),
      "heartbeat-interval": 250,
      "election-timeout": 1_500,
      logger: "zap",
      ...(own && {
        "peer-cert-file": own.cert,
        "peer-key-file": own.key,
        "peer-trusted-ca-file": this.trusted?.ca,
        "peer-client-cert-auth": true,
      }),
      ...settings,
    });
  }

  #identityOf({ name, dataDir, ports }: Member): Settings {
    const all = this.members.map((each) => `${each.name}=${this.peerUrl(each.ports.advertised)}`);
    return {
      name,
      "data-dir": dataDir,
      "initial-advertise-peer-urls": this.peerUrl(ports.advertised),
      "initial-cluster": all.join(","),
    };
  }
}

function flagsOf(settings: Settings): readonly string[] {
  return Object.entries(settings).map(([name, value]) => `--${name}=${String(value)}`);
}

function ask<T>({ url }: Member, path: string, question: object): Promise<T | undefined> {
  return jsonAt(`${url}/v3/${path}`, { method: "POST", body: JSON.stringify(question) });
}
