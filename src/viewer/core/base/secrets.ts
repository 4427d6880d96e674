/**
 * Masks passwords, tokens and keys in any text, by the rules in docs/reference/security.md. This
 * takes linear time, because each search is either bounded or consumes what it has read.
 */
import { EditedText } from "./edited-text.ts";
import { followEscapes, mayHoldEscapedUrl, unescapeUrls } from "./url-escapes.ts";

export const MASK = "***";

const PASSWORD = "pass(?:word|wd|phrase)?|pwd";
const KEY_KINDS =
  "api|access|account|secret|private|encrypt(?:ion)?|gossip|unseal|recovery|master|root|" +
  "signing|shared|licen[sc]e|auth|client|session|ssh|tls|keystore|hmac";
/** The endings that mark a name as that of a secret, as in `db_password` or `authToken`. */
const NAMES =
  `${PASSWORD}|tokens(?=\\\\*"|=")|token(?:[-_]?id)?|secret(?:[-_ ]?id)?|` +
  `encrypt|credentials?|creds|cookie(?: hash)?|jwt|` +
  String.raw`auth(?:orization)?|bearer|sig(?:nature)?|key(?:[-_]data| \d{1,2})?`;
/** Matches a secret's name, the separator after it, and the bracket or quote before its value. */
const NAMED = new RegExp(
  String.raw`(${NAMES})(?:\\{0,8}["']{1,2}(?:>>)?)?` +
    String.raw`([ \t]{0,40}(?:=>|[=:,]|%3D|\\{1,4}u003d)[ \t]{0,40}| is |[ \t]{1,8})` +
    String.raw`((?:<<|\[(?:\]string\{)?)?)(\\{0,8}["'“]|&quot;)?`,
  "gi",
);
/** The same at the end of a text, where `isSecretField` puts a field's name. */
const NAMED_AT_END = new RegExp(`${NAMED.source}$`, "i");
const IS_PASSWORD = new RegExp(`^(?:${PASSWORD})$`, "i");
const KEY_KIND = new RegExp(`(?:${KEY_KINDS})[-_. ]?$`, "i");
const SCHEME = /^(?:Basic|Bearer|Token|Negotiate|ApiKey) /i;
/** Matches values that are no secret: those like `true` or `none`, and those already masked. */
const NO_SECRET = new RegExp(
  "^(?:true|false|null|nil|none|undefined|simple|<?(?:hidden|redacted|nil)>?|[*]{3})" +
    String.raw`(?![^\s"'\\,;:&)}\]>”])`,
  "i",
);
/**
 * Matches the start of an error message. In “failed to read password: permission denied”, the text
 * after the name is an error and not a secret.
 */
