/** Gives each line of a text to its sender, by the headers that were pasted, forwarded or quoted. */
import type { Address } from "postal-mime";
import type { LinkedLine } from "./links-in-text.ts";
import { isSamePerson, peopleIn } from "./people.ts";
import { type Envelope, findStranger } from "./unread-headers.ts";

export interface MailLine extends LinkedLine {
  /** The line was made from HTML, whose layout doesn't prove what is a header. */
  readonly isFromHtml?: boolean;
}

export interface Mail {
  /** Undefined for the lines above the first mail. */
  readonly sender: Address | undefined;
  /** Somebody else who may have sent these lines. */
  readonly stranger?: Address;
  readonly lines: readonly MailLine[];
}

interface OpenMail extends Mail {
  readonly lines: MailLine[];
  readonly envelope: Envelope | undefined;
  /** The mail is only quoted or suspected, so its sender is no student unless it has a run. */
  readonly needsRun?: boolean;
}

const FROM = /^((?:> ?)*)From:(.*)/i;
/** Shows that a `From:` without an address, as Outlook writes it, begins a mail. */
const BELOW_FROM = /^(?:Sent|To):\s/i;
/** How far below `From:` the recipients and the subject are looked for. */
const HEADER_LINES = 12;

export function hasRun({ lines }: Mail): boolean {
  return lines.some(({ links }) => links.some(({ runText }) => runText !== ""));
}

/**
 * Cuts a text at each header. The first mail has the lines that no header owns. A quoted header owns
 * only quoted lines, and an unquoted one of a recipient owns none: it is part of a reply.
 */
export function cutAtSenders(
  lines: readonly MailLine[],
  envelope: Envelope | undefined,
): readonly [Mail, ...Mail[]] {
  const outer: OpenMail = { sender: envelope?.sender, lines: [], envelope };
  const inner: OpenMail[] = [];
  /** The owners of the lines, each from its depth of quoting on. */
  let owners = [{ depth: 0, mail: outer }];
  const ownerAt = (depth: number): OpenMail =>
    owners.findLast((owner) => owner.depth <= depth)?.mail ?? outer;

  for (const [at, line] of lines.entries()) {
    const depth = depthOf(line);
    const around = ownerAt(depth);
    const from = line.isFromHtml ? undefined : readSender(lines, at);
    const isReplied =
      envelope?.recipients.some((each) => from && isSamePerson(from, each)) === true;

    let begun: OpenMail | undefined;
    if (from === undefined) {
      const stranger = around.envelope && findStranger(lines, at, around.envelope);
      begun = stranger && { ...around, lines: [], stranger, needsRun: true };
    } else if (envelope && isSamePerson(from, envelope.sender)) {
      begun = outer;
    } else if (depth > 0 || !isReplied) {
      const own = readEnvelope(from, lines.slice(at, at + HEADER_LINES));
      begun = { sender: from, lines: [], envelope: own, needsRun: depth > 0 };
    }

    if (begun !== undefined) {
      if (begun !== outer) inner.push(begun);
      owners = [...owners.filter((owner) => owner.depth < depth), { depth, mail: begun }];
      // What the recipient has quoted in turn is the sender's own earlier mail.
      if (isReplied) owners.push({ depth: depth + 1, mail: around });
    }

    ownerAt(depth).lines.push(line);
  }

  return [outer, ...inner.filter((mail) => mail.needsRun !== true || hasRun(mail))];
}

function depthOf({ text }: LinkedLine): number {
  return (/^[> ]*/.exec(text)?.[0] ?? "").replaceAll(" ", "").length;
}

/** The sender, if a `From:` header begins at this line. It may be quoted, and folded. */
function readSender(lines: readonly LinkedLine[], at: number): Address | undefined {
  const [, quote = "", begun] = FROM.exec(lines[at]?.text ?? "") ?? [];
  if (begun === undefined) return undefined;

  const textAt = (line: number): string => lines[line]?.text.slice(quote.length) ?? "";
  let value = begun;
  let next = at + 1;
  for (; !value.includes("@") && /^[ \t]+\S/.test(textAt(next)); next++) {
    value += textAt(next);
  }
  if (!value.includes("@") && !BELOW_FROM.test(textAt(next))) return undefined;

  return peopleIn(value)[0];
}

function readEnvelope(sender: Address, lines: readonly LinkedLine[]): Envelope {
  const [headers = ""] = lines
    .map(({ text }) => text.replace(/^[> ]*/, ""))
    .join("\n")
    .split("\n\n");
  const recipients = [...headers.matchAll(/^(?:To|Cc):(.*)/gim)].flatMap(([, value = ""]) =>
    peopleIn(value),
  );
  return { sender, recipients, subject: /^Subject:\s*(.*)/im.exec(headers)?.[1] ?? "" };
}
