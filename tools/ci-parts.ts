/**
 * The parts of `.ci/run --all`: which tests each has, and what they need. `.ci/run` asks
 * `node tools/ci-parts.ts` for their names, and `node tools/ci-parts.ts PART LIST` for a list.
 */
import { globSync } from "node:fs";
import { posix } from "node:path";

interface Part {
  /** Debian's packages. */
  readonly packages: readonly string[];
  /** Folders, which end in `/`, or patterns. A file belongs to the first part that names it. */
  readonly tests: readonly string[];
  /** The checks of tools/verify.mjs of which it runs a share. */
  readonly checks?: readonly string[];
  /** It also runs all checks on this clock that no part names. */
  readonly otherChecks?: "--virtual-time" | "--real-time";
}

/** A bare machine has no fonts, and the screenshots show text. */
const BROWSER = ["chromium-headless-shell", "fonts-dejavu-core", "fontconfig"];
/** Go's race detector needs the C compiler. */
const GO = ["golang-go", "gcc", "libc6-dev"];
const GO_EXPORTER = [...GO, "golang-github-hashicorp-raft-dev", "golang-golang-x-net-dev"];
const ETCD = ["etcd-server", "etcd-client"];

export const PARTS: Readonly<Record<string, Part>> = {
  live: {
    // Only the Chromium with windows has notifications.
    packages: [...BROWSER, "chromium"],
    tests: [
      "e2e/{graph,incidents,timeline,sequence,compare}/",
      "src/{viewer,workbench,shell}/",
      "tests/sharing/",
    ],
  },
  page: {
    // The main path works in Firefox and WebKit, too, and another program reads the QR code.
    packages: [...BROWSER, "firefox-esr", "webkit2gtk-driver", "xvfb", "zbar-tools"],
    tests: ["e2e/{shell,share}/"],
  },
  sources: {
    // Only the Chromium with windows installs apps.
    packages: [...BROWSER, "chromium", ...GO_EXPORTER, ...ETCD],
    tests: ["e2e/{sources,files,released,offline,security}/"],
  },
  classroom: {
    // The oracle is a Go program over etcd's raft library.
    packages: [...BROWSER, ...GO, "golang-etcd-server-dev"],
    tests: [
      "e2e/{playground,teach}/",
      "{src,server}/classroom/",
      "tests/verification/{etcd-oracle,exercises,random-worlds,state-search}/",
    ],
    checks: ["oracle", "raft", "states", "own-raft"],
  },
  logs: {
    // Logs are followed through the real ssh, on hosts with other tools and shells too, and kubectl.
    packages: [...BROWSER, "openssh-server", "busybox", "tcsh", "kubernetes-client"],
    tests: ["e2e/logs/", "src/diagnosis/", "tests/{logs,scoreboard}/", "tests/clusters/follow-*"],
    checks: ["scoreboard", "log-laws"],
  },
  verdicts: {
    packages: [],
    tests: [
      "tests/{findings,support}/",
      "tests/verification/{against,laws,mocks,stalls,truth,faults/views}/",
    ],
    checks: ["truth", "views", "mocks", "grid", "stories", "laws"],
  },
  judges: {
    packages: [],
    tests: ["tests/verification/"],
    otherChecks: "--virtual-time",
  },
  servers: {
    // The files to copy are run in their languages. A class of viewers sits behind a proxy with TLS.
    packages: [
      ...GO_EXPORTER,
      "python3",
      "rustc",
      "default-jdk-headless",
      "nginx-light",
      "openssl",
      "systemd",
    ],
    tests: [
      "server/",
      "tests/export-api/",
      "tests/clusters/{clients,deploy,exporter,lab,nginx,processes,random-faults}*",
    ],
    otherChecks: "--real-time",
  },
  clusters: {
    // RabbitMQ's own service may start with it; the tests' nodes have ports and a port mapper of their own.
    packages: [...BROWSER, ...ETCD, "nats-server", "rabbitmq-server", "openssl"],
    tests: ["tests/clusters/"],
  },
  package: {
    // The manual's commands are typed into a Mac's shell, too. The newest Node needs libatomic1.
    // The benchmarks measure the Go exporter and `demo --etcd`, and compare with lnav.
    packages: [...BROWSER, "zsh", "libatomic1", ...GO_EXPORTER, ...ETCD, "lnav"],
    tests: ["tests/docs/", "tools/"],
    checks: ["unused"],
  },
};

/** The files that each of npm's scripts can run. A file goes to the first that matches. */
const SCRIPTS = {
  e2e: "e2e/**/*.spec.ts",
  clusters: "tests/clusters/**/*.test.ts",
  examples: "tests/docs/*.test.ts",
  unit: "{src,server,tests,tools}/**/*.test.{ts,tsx}",
};

/** These judge timing, so they need an idle machine: `npm run verify -- cost`. */
const BY_HAND = "tests/clusters/*-cost.test.ts";

/** Paths from the root, with `/`, of all that looks like a test and that CI should run. */
export function findTests(): readonly string[] {
  const pattern = "{bench,clients,e2e,server,src,tests,tools}/**/*.{test,spec}.*";
  return globSync(pattern, { cwd: new URL("../", import.meta.url) })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => !posix.matchesGlob(path, BY_HAND))
    .toSorted();
}

/** The part that has a test file, and the script that runs it. Nothing if either is missing. */
export function placeOf(path: string): { part: string; script: string } | undefined {
  const matches = (pattern: string): boolean =>
    posix.matchesGlob(path, pattern.endsWith("/") ? `${pattern}**` : pattern);
  const [part] = Object.entries(PARTS).find(([, { tests }]) => tests.some(matches)) ?? [];
  const [script] = Object.entries(SCRIPTS).find(([, pattern]) => matches(pattern)) ?? [];
  return part === undefined || script === undefined ? undefined : { part, script };
}

/** `checks` and `other-checks` are options of `npm run verify -- all`. A script's name lists files. */
export function listOf(name: string, list: string): readonly string[] {
  const part = PARTS[name];
  if (part === undefined) throw new Error(`There is no part ${name}.`);
  if (list === "packages") return part.packages;
  if (list === "checks") return part.checks ?? [];

  if (list === "other-checks") {
    const named = Object.values(PARTS).flatMap(({ checks = [] }) => checks);
    return part.otherChecks === undefined ? [] : [part.otherChecks, "--except", ...named];
  }

  if (!Object.hasOwn(SCRIPTS, list)) throw new Error(`There is no list ${list}.`);
  return findTests().filter((path) => {
    const place = placeOf(path);
    return place?.part === name && place.script === list;
  });
}

if (import.meta.main) {
  const [name, list = ""] = process.argv.slice(2);
  console.log((name === undefined ? Object.keys(PARTS) : listOf(name, list)).join(" "));
}
