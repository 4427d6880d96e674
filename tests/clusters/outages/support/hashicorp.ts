/** Clusters of Consul, Nomad and Vault for outages: servers only, which call nobody else. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { requireValue } from "#viewer/core/base/index.ts";
import { eventually } from "../../support/servers.ts";
import { type Member, OutageCluster, type Settings, jsonAt, textAt } from "./cluster.ts";

interface Peer {
  readonly id: string;
  readonly address: string;
  readonly isVoter: boolean;
}

const HOST = "127.0.0.1";
const at = (port: number): string => `${HOST}:${port}`;

export abstract class Hashicorp extends OutageCluster {
  /** Raft's member list, as that member has it. */
  protected abstract peers(asked: Member): Promise<readonly Peer[]>;
  protected abstract raftFolder(member: Member): string;
  /** Takes a member out of Raft's list, as an operator does. */
  abstract remove(leader: Member, member: Member): Promise<void>;

  async idOf(asked: Member, { name, ports }: Member): Promise<string> {
    const peer = (await this.peers(asked)).find(({ address }) => address === at(ports.advertised));
    return requireValue(peer, `${name} is listed`).id;
  }

  /** The recovery procedure: with this file a stopped server starts as a cluster of one. */
  writePeersFile(member: Member, id: string): Promise<void> {
    const peers = [{ id, address: at(member.ports.advertised), non_voter: false }];
    return writeFile(join(this.raftFolder(member), "peers.json"), JSON.stringify(peers));
  }

  protected override async isWhole(): Promise<boolean> {
    const [leader] = await this.roles();
    const voters = (await this.peers(leader)).filter(({ isVoter }) => isVoter);
    return voters.length === this.members.length;
  }

  protected async configFile({ dataDir }: Member, config: Settings): Promise<string> {
    await mkdir(dataDir, { recursive: true });
    await writeFile(`${dataDir}.json`, JSON.stringify(config));
    return `${dataDir}.json`;
  }
}

/** Consul and Nomad have the same API for Raft. */
abstract class Agents extends Hashicorp {
  async leads({ url, ports }: Member): Promise<boolean> {
    return (await jsonAt<string>(`${url}/v1/status/leader?stale`)) === at(ports.advertised);
  }

  async remove(leader: Member, member: Member): Promise<void> {
    const url = `${leader.url}/v1/operator/raft/peer?id=${await this.idOf(leader, member)}`;
    await eventually("a removal", () => textAt(url, { method: "DELETE" }));
  }

  protected async peers({ url }: Member): Promise<readonly Peer[]> {
    type Listed = { Servers: { ID: string; Address: string; Voter: boolean }[] };
    const listed = await jsonAt<Listed>(`${url}/v1/operator/raft/configuration`);
    return (listed?.Servers ?? []).map(({ ID, Address, Voter }) => ({
      id: ID,
      address: Address,
      isVoter: Voter,
    }));
  }

  protected get gossip(): readonly string[] {
    return this.members.map(({ ports }) => at(ports.other));
  }

  protected tlsFiles({ certificates }: Member): Settings | undefined {
    const own = certificates?.server;
    return own && { ca_file: this.trusted?.ca, cert_file: own.cert, key_file: own.key };
  }
}

export class Consul extends Agents {
  readonly program = "consul";

  async write({ url }: Member): Promise<boolean> {
    return (await textAt(`${url}/v1/kv/key`, { method: "PUT", body: "value" })) !== undefined;
  }

  protected raftFolder({ dataDir }: Member): string {
    return join(dataDir, "raft");
  }

  protected async wordsOf(member: Member, settings: Settings): Promise<readonly string[]> {
    const { http, peer, other } = member.ports;
    const tls = this.tlsFiles(member);

    const file = await this.configFile(member, {
      node_name: member.name,
      data_dir: member.dataDir,
      server: true,
      bootstrap_expect: 3,
      bind_addr: HOST,
      client_addr: HOST,
      ports: { http, server: peer, serf_lan: other, serf_wan: -1, dns: -1, grpc: -1 },
      retry_join: this.gossip,
      retry_interval: "1s",
      disable_update_check: true,
      performance: { raft_multiplier: 2 },
      autopilot: { cleanup_dead_servers: false, server_stabilization_time: "1s" },
      ...(tls && { ...tls, verify_incoming_rpc: true, verify_outgoing: true }),
      ...settings,
    });

    return ["agent", "-config-file", file];
  }
}

export class Nomad extends Agents {
  readonly program = "nomad";

  async write({ url }: Member): Promise<boolean> {
    const body = JSON.stringify({ Items: { value: String(Date.now()) } });
    return (await textAt(`${url}/v1/var/key`, { method: "PUT", body })) !== undefined;
  }

  protected raftFolder({ dataDir }: Member): string {
    return join(dataDir, "server", "raft");
  }

