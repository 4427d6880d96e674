import { generateKeyPairSync } from "node:crypto";
import { join } from "node:path";
import { rootCertificates } from "node:tls";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { folderOf } from "#tests/support/server/temporary.ts";
import { runCommand } from "#tests/support/server/run-command.ts";
import { readCredentials } from "./credentials.ts";

describe("user and password", () => {
  it("come from the environment", async () => {
    const environment = { RAFTGLASS_ETCD_USER: "me", RAFTGLASS_ETCD_PASSWORD: "secret" };
    const user = { name: "me", password: "secret" };
    expect(await readCredentials({}, environment, "etcd")).toEqual({
      ok: true,
      value: { tls: {}, user },
    });
  });

  it("come from the first line of a file, and a password may have colons", async () => {
    const folder = await folderOf({ both: "me:se:cret\n", one: "se:cret\r\n" });
    const user = { name: "me", password: "se:cret" };
    const read = await readCredentials({ passwordFile: join(folder, "both") }, {}, "etcd");
    expect(read).toEqual({ ok: true, value: { tls: {}, user } });
    const named = { RAFTGLASS_ETCD_USER: "me" };
    const one = await readCredentials({ passwordFile: join(folder, "one") }, named, "etcd");
    expect(one).toEqual({ ok: true, value: { tls: {}, user } });
  });

  it.each(["password-with-bom.txt", "password-utf16.txt"])("come from %s", async (name) => {
    const passwordFile = fileURLToPath(
      new URL(`../../../../tests/support/core/files/${name}`, import.meta.url),
    );
    const read = await readCredentials({ passwordFile }, {}, "etcd");
    expect(read.ok && read.value.user?.name).toBe("user");
    expect(read.ok && read.value.user?.password).toMatch(/^pässwörd\d$/);
  });

  it("name an encoding that can't be read", async () => {
    const folder = await folderOf({ wide: Buffer.from("me:secret", "utf16le").toString() });
    const read = await readCredentials({ passwordFile: join(folder, "wide") }, {}, "etcd");
    expect(read.ok || read.error).toContain("It is in UTF-16 without a byte order mark.");
  });

  it("are not needed", async () => {
    expect(await readCredentials({}, {}, "etcd")).toEqual({ ok: true, value: { tls: {} } });
  });
});

describe("what is missing is said in a sentence", () => {
  it.each([
    [{}, { RAFTGLASS_ETCD_USER: "me" }, "RAFTGLASS_ETCD_PASSWORD is not"],
    [{}, { RAFTGLASS_ETCD_PASSWORD: "secret" }, "RAFTGLASS_ETCD_USER is not"],
    [{ cert: "me.pem" }, {}, "both --cert and --key"],
    [{ cacert: "/nowhere/ca.pem" }, {}, "/nowhere/ca.pem: there is no such file."],
    [{ passwordFile: "/nowhere/secret" }, {}, "/nowhere/secret: there is no such file."],
  ])("%j with %j", async (flags, environment, hint) => {
    const read = await readCredentials(flags, environment, "etcd");
    expect(read.ok ? "" : read.error).toContain(hint);
  });

  it("without telling the password", async () => {
    const folder = await folderOf({ one: "secret\n" });
    const read = await readCredentials({ passwordFile: join(folder, "one") }, {}, "etcd");
    expect(read.ok ? "" : read.error).toContain("user:password");
    expect(read.ok ? "" : read.error).not.toContain("secret\n");
  });
});

describe("files for TLS", () => {
  const privateKeyEncoding = { type: "pkcs8", format: "pem" } as const;
  const locked = { ...privateKeyEncoding, cipher: "aes-256-cbc", passphrase: "secret" } as const;
  const publicKeyEncoding = { type: "spki", format: "pem" } as const;
  const pair = (how: typeof privateKeyEncoding | typeof locked): string =>
    generateKeyPairSync("ed25519", { publicKeyEncoding, privateKeyEncoding: how }).privateKey;

  const files = {
    certificate: `A line of talk.\n${rootCertificates[0]}\n${rootCertificates[1]}\n`,
    key: pair(privateKeyEncoding),
    locked: pair(locked),
    none: "no PEM",
    empty: "",
  };

  it.each([
    [{ cacert: "none" }, "none: no certificate found."],
    [{ cacert: "empty" }, "empty: no certificate found."],
    [{ cacert: "key" }, "key: no certificate found."],
    [{ cert: "none", key: "key" }, "none: no certificate found."],
    [{ cert: "key", key: "certificate" }, "key: no certificate found."],
    [{ cert: "certificate", key: "none" }, "none: no key found."],
    [{ cert: "certificate", key: "empty" }, "empty: no key found."],
    [{ cert: "certificate", key: "locked" }, "locked: no key found."],
    [{ cert: "certificate", key: "key" }, "key: this key does not match the certificate in "],
  ])("that are of no use are refused: %j", async (flags, hint) => {
    const folder = await folderOf(files);
    const paths = Object.entries(flags).map(([name, file]) => [name, join(folder, file)]);
    const read = await readCredentials(Object.fromEntries(paths) as typeof flags, {}, "etcd");
    expect(read.ok ? "" : read.error).toContain(hint);
  });

  it("that are certificates are taken as they are", async () => {
    const folder = await folderOf(files);
    const read = await readCredentials({ cacert: join(folder, "certificate") }, {}, "etcd");
    expect(read).toEqual({ ok: true, value: { tls: { ca: files.certificate } } });
  });

  it("end the command with a sentence", async () => {
    const folder = await folderOf(files);
    const cert = join(folder, "none");
    const key = join(folder, "key");
    const words = ["bridge", "etcd", "https://127.0.0.1:1", "--cert", cert, "--key", key];
    const { code, err } = await runCommand(words);
    expect([code, err]).toEqual([1, expect.stringContaining(`${cert}: no certificate`)]);
  });
});
