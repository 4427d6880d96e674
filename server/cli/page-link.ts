/**
 * Lets a command take the link that another one has printed. That link names a page, so its server
 * is asked which streams the page shows, as the page itself asks.
 */
import type { Command } from "commander";
import {
  FACTS_QUERY,
  type ServerFacts,
  TOKEN_PARAMETER,
  joinAddresses,
  splitAddresses,
} from "#viewer/core/base/index.ts";
import { PAST_PARAMETER, RELAY_PARAMETER } from "#viewer/core/relay/index.ts";
import { withExporterToken, withholdTokenFrom } from "../exporter/exporter-token.ts";
import { isLoopbackHost } from "../http/address.ts";

const TAKES_EXPORTERS = /^(?:status|history|check|record|doctor|relay|show|serve|demo)$/;
/** A printed link ends with a slash or a query, unlike the usual URL of etcd, NATS or RabbitMQ. */
const PAGE_LINK = /^https?:\/\/[^\s,@?]+\/(?:\?\S*)?$/i;
const ANSWER_MS = 3_000;
const SHOWS_FILES = "error: that link shows files, and no stream. Name the files instead.";

/** Replaces each link to a page among a command line's words by the addresses of its streams. */
export function withStreamsOfLinks(
  words: readonly string[],
  program: Command,
): Promise<readonly string[]> {
  const command = program.commands.find((each) => each.name() === words[0]);
  if (command === undefined || !TAKES_EXPORTERS.test(command.name())) return Promise.resolve(words);

  const takesOtherValue = (flag: string | undefined): boolean =>
    flag !== "--exporter" &&
    command.options.some(({ long, required }) => long === flag && required);

  return Promise.all(
    words.map(async (word, index) => {
      const isLink = PAGE_LINK.test(word) && URL.canParse(word);
      if (!isLink || takesOtherValue(words[index - 1])) return word;

      const link = new URL(word);
      const facts = await factsOf(link);
      if (facts?.query !== undefined) command.error(SHOWS_FILES);
      return streamsOf(link, facts) ?? word;
    }),
  );
}

/** Undefined if no command of ours answers there, or if it refuses the token. */
async function factsOf(link: URL): Promise<ServerFacts | undefined> {
  const ask = (token: string | null): Promise<Response> =>
    fetch(new URL(FACTS_QUERY, link), {
      headers: token === null ? {} : { Authorization: `Bearer ${token}` },
      redirect: "error",
      signal: AbortSignal.timeout(ANSWER_MS),
    });

  try {
    // The link may be that of another system, which must not get the variable's token.
    const first = await ask(link.searchParams.get(TOKEN_PARAMETER));
    const isOurs = first.headers.get("WWW-Authenticate")?.includes('"raftglass"') === true;
    const token = new URL(withExporterToken(link.href)).searchParams.get(TOKEN_PARAMETER);
    const facts = (await (isOurs ? await ask(token) : first).json()) as ServerFacts;

    // A daemon serves its stream at its page's address, and names no `pages`.
    return facts.pages === undefined ? undefined : facts;
  } catch {
    return undefined;
  }
}

function streamsOf(link: URL, facts: ServerFacts | undefined): string | undefined {
  const named = link.searchParams.get("exporter");
  if (named !== null) return named;

  const streams = splitAddresses(facts?.exporter ?? "").filter((address) => URL.canParse(address));
  if (facts === undefined || streams.length === 0) return undefined;

  const token = link.searchParams.get(TOKEN_PARAMETER);
  const withToken = (url: URL): string => {
    // These ask for what only the page reads.
    for (const name of [RELAY_PARAMETER, PAST_PARAMETER]) url.searchParams.delete(name);
    if (token !== null) url.searchParams.set(TOKEN_PARAMETER, token);
    return url.href.replace(/^http/, "ws");
  };

  const addresses = streams.map((address, index) => {
    const url = new URL(address);
    if (facts.isOwn === true) return withToken(url);

    // Another machine's 127.0.0.1 is not ours, where a different cluster may run.
    const isOutOfReach = isLoopbackHost(url.hostname) && !isLoopbackHost(link.hostname);
    const passed = facts.through?.[index];
    if (passed && (passed.isOnlyWay || isOutOfReach)) return withToken(new URL(passed.path, link));

    withholdTokenFrom(address);
    return address;
  });

  return joinAddresses(addresses);
}
