/** Finds the titles in a pasted text that say which member each excerpt is from. */

/**
 * Titles are sought only in texts of up to this many lines. A real log would give false matches.
 */
const TITLED_LINES = 500;
const NAME = String.raw`([a-z][\w.-]{0,60}?\d[\w.-]{0,60}|[a-z]{3,12} \d{1,3})`;
/** A heading that names a member: `**vault-1**`, `## Logs of node 2` or `etcd3 log:`. */
const TITLE = new RegExp(
  String.raw`^[-#*=_/[ ]*(?:(?:logs? )?(?:of|from|on|for) )?${NAME}(?:'s)?(?: logs?)?[-:：*=_\] ]*$`,
  "i",
);
/** The words that may come before the member's name in a sentence that introduces a log. */
const PRESENTS =
  "and|also|now|next|then|first|finally|lastly|here|this|these|that|below|is|are|what|the|my|our|" +
  "same|full|logs?|lines|output|journal|excerpt|of|from|on|for|node|server|member|pod|host";
/** A sentence that introduces a log: `And this is the log of n2:`, `Here's what n3 says:`. */
const SENTENCE = new RegExp(
  String.raw`(?:^[-#> ]*|[.!?] )(?:(?:${PRESENTS})(?:['’]s)?,? )*?` +
    String.raw`${NAME}(?:['’]s)?(?: \([^)]*\))?` +
    "(?: (?:logs?|output|journal|logged|says|said|shows|prints|looks like|this))*[:：]$",
  "i",
);
/** Numbered names that aren't members, such as `attempt 2` or `step-3`. */
const NO_MEMBER =
  /^(?:attempt|try|step|run|case|log|error|test|part|day|example|goroutine|term|line|v)[ _-]?\d/i;
const READS_POD = /^(?:\S*[$#%>] |\[[^\]]+\][$#] )?(?:kubectl|oc|docker) (?:\S+ )*?logs (.+)/;
const READS_OWN = /^\[?[\w.-]+@([\w.-]+)[: ][^$#]*[$#] .*\b(?:journalctl|status|tail|cat|grep)\b/;
const TIME = /\d:\d\d:\d\d|"ts": ?\d/;
const TAG = /<\/?(?:details|summary|b|strong|code|p|h\d)(?: open)?>/g;
/** The options of `kubectl logs` and `docker logs` that take a value. */
const OPTION = /^(?:-[ncl]|--(?:namespace|container|context|tail|since))$/;

function nameIn(text: string): string | undefined {
  const words = READS_POD.exec(text)?.[1]?.split("|")[0]?.split(" ");
  if (words === undefined) {
    const name = (TITLE.exec(text) ?? SENTENCE.exec(text.replaceAll(/[*`]/g, "")))?.[1];
    return name === undefined || NO_MEMBER.test(name) ? READS_OWN.exec(text)?.[1] : name;
  }
  return words.find((word, at) => /^[\w][\w./-]*$/.test(word) && !OPTION.test(words[at - 1] ?? ""));
}

/** Maps each title line to the member that it names. Empty unless several members are named. */
export function titlesIn(lines: readonly string[]): ReadonlyMap<string, string> {
  const titles = new Map<string, string>();
  let title: readonly [text: string, name: string] | undefined;
  for (const text of lines.filter(Boolean).length > TITLED_LINES ? [] : lines) {
    const name =
      text.length > 300 || TIME.test(text) ? undefined : nameIn(text.replaceAll(TAG, "").trim());
    if (name !== undefined) {
      title = [text, name];
    } else if (title !== undefined && TIME.test(text)) {
      titles.set(...title);
    }
  }

  return new Set(titles.values()).size > 1 ? titles : new Map();
}