const ERROR = new RegExp(
  "^(?:no|not|permission|invalid|failed|error|open|read|dial|rpc|context|connection|unable|" +
    "cannot|missing|required|expired|unexpected|authentication|access|EOF|x509|tls|i/o|Gossip)" +
    "(?![\\w-])",
);
const WORD = /^[A-Za-z][a-z/'-]{0,14}(?![\w+=@!#$%]|\.\w)/;
const SHORT_NAME = /^\w{1,5}(?![\w+=@!#$%-])/;
const PATH = /^(?:\.{0,2}\/[a-z][a-z\d._-]*\/|[A-Z]:\\|[\w./-]+\.(?:pem|key)\b)/;
const RANDOM = /^(?=[\w+/.=-]{0,40}?(?:\d|[a-z][A-Z]))\w[\w+/.=-]{15}/;
const BASE64_KEY = /^(?:[A-Za-z\d+/]{22}==|[A-Za-z\d+/]{43}=)/;
/** What precedes “pass” in ordinary words. */
const WORD_ON_PASS = /(?:by|com|sur|tres|over|under|multi|high|low|band|first|last|single)$/i;
/** Tells a header's name in a list from a node's, such as “auth”. */
export const HEADER_NAME = /authorization|cookie|password|\w{1,60}[-_][a-z]/i;
const NEAR = 80;

const SLASHES = String.raw`:\\?\/\\?\/`;
/** A password ends before the next URL's `://`, but may hold the escaped `:\/\/`. */
const URL_PASSWORD = String.raw`(?:(?!://)[^\s"]){1,2000}`;

/** What follows the `@` of a URL that was cut off there: the end of a text, a quote or a line. */
const CUT_OFF = String.raw`$|[\r\n"]|\\{1,8}[rn"]`;

/** Patterns for secrets in addresses. The first group of each is kept, and the rest is masked. */
const ADDRESSES = [
  // `scheme://user:password@host`. A number after the colon may be a port instead.
  new RegExp(
    String.raw`(${SLASHES}[^\s:/"[]{0,128}:)(?!\d{1,5}[/,;\\])${URL_PASSWORD}(?=@(?:[\w[]|${CUT_OFF}))`,
    "g",
  ),
  // The same, in a line that was cut off before the `@`.
  /(:\/\/[\w.-]{1,128}:)(?!PORT|port)[A-Za-z][^\s"/@]{3,200}$/g,
  // NATS and Git take a token in place of a user.
  new RegExp(
    String.raw`((?<!ssh)${SLASHES})[^\s:/",@]{1,2000}` +
      String.raw`(?=@(?:[\w[][^\s:/"]{0,253}(?::\d|[\s/"]|$)|${CUT_OFF}))`,
    "g",
  ),
  // Either of them, in a URL that was shortened after its first `@`.
  /((?<!ssh):\/\/(?:[\w.-]{0,128}:)?)[\w.~%+!$*-]{1,2000}(?=@(?:\u2026|\.{3}))/g,
  // `user:password@host:port`. The port tells it from Erlang nodes and mail addresses.
  /((?<![\w.:/@-])[\w.-]{1,64}:)(?!\\*\/|\d{1,5}[,;/])[^\s:",]{3,128}(?=@(?:[\w.-]{1,253}|\[[\da-f:]{2,45}\]):\d{2,5}\b)/g,
  // A database's address: `user:password@host/name`, or with `tcp(…)` as the host.
  /((?<![\w.:/@-])[\w.-]{1,64}:)[^\s:"/,]{3,128}(?=@[\w.-]{0,253}\/\w)/g,
  /(\w:)[^\s:"/]{1,128}(?=@(?:tcp|unix)\()/g,
];
/** Patterns for secrets that need no name to be recognised. The first group of each is kept. */
const FORMS = [
  ...ADDRESSES,
  /((?:--user[= ]| -u |curl\b.{0,200}? -u|_USER=)\\?["']?[\w.@-]{1,64}:)(?!\/\/|\d{1,5}\b)[^\s"'\\]+/g,
  /(discovery\.etcd\.io\/|\/v1\/acl\/(?:info|destroy|clone)\/)[\w-]{16}[\w-]*/g,
  /(amqp_params_\w{1,9},\s{0,80}<<[^>]{0,128}>>,\s{0,80}<<\\{0,8}")[^"\\]+/g,
  /(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)[\w\s+/=\\]*[\w+/=]/g,
  // JSON Web Tokens, and the secrets of k3s, Vault and NATS.
  /(\bK10[\da-f]{64}::)[\w:.-]+/g,
  /()\b(?:hv[sbr]\.[\w-]{20}|eyJ[\w-]{10,400}\.eyJ)[\w.-]*/g,
  /()\b(?:s\.(?=[a-zA-Z]{0,23}\d)[a-zA-Z\d]{24}|S[UAO][A-Z2-7]{56})\b/g,
];

/** Most texts have none of these forms, and one search for all is quicker than one for each. */
const ANY_ADDRESS = new RegExp(ADDRESSES.map(({ source }) => source).join("|"));
const ANY_FORM = new RegExp(FORMS.map(({ source }) => source).join("|"));

/** A quick filter for `mayHoldSecret`: words that stand near a secret, even in escaped JSON. */
const HINT = new RegExp(
  "pass|pwd|token|secret|encrypt|cred|cookie|jwt|auth|bearer|sig|key|eyJ|k10|amqp_|curl|" +
    String.raw`[-_]user| -u |etcd\.io\/\w{16}|\/acl\/|hv[sbr]\.|@(?:tcp|unix|\[|[\w.-]{0,253}(?::\d|\/\w))`,
  "i",
);
const USER_IN_URL = /:\\{0,8}\/\\{0,8}\/[^\s"/:@]*(?:@|:(?!\d{1,5}[\s/,;"\\]))/;
const BARE_TOKEN = /\bs\.\w{24}|S[UAO][A-Z2-7]{56}/;

/** Whether a text may hold a secret. This is quick, and false for nearly all lines and frames. */
export function mayHoldSecret(text: string): boolean {
  return (
    HINT.test(text) || BARE_TOKEN.test(text) || USER_IN_URL.test(text) || mayHoldEscapedUrl(text)
  );
}

export function maskSecrets(text: string): string {
  return mayHoldSecret(text) ? maskNamed(maskApart(maskForms(text))) : text;
}

/**
 * Masks only the secrets that are recognised by their form, such as a password in a URL. Use it
 * where a word like “token” may be an innocent part of the text.
 */
export function maskForms(text: string): string {
  const masked = ANY_FORM.test(text) ? FORMS.reduce(maskForm, text) : text;
  return mayHoldEscapedUrl(masked) ? maskEscapedAddresses(masked) : masked;
}

function maskForm(text: string, form: RegExp): string {
  return text.replace(form, `$1${MASK}`);
}

function maskEscapedAddresses(text: string): string {
  let plain = unescapeUrls(text);
  if (!ANY_ADDRESS.test(plain)) return text;

  let masked = text;
  for (const form of ADDRESSES) {
    const next = maskEscaped(masked, plain, form);
    if (next !== masked) plain = unescapeUrls(next);
    masked = next;
  }
  return masked;
}

/** Looks for the form in `plain`, the unescaped `text`, and masks the same places in `text`. */
function maskEscaped(text: string, plain: string, form: RegExp): string {
  const masked = new EditedText(text);
  const positionInText = followEscapes(text);
  form.lastIndex = 0;
  for (let found = form.exec(plain); found !== null; found = form.exec(plain)) {
    const [, kept = ""] = found;
    const from = positionInText(found.index + kept.length);
    masked.replace(from, positionInText(form.lastIndex), MASK);
  }
  return masked.toString();
}

/**
 * The fields that hold a node's id. An id may look like a name with a secret, such as `token:a1`.
 * Masking such ids would turn several nodes into one.
 */
const ID_FIELD = /^(?:uuid|source|target|votedFor|node|members|from|to)$/;

/** Masks a field's value: all of it if the name is a secret's, or else the secrets within it. */
export function maskField(name: string, value: string): string {
  if (ID_FIELD.test(name) && !/[\s=]/.test(value)) return maskForms(value);
  return isSecretField(name, value) ? MASK : maskSecrets(value);
}

/**
 * Whether the value would be masked in the text `name="value"`. Only the end of the name is read,
 * because a list's name is asked about again for each of its items.
 */
export function isSecretField(field: string, text: string): boolean {
  const nameEnd = field.slice(-NEAR);
  const found = HINT.test(nameEnd) ? NAMED_AT_END.exec(`${nameEnd}="`) : null;
  if (found === null || text === "") return false;

  const [, name = "", separator = ""] = found;
  const before = nameEnd.slice(0, found.index);
  const value = text.slice(0, NEAR).replaceAll(/["\\]/g, "_");
  return !NO_SECRET.test(value) && isSecret({ before, name, separator, isQuoted: true, value });
}

interface NamedValue {
  /** The text before the matched `name`, such as `db_` in `db_password`. */
  readonly before: string;
  readonly name: string;
  readonly separator: string;
  readonly isQuoted: boolean;
  /** The beginning of the value, and maybe what follows it. */
  readonly value: string;
}

const QUOTE = String.raw`\\{0,8}"`;
const VALUE_FIELD = `(?:${QUOTE})?value(?:${QUOTE})?: ?`;
/** The ways to keep a name apart from its value. Each captures the name, and what opens the value. */
const APART = [
  // {"name":"API_TOKEN","value":"
  String.raw`(?:name|key)(?:${QUOTE})?: ?${QUOTE}([^"\\]{1,80})${QUOTE},? ?${VALUE_FIELD}(${QUOTE})`,
  // "secret":{"value":"
  String.raw`(?<![\w-])([\w-]{1,60})(?:${QUOTE})?: ?\{ ?${VALUE_FIELD}(${QUOTE})`,
  // ["Authorization","
  String.raw`\[ ?${QUOTE}(?=${HEADER_NAME.source})([\w-]{1,60})${QUOTE}, ?(${QUOTE})`,
  // <password>
  String.raw`<([\w.:-]{1,60})(>)(?=[^<]{1,2000}</\1>)`,
].map((source) => new RegExp(source, "gi"));
const MAY_BE_APART = /value|\[ ?\\{0,8}"|<\/|tokens/i;
/** Consul's block of tokens, whose fields have harmless names. */
const TOKENS_BLOCK = /\btokens\\{0,8}"? ?[=:]? ?\{[^{}]{1,2000}/g;

/** Masks the values whose secret's name isn't right before them. */
function maskApart(text: string): string {
  if (!MAY_BE_APART.test(text)) return text;
  return APART.reduce(maskApartForm, text).replace(TOKENS_BLOCK, (block) =>
    block.replace(/([=:] ?\\{0,8}")[^"\\]+/g, `$1${MASK}`),
  );
}

function maskApartForm(text: string, form: RegExp): string {
  const masked = new EditedText(text);
  form.lastIndex = 0;
  for (let found = form.exec(text); found !== null; found = form.exec(text)) {
    const [, name = "", opening = ""] = found;
    const from = form.lastIndex;
    const end = quotedEnd(text, from, opening === ">" ? "<" : opening);
    const value = text.slice(from, end);
    // A quoted text with a line break is damaged JSON, whose end `maskDamagedJson` finds.
    const isDamaged = opening !== ">" && value.includes("\n");
    if (!isDamaged && isSecretField(name, value)) masked.replace(from, end, MASK);
    form.lastIndex = end;
  }
  return masked.toString();
}

/** Masks the values that follow a secret's name, as in `password=…`. */
function maskNamed(text: string): string {
  const masked = new EditedText(text);
  let done = 0;
  NAMED.lastIndex = 0;

  for (let found = NAMED.exec(text); found !== null; found = NAMED.exec(text)) {
    const [, name = "", separator = "", bracket = "", quote = ""] = found;
    const before = text.slice(Math.max(0, found.index - NEAR), found.index);
    const start = NAMED.lastIndex;
    if (start < done) continue;

    const [scheme = ""] = (quote === "" && SCHEME.exec(text.slice(start, start + NEAR))) || [];
    const hasScheme = scheme !== "" && /^authoriz/i.test(name);
    const from = hasScheme ? start + scheme.length : start;
    const value = text.slice(from, from + NEAR);
    const named = { before, name, separator, isQuoted: quote !== "", value };
    if (NO_SECRET.test(value) || !(hasScheme || isSecret(named))) continue;

    const to = quote === "" ? bareEnd(text, from, named, bracket) : quotedEnd(text, from, quote);
    if (to === from) continue;

    masked.replace(from, to, MASK);
    done = to;
    NAMED.lastIndex = quote === "" ? lastLineStart(text, from, to) : to;
  }

  return masked.toString();
}

/**
 * Finds the last escaped line break in an unquoted value, or else the value's end. In
 * `pwd=a\ntoken = b`, the break may be part of the password, but a name may also follow it.
 */
function lastLineStart(text: string, from: number, to: number): number {
  const lineBreak = text.slice(from, to).lastIndexOf(String.raw`\n`);
  return lineBreak < 0 ? to : from + lineBreak;
}

/** Whether the value after a name like “key” or “token” really is a secret. */
function isSecret(named: NamedValue): boolean {
  const { before, name, separator, value } = named;
  const sign = separator.trim();

  // These short names don't count at the end of a longer word, except in a setting like “dbpass=”.
  const isSetting =
    name === "pass" && (sign === "=" || named.isQuoted) && !WORD_ON_PASS.test(before);
  if (/^(?:pass|sig|auth)$/.test(name) && /[a-z]$/.test(before) && !isSetting) return false;
  if (/^(?:key|cred|pwd)/i.test(name) && PATH.test(value)) return false;
  if (/^sig/i.test(name)) return (isUrlParameter(named) && sign === "=") || RANDOM.test(value);

  if (isKeyOfStore(named)) return false;
  if (isKeyOfUnknownKind(named)) return BASE64_KEY.test(value) || (name === "KEY" && sign === "=");

  if (sign === ",") return isSecretAfterComma(named);
  if (sign === "" || sign === "is") return isSecretAfterSpace(named);
  if (sign === ":") return isSecretAfterColon(named);
  return !isFollowedByNextField(named);
}

/** As in `--token` or `-pool-password`. */
function isOption({ before }: NamedValue): boolean {
  return /(?:^|[\s"'[])--?(?:[\w.]+-)*(?:set)?$/.test(before);
}

function isUrlParameter({ before }: NamedValue): boolean {
  return /(?:[?&]|u0026)[\w-]*$/.test(before);
}

/** A plain “key” with a short value is usually a key of a key-value store. */
function isKeyOfStore({ before, name, value }: NamedValue): boolean {
  const isPlainKey = /^key$/i.test(name) && !/\w[-_.]?$/.test(before) && !KEY_KIND.test(before);
  return isPlainKey && SHORT_NAME.test(value);
}

/** Nothing before the “key” says that it is secret, so only its value can. */
function isKeyOfUnknownKind(named: NamedValue): boolean {
  if (!/^key/i.test(named.name)) return false;
  return !isOption(named) && !isUrlParameter(named) && !KEY_KIND.test(named.before);
}

/** After a comma, the value is secret only in a list of arguments or in an Erlang tuple. */
function isSecretAfterComma(named: NamedValue): boolean {
  return isOption(named) ? named.isQuoted : /\{(?:<<\\*")?[\w-]*$/.test(named.before);
}

/** In prose, a word follows the name. An option is followed by its value, unless it has none. */
function isSecretAfterSpace(named: NamedValue): boolean {
  const { name, separator, isQuoted, value } = named;
  if (isOption(named) && separator.trim() === "") {
    return !value.startsWith("-") && !/^(?:and|or|flag|must|to|was|of|on|in) /.test(value);
  }

  return RANDOM.test(value) || (isQuoted && !PATH.test(value) && !/^auth/i.test(name));
}

function isSecretAfterColon({ before, name, separator, isQuoted, value }: NamedValue): boolean {
  if (isQuoted) return true;

  // In “auth:8200”, the name is that of a host or node, and the value is its port or number.
  const isPassword = IS_PASSWORD.test(name);
  if (separator === ":") return isPassword || !(SHORT_NAME.test(value) || value.startsWith("{"));

  const isProse = !isPassword && !/[\w-]$/.test(before) && WORD.test(value);
  return !isProse && !ERROR.test(value) && !PATH.test(value);
}

/** In “token= next=1”, the token is empty. */
function isFollowedByNextField({ separator, isQuoted, value }: NamedValue): boolean {
  return separator === "= " && !isQuoted && /^[\w.-]+=[^=\s]/.test(value);
}

/** Patterns for the end of an unquoted value, by where the value stands. */
const ENDS = {
  word: /\s|\\{0,8}"|[,;)}\]>']{1,8}(?=\s|\\{0,8}"|$)|\},|$/g,
  parameter: /[\s&'>]|\\{0,8}"|: |$/g,
  list: /[\]>\n]|$/g,
  cookies: /(?<!;)\s|\\{0,8}"|$/g,
};

function bareEnd(text: string, from: number, named: NamedValue, bracket: string): number {
  let end = ENDS.word;
  if (bracket !== "") {
    end = ENDS.list;
  } else if (/[?&][\w-]*$/.test(named.before)) {
    end = ENDS.parameter;
  } else if (/^cookie$/i.test(named.name)) {
    end = ENDS.cookies;
  }

  end.lastIndex = from;
  return end.exec(text)?.index ?? text.length;
}

/** Finds the closing quote. Without one the text was cut off, and the value lasts to its end. */
function quotedEnd(text: string, from: number, quote: string): number {
  const closing = quote === "“" ? "”" : quote;
  let at = text.indexOf(closing, from);
  while (at > from && text[at - 1] === "\\") at = text.indexOf(closing, at + 1);
  return at < 0 ? text.length : at;
}
