/** The words by which a pasted table says what its rows and columns hold. */

export const INDEX_LABEL = /^(?:.*\b(?:index|indexes|indices|idx)|(?:log )?entry ?#?|slot|#)$/i;
export const CORNER_LABEL = /^(?:server|node|peer|name|log)(?:s| name| id)?$/i;
export const NAME_LABEL = /^(?:server|node|peer|name)(?: name| id)?$/i;
export const LOG_LABEL = /\b(?:logs?|entries|terms)\b/i;
/** The index of one entry, as in "2" or "Entry 2". */
export const ENTRY_LABEL = /^(?:(?:entry|index|idx|slot|i)[ =]*)?#?(\d+)[.:]?$/i;
export const NO_ENTRY = /^(?:[-–—_∅]|empty|none)$/i;
export const CRASHED = /(?:^|,) ?(?:crashed|down|dead|failed|offline|stopped)[ .!]*(?:,|$)/i;
export const ROLE_NAME = /^(?:leader|follower|candidate)\b/i;

/** Words that begin a caption, and Markdown's headings. */
export const CAPTION = new RegExp(
  String.raw`^(?:#+(?: |$)|(?:fig|figure|table|exercise|problem|question|example|quiz|task|homework|` +
    String.raw`lecture|slide|page|sheet|part|case|scenario|note|source|total|sum|term|sep)(?!\p{L}))`,
  "iu",
);

/** A pattern for names such as "Server 1" or "node-a". */
export const NUMBERED_SERVER = String.raw`(?:server|node|peer|replica|follower|host)[-_ ]?(?:\d+|(?!s)[a-z])\b`;
const SERVER_NAME = new RegExp(
  String.raw`^(?:${NUMBERED_SERVER}|[fnprs]\d+|leader|follower|candidate|\(?[a-z]\)?)(?: log)?(?: ?\(.*\))?:?$`,
  "i",
);

/**
 * Matches the labels of state other than logs, such as "commit index". Beware that "term" alone may
 * also label a log.
 */
export const STATE = [
  "(?:current|curr?|leader(?:['’]s)?) term",
  "(?:commit(?:ted)?|applied|next|match|snapshot) (?:index|idx)",
  "(?:last|prev) (?:log |included )?(?:index|idx|term|applied|entry)",
  "(?:leader )?commit(?:ted)?",
  "voted for|votes?",
  "(?:log )?length",
  "number of (?:servers|nodes)|cluster size|(?:election )?timeout",
  "role|state|status|majority|quorum|term",
]
  .join("|")
  .replaceAll(" ", "[-_ ]?");
export const STATE_LABEL = new RegExp(String.raw`^(?:${STATE})(?: ?[([].*[)\]])?[:?]?$`, "i");

/** Whether the text can only be meant as a server's name. */
export function isServerName(text: string): boolean {
  return SERVER_NAME.test(text);
}

/** Whether the text labels the entries' indexes: "Log index" does, but "Commit index" doesn't. */
export function isIndexLabel(text: string): boolean {
  return INDEX_LABEL.test(text) && !STATE_LABEL.test(text);
}
