/** Reads user, password and certificates from files and environment, never the command line. */
import { X509Certificate, createPrivateKey } from "node:crypto";
import { readFile } from "node:fs/promises";
import { createSecureContext } from "node:tls";
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import { decodeText } from "#workbench/core/inputs/index.ts";
import type { TlsKeys } from "./http-client.ts";

export interface CredentialFlags extends TlsFlags {
  readonly passwordFile?: string;
}

export interface User {
  readonly name: string;
  readonly password: string;
}

interface Credentials {
  readonly tls: TlsKeys;
  readonly user?: User;
}

type EnvironmentVariables = Readonly<Record<string, string | undefined>>;

/** `kind` is part of the variables' names: RAFTGLASS_ETCD_USER, RAFTGLASS_ETCD_PASSWORD. */
export async function readCredentials(
  flags: CredentialFlags,
  environment: EnvironmentVariables,
  kind: string,
): Promise<Result<Credentials, string>> {
  const tls = await readTls(flags);
  if (!tls.ok) return tls;
  const user = await readUser(flags, environment, kind);
  if (!user.ok) return user;
  return ok({ tls: tls.value, ...(user.value && { user: user.value }) });
}

/**
 * Reads the user from the environment or the password file. The file's first line is
 * `user:password`, or just the password if the environment names the user.
 */
async function readUser(
  { passwordFile }: CredentialFlags,
  environment: EnvironmentVariables,
  kind: string,
): Promise<Result<User | undefined, string>> {
  const nameVariable = nameOf(kind, "USER");
  const passwordVariable = nameOf(kind, "PASSWORD");
  const name = environment[nameVariable];
  if (passwordFile === undefined) {
    const password = environment[passwordVariable];
    if (name === undefined && password === undefined) return ok(undefined);
    if (name !== undefined && password !== undefined) return ok({ name, password });
    const [there, missing] =
      name === undefined ? [passwordVariable, nameVariable] : [nameVariable, passwordVariable];
    return fail(`${there} is set, but ${missing} is not. Set both, or use --password-file.`);
  }

  const text = await readTextFile(passwordFile);
  if (!text.ok) return text;

  const line = text.value.split(/\r?\n/, 1)[0] ?? "";
  if (name !== undefined) return ok({ name, password: line });

  const colon = line.indexOf(":");
  if (colon > 0) return ok({ name: line.slice(0, colon), password: line.slice(colon + 1) });

  return fail(
    `The first line of ${passwordFile} must be user:password, unless ${nameVariable} is set.`,
  );
}

function nameOf(kind: string, what: string): string {
  return `RAFTGLASS_${kind.toUpperCase()}_${what}`;
}

export interface TlsFlags {
  readonly cacert?: string;
  readonly cert?: string;
  readonly key?: string;
}

/** Reads and checks the TLS files. Fails with a sentence that says which one can't be used. */
export async function readTls({ cacert, cert, key }: TlsFlags): Promise<Result<TlsKeys, string>> {
  if ((cert === undefined) !== (key === undefined)) {
    return fail("A client certificate needs both --cert and --key.");
  }

  const tls: { ca?: string; cert?: string; key?: string } = {};
  for (const [name, file] of [
    ["ca", cacert],
    ["cert", cert],
    ["key", key],
  ] as const) {
    if (file === undefined) continue;
    const text = await readTextFile(file);
    if (!text.ok) return text;
    if (reasonWhy(() => PARSE[name](text.value)) !== undefined) return fail(`${file}: ${NO[name]}`);
    tls[name] = text.value;
  }

  if (!isPair(tls)) return fail(`${key}: this key does not match the certificate in ${cert}.`);
  const why = reasonWhy(() => createSecureContext(tls));
  if (why !== undefined) return fail(`The TLS files can't be used: ${why}.`);

  return ok(tls);
}

/**
 * Parsers that check each file early. OpenSSL would fail only on connecting, or ignore the file.
 */
const PARSE = {
  ca: (text: string) => new X509Certificate(text),
  cert: (text: string) => new X509Certificate(text),
  key: (text: string) => createPrivateKey(text),
} as const;
const NO_CERTIFICATE = "no certificate found. The file must be in PEM format.";
const NO = {
  ca: NO_CERTIFICATE,
  cert: NO_CERTIFICATE,
  key: "no key found. The file must be an unencrypted private key in PEM format.",
} as const;

/** Whether the key matches the certificate. OpenSSL checks that only if both have the same type. */
function isPair({ cert, key }: TlsKeys): boolean {
  if (cert === undefined || key === undefined) return true;
  return PARSE.cert(cert).checkPrivateKey(PARSE.key(key));
}

/** The reason that OpenSSL gives for a failure; undefined on success. */
function reasonWhy(attempt: () => unknown): string | undefined {
  try {
    attempt();
    return undefined;
  } catch (error) {
    const { reason } = error as { readonly reason?: unknown };
    return typeof reason === "string" ? reason : "they can't be read";
  }
}

/**
 * Reads a small text file, as the user's editor saved it. Fails with a sentence
 * that says why it can't be read.
 */
async function readTextFile(file: string): Promise<Result<string, string>> {
  try {
    const text = decodeText(await readFile(file));
    return text.ok ? text : fail(`${file} can't be read. ${text.error}`);
  } catch (error) {
    const code = (error as { readonly code?: unknown }).code;
    const why = code === "ENOENT" ? "there is no such file" : `it can't be read (${String(code)})`;
    return fail(`${file}: ${why}.`);
  }
}
