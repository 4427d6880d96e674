/** Accounts in NATS' operator mode: JWTs, each signed by the one above it. */
import { type KeyObject, createPublicKey, generateKeyPairSync, sign } from "node:crypto";
import type { NatsAccounts } from "./nats-accounts.ts";

/** Of the account with the streams, `name` is for people; its id is its public key. */
export function operatorAccounts(name: string): NatsAccounts {
  const operator = newKey("operator");
  const system = newKey("account");
  const application = newKey("account");
  const token = signed(operator, operator, "test operator", { type: "operator" });
  const unlimited = { subs: -1, data: -1, payload: -1, imports: -1, exports: -1, wildcards: true };
  const limits = { ...unlimited, conn: -1, leaf: -1 };
  const streams = { mem_storage: -1, disk_storage: -1, streams: -1, consumer: -1 };
  const accountToken = (key: Key, called: string, more: object): string =>
    signed(operator, key, called, { type: "account", limits: { ...limits, ...more } });

  return {
    id: application.id,
    config: `operator: "${token}"
system_account: ${system.id}
resolver: MEMORY
resolver_preload: {
  ${system.id}: "${accountToken(system, "SYS", {})}"
  ${application.id}: "${accountToken(application, name, streams)}"
}`,
    login: (account) => {
      const by = account === "SYS" ? system : application;
      const claims = { type: "user", bearer_token: true, subs: -1, data: -1, payload: -1 };
      return { jwt: signed(by, newKey("user"), "test", claims) };
    },
  };
}

interface Key {
  /** The public key as NATS writes it. */
  readonly id: string;
  readonly secret: KeyObject;
}

/** The first byte, which becomes the first letter: O, A or U. */
const KINDS = { operator: 14 << 3, account: 0, user: 20 << 3 } as const;

function newKey(kind: keyof typeof KINDS): Key {
  const { privateKey: secret } = generateKeyPairSync("ed25519");
  const { x = "" } = createPublicKey(secret).export({ format: "jwk" });
  const bytes = [KINDS[kind], ...Buffer.from(x, "base64url")];
  const sum = crc16(bytes);
  return { id: base32([...bytes, sum & 0xff, sum >> 8]), secret };
}

function signed(by: Key, { id: sub }: Key, name: string, claims: object): string {
  const encode = (part: object): string => Buffer.from(JSON.stringify(part)).toString("base64url");
  const issued = { jti: "test", iat: Math.floor(Date.now() / 1_000), iss: by.id, name, sub };
  const header = { typ: "JWT", alg: "ed25519-nkey" };
  const text = `${encode(header)}.${encode({ ...issued, nats: { ...claims, version: 2 } })}`;
  return `${text}.${sign(null, Buffer.from(text), by.secret).toString("base64url")}`;
}

/** CRC-16/XMODEM. */
function crc16(bytes: readonly number[]): number {
  let sum = 0;
  for (const byte of bytes) {
    sum ^= byte << 8;
    for (let bit = 0; bit < 8; bit += 1) {
      sum = ((sum & 0x8000) === 0 ? sum << 1 : (sum << 1) ^ 0x1021) & 0xffff;
    }
  }
  return sum;
}

function base32(bytes: readonly number[]): string {
  const bits = bytes.map((byte) => byte.toString(2).padStart(8, "0")).join("");
  const digits = bits.match(/.{5}/g) ?? [];
  return digits.map((five) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"[parseInt(five, 2)]).join("");
}