  protected async wordsOf(member: Member, settings: Settings): Promise<readonly string[]> {
    const { http, peer, other, advertised } = member.ports;
    const tls = this.tlsFiles(member);

    const file = await this.configFile(member, {
      name: member.name,
      data_dir: member.dataDir,
      bind_addr: HOST,
      ports: { http, rpc: peer, serf: other },
      advertise: { http: at(http), rpc: at(advertised), serf: at(other) },
      server: {
        enabled: true,
        bootstrap_expect: 3,
        num_schedulers: 1,
        raft_multiplier: 2,
        server_join: { retry_join: this.gossip, retry_interval: "1s" },
      },
      // Only a client probes for cloud metadata.
      client: { enabled: false },
      consul: { auto_advertise: false, server_auto_join: false, client_auto_join: false },
      disable_update_check: true,
      autopilot: { cleanup_dead_servers: false, server_stabilization_time: "1s" },
      ...(tls && { tls: { ...tls, rpc: true } }),
      ...settings,
    });

    return ["agent", "-config", file];
  }
}

export class Vault extends Hashicorp {
  readonly program = "vault";
  #key = "";
  #token = "";

  async write(member: Member): Promise<boolean> {
    const policy = `# ${Date.now()}\npath "key" { capabilities = ["read"] }`;
    return (await this.#ask(member, "policies/acl/key", { policy })) !== undefined;
  }

  async leads(member: Member): Promise<boolean> {
    return (await this.#ask<{ is_self: boolean }>(member, "leader"))?.is_self === true;
  }

  override async start(member: Member, changes: Settings = {}): Promise<void> {
    await this.launch(member, changes);
    await this.unseal(member);
  }

  async unseal(member: Member): Promise<void> {
    await eventually(`${member.name} unsealed`, async () => {
      const status = await this.#ask<{ sealed: boolean }>(member, "unseal", { key: this.#key });
      return status?.sealed === false || undefined;
    });
  }

  async remove(leader: Member, { name }: Member): Promise<void> {
    const path = "storage/raft/remove-peer";
    await eventually("a removal", () => this.#ask(leader, path, { server_id: name }));
  }

  protected override async initialize(): Promise<void> {
    const first = requireValue(this.members[0], "a member");
    await eventually("Vault's API", () => this.#ask(first, "seal-status"));
    const body = JSON.stringify({ secret_shares: 1, secret_threshold: 1 });
    const request = { method: "PUT", body, signal: AbortSignal.timeout(60_000) };
    type Secrets = { keys: [string]; root_token: string };
    const secrets = await jsonAt<Secrets>(`${first.url}/v1/sys/init`, request);
    const { keys, root_token } = requireValue(secrets, "Vault is initialized");
    this.#key = keys[0];
    this.#token = root_token;
    await this.unseal(first);
    const autopilot = { server_stabilization_time: "1s" };
    const path = "storage/raft/autopilot/configuration";
    await eventually("an active Vault", () => this.#ask(first, path, autopilot));
    await Promise.all(this.members.map((member) => this.unseal(member)));
  }

  protected async peers(asked: Member): Promise<readonly Peer[]> {
    type Server = { node_id: string; address: string; voter: boolean };
    type Listed = { data: { config: { servers: Server[] } } };
    const listed = await this.#ask<Listed>(asked, "storage/raft/configuration");
    return (listed?.data.config.servers ?? []).map(({ node_id, address, voter }) => ({
      id: node_id,
      address,
      isVoter: voter,
    }));
  }

  protected raftFolder({ dataDir }: Member): string {
    return join(dataDir, "raft");
  }

  /** Its one setting is `join`: the URLs that it tries to join. */
  protected async wordsOf(member: Member, settings: Settings): Promise<readonly string[]> {
    const { name, dataDir, url, ports } = member;
    const others = this.members.filter((each) => each !== member).map((each) => each.url);
    const urls = (settings["join"] as readonly string[] | undefined) ?? others;

    const listener = {
      address: at(ports.http),
      cluster_address: at(ports.peer),
      tls_disable: true,
    };

    const raft = {
      path: dataDir,
      node_id: name,
      performance_multiplier: "2",
      autopilot_reconcile_interval: "2s",
      autopilot_update_interval: "1s",
      retry_join: urls.map((each) => ({ leader_api_addr: each })),
    };

    const file = await this.configFile(member, {
      api_addr: url,
      cluster_addr: `https://${at(ports.advertised)}`,
      disable_mlock: true,
      listener: [{ tcp: listener }],
      storage: { raft },
    });

    return ["server", "-config", file];
  }

  #ask<T = object>({ url }: Member, path: string, body?: object): Promise<T | undefined> {
    return jsonAt(`${url}/v1/sys/${path}`, {
      headers: { "X-Vault-Token": this.#token },
      ...(body && { method: "PUT", body: JSON.stringify(body) }),
    });
  }
}
