/** A cluster of NATS for outages, with one stream that has a replica on each server. */
import { writeFile } from "node:fs/promises";
import { ACCOUNT, ACCOUNTS_WITH_PASSWORDS, type NatsAccount } from "../../support/nats-accounts.ts";
import { requestOfNats } from "../../support/nats-request.ts";
import { eventually } from "../../support/servers.ts";
import { type Member, OutageCluster, type Settings, WRITE_MS, jsonAt, textAt } from "./cluster.ts";

const STREAM = { name: "ORDERS", subjects: ["orders"], storage: "file", num_replicas: 3 };

/** Its settings: `cluster`, a name; `store`, a size; `http`, a port. */
export class Nats extends OutageCluster {
  readonly program = "nats-server";

  write(member: Member, value = "value"): Promise<boolean> {
    return this.ask(member, "orders", { value });
  }

  async leads({ name, url }: Member): Promise<boolean> {
    const status = await jsonAt<{ meta_cluster?: { leader?: string } }>(`${url}/jsz`);
    return status?.meta_cluster?.leader === name;
  }

  /** Whether JetStream replies in time, and without an error. */
  ask(member: Member, subject: string, body: object, as: NatsAccount = ACCOUNT): Promise<boolean> {
    const login = ACCOUNTS_WITH_PASSWORDS.login(as);
    return requestOfNats({
      port: member.ports.other,
      login,
      subject,
      body,
      withinMs: WRITE_MS,
    }).then(
      (reply) => (reply as { readonly error?: unknown }).error === undefined,
      () => false,
    );
  }

  protected override async initialize(): Promise<void> {
    const [leader] = await this.roles();
    const subject = `$JS.API.STREAM.CREATE.${STREAM.name}`;
    await eventually(
      "a stream",
      async () =>
        (await this.ask(leader, subject, { ...STREAM, num_replicas: this.members.length })) ||
        undefined,
    );
  }

  protected override async isWhole(): Promise<boolean> {
    const answers = await Promise.all(this.members.map(({ url }) => textAt(`${url}/healthz`)));
    return !answers.includes(undefined);
  }

  protected async wordsOf(member: Member, settings: Settings): Promise<readonly string[]> {
    const { name, dataDir, ports, certificates } = member;
    const { cluster = "shop", store = "1GB", http = ports.http } = settings;
    const routes = this.members.map((each) => `"nats://127.0.0.1:${each.ports.advertised}"`);

    const tls =
      certificates &&
      `tls { cert_file: "${certificates.server.cert}", key_file: "${certificates.server.key}",
        ca_file: "${this.trusted?.ca}" }`;

    await writeFile(
      `${dataDir}.conf`,
      `server_name: ${name}
listen: "127.0.0.1:${ports.other}"
http: "127.0.0.1:${String(http)}"
jetstream { store_dir: "${dataDir}", max_file_store: ${String(store)} }
cluster {
  name: ${String(cluster)}, listen: "127.0.0.1:${ports.peer}"
  routes: [${routes.join(", ")}]
  ${tls ?? ""}
}
${ACCOUNTS_WITH_PASSWORDS.config}
`,
    );

    return ["-c", `${dataDir}.conf`];
  }
}
