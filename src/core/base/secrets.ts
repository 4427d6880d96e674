/**
 * Masks passwords, tokens and keys in any text: docs/reference/security.md has the rules. It takes linear
 * time, because each search is either bounded or consumes what it has read.
 */

export const MASK = "***";

const PASSWORD = "pass(?:word|wd|phrase)?|pwd";
const KEY_KINDS =
  "api|access|account|secret|private|encrypt(?:ion)?|gossip|unseal|recovery|master|root|" +
  "signing|shared|licen[sc]e|auth|client|session|ssh|tls|keystore|hmac";
/** How the name of a secret ends. */
const NAMES =
  `${PASSWORD}|tokens(?=\\\\*"|=")|token|secret(?:[-_ ]?id)?|` +
  `encrypt|credentials?|creds|cookie(?: hash)?|jwt|` +
  String.raw`auth(?:orization)?|bearer|sig(?:nature)?|key(?:[-_]data| \d{1,2})?`;
/** A name, what separates it from its value, and what opens that value. */
const NAMED = new RegExp(
  String.raw`(${NAMES})(?:\\{0,8}["']{1,2}(?:>>)?)?` +
    String.raw`([ \t]{0,40}(?:=>|[=:,]|%3D|\\{1,4}u003d)[ \t]{0,40}| is |[ \t]{1,8})` +
    String.raw`((?:<<|\[(?:\]string\{)?)?)(\\{0,8}["'“]|&quot;)?`,
  "gi",
);
const IS_PASSWORD = new RegExp(`^(?:${PASSWORD})$`, "i");
const KEY_KIND = new RegExp(`(?:${KEY_KINDS})[-_. ]?$`, "i");
const SCHEME = /^(?:Basic|Bearer|Token|Negotiate|ApiKey) /i;
/** A switch, or what is masked already. */
const NO_SECRET = new RegExp(
  "^(?:true|false|null|nil|none|undefined|simple|<?(?:hidden|redacted|nil)>?|[*]{3})" +
    String.raw`(?![^\s"'\\,;:&)}\]>”])`,
  "i",
);
/** In “failed to read password: permission denied”, an error follows the name. */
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
const NEAR = 80;

/** Secrets in addresses. The first group stays. */
const ADDRESSES = [
  // A port is no password.
  /(:\\?\/\\?\/[^\s:/"[]{0,128}:)(?!\d{1,5}[/,;\\])(?:(?!:\/\/)[^\s"]){1,2000}(?=@[\w[])/g,
  // The line was cut off before the `@`.
  /(:\/\/[\w.-]{1,128}:)(?!PORT|port)[A-Za-z][^\s"/@]{3,200}$/g,
  // NATS and Git take a token in place of a user.
  /((?<!ssh):\\?\/\\?\/)[^\s:/",@]{1,2000}(?=@[\w[][^\s:/"]{0,253}(?::\d|[\s/"]|$))/g,
  // Without a scheme, only the port tells an address from an Erlang node or a mailbox.
  /((?<![\w.:/@-])[\w.-]{1,64}:)(?!\\*\/|\d{1,5}[,;/])[^\s:",]{3,128}(?=@(?:[\w.-]{1,253}|\[[\da-f:]{2,45}\]):\d{2,5}\b)/g,
  /(\w:)[^\s:"/]{1,128}(?=@(?:tcp|unix)\()/g,
];
/** Secrets that are known by their form. The first group stays. */
const FORMS = [
  ...ADDRESSES,
  /((?:--user[= ]| -u |_USER=)\\?["']?[\w.@-]{1,64}:)(?!\/\/|\d{1,5}\b)[^\s"'\\]+/g,
  /(discovery\.etcd\.io\/|\/v1\/acl\/(?:info|destroy|clone)\/)[\w-]{16}[\w-]*/g,
  /(amqp_params_\w{1,9},\s{0,80}<<[^>]{0,128}>>,\s{0,80}<<\\{0,8}")[^"\\]+/g,
  /(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)[\w\s+/=\\]*[\w+/=]/g,
  // JSON Web Tokens, and the secrets of k3s, Vault and NATS.
  /(\bK10[\da-f]{64}::)[\w:.-]+/g,
  /()\b(?:hv[sbr]\.[\w-]{20}|eyJ[\w-]{10,400}\.eyJ)[\w.-]*/g,
  /()\b(?:s\.(?=[a-zA-Z]{0,23}\d)[a-zA-Z\d]{24}|S[UAO][A-Z2-7]{56})\b/g,
];

/** Every text with a secret has one of these, also when it is escaped as JSON. */
const HINT = new RegExp(
  "pass|pwd|token|secret|encrypt|cred|cookie|jwt|auth|bearer|sig|key|eyJ|k10|amqp_|" +
    String.raw`[-_]user| -u |etcd\.io\/\w{16}|\/acl\/|hv[sbr]\.|@(?:tcp|unix|\[|[\w.-]{1,253}:\d)`,
  "i",
);
const USER_IN_URL = /:\\{0,8}\/\\{0,8}\/[^\s"/:@]*(?:@|:(?!\d{1,5}[\s/,;"\\]))/;
const BARE_TOKEN = /\bs\.\w{24}|S[UAO][A-Z2-7]{56}/;

/** An address has an escaped `:` or `@`, or escaped slashes after its scheme. */
const ESCAPED = /(?:%(?:25){0,3}|\\u00|\\x|&#x)(?:3A|40)|&#(?:58|64)|:(?:%2|\\[\\ux]|&#)/i;
/** One character. It may be `:`, `/` or `@` as URLs, JSON, JavaScript or HTML escape them. */
const CHARACTER = /(?:%(?:25){0,3}|\\{1,8}(?:u00|x)|&#x)(3A|2F|40);?|&#(58|47|64);|\\{1,8}\/|[^]/gi;

/** A quick test, which nearly all lines and frames fail. */
export function mayHoldSecret(text: string): boolean {
  return HINT.test(text) || BARE_TOKEN.test(text) || USER_IN_URL.test(text) || ESCAPED.test(text);
}

export function maskSecrets(text: string): string {
  return mayHoldSecret(text) ? maskNamed(maskForms(text)) : text;
}

/** Masks only what its form gives away, such as a password in a URL. Names can mislead. */
export function maskForms(text: string): string {
  const masked = FORMS.reduce((rest, form) => rest.replace(form, `$1${MASK}`), text);
  return ESCAPED.test(masked) ? ADDRESSES.reduce(maskEscaped, masked) : masked;
}

/** Looks for the form in the unescaped text, and masks the same places in the text as it is. */
function maskEscaped(text: string, form: RegExp): string {
  const places: number[] = [];
  const plain = text.replace(CHARACTER, (all, hex: string, decimal: string, at: number) => {
    places.push(at);
    const code = Number(hex ? `0x${hex}` : decimal);
    return code ? String.fromCharCode(code) : all.slice(-1);
  });
  let masked = "";
  let done = 0;
  for (const { 0: all, 1: kept = "", index } of plain.matchAll(form)) {
    masked += text.slice(done, places[index + kept.length]) + MASK;
    done = places[index + all.length] ?? text.length;
  }
  return masked + text.slice(done);
}

/** Nodes whose ids only read like a name with its secret must not become one node. */
const ID_FIELD = /^(?:uuid|source|target|votedFor|node|members|from|to)$/;

/** For the value of a field, whose name may say that all of it is secret. */
export function maskField(name: string, value: string): string {
  if (ID_FIELD.test(name) && !/[\s=]/.test(value)) return maskForms(value);
  if (!HINT.test(name)) return maskSecrets(value);
  const start = value.slice(0, NEAR).replaceAll(/["\\]/g, "_");
  const pair = `${name.slice(-NEAR)}="${start}"`;
  const masked = maskNamed(pair);
  return masked !== pair && masked.endsWith(`="${MASK}"`) ? MASK : maskSecrets(value);
}

interface NamedValue {
  /** The text just before the ending of the name. */
  readonly before: string;
  readonly name: string;
  readonly separator: string;
  readonly isQuoted: boolean;
  /** The beginning of the value, and maybe what follows it. */
  readonly value: string;
}

function maskNamed(text: string): string {
  let masked = "";
  let done = 0;
  NAMED.lastIndex = 0;
  for (let found; (found = NAMED.exec(text));) {
    const [, name = "", separator = "", bracket = "", quote = ""] = found;
    const before = text.slice(Math.max(0, found.index - NEAR), found.index);
    const start = NAMED.lastIndex;
    const [scheme = ""] = (quote === "" && SCHEME.exec(text.slice(start, start + NEAR))) || [];
    const hasScheme = scheme !== "" && /^authoriz/i.test(name);
    const from = hasScheme ? start + scheme.length : start;
    const value = text.slice(from, from + NEAR);
    const named = { before, name, separator, isQuoted: quote !== "", value };
    if (NO_SECRET.test(value) || !(hasScheme || isSecret(named))) continue;
    const to = quote === "" ? bareEnd(text, from, named, bracket) : quotedEnd(text, from, quote);
    if (to === from) continue;
    masked += text.slice(done, from) + MASK;
    done = NAMED.lastIndex = to;
  }
  return masked + text.slice(done);
}

function isSecret({ before, name, separator, isQuoted, value }: NamedValue): boolean {
  const isOption = /(?:^|[\s"'[])--?(?:[\w.]+-)*(?:set)?$/.test(before);
  const isParameter = /(?:[?&]|u0026)[\w-]*$/.test(before);
  const sign = separator.trim();
  // As in “bypass”.
  if (/^(?:pass|sig|auth)$/.test(name) && /[a-z]$/.test(before)) return false;
  if (/^(?:key|cred|pwd)/i.test(name) && PATH.test(value)) return false;
  if (/^sig/i.test(name)) return (isParameter && sign === "=") || RANDOM.test(value);
  // Most keys are those of a key-value store.
  if (
    /^key$/i.test(name) &&
    !/\w[-_.]?$/.test(before) &&
    SHORT_NAME.test(value) &&
    !KEY_KIND.test(before)
  )
    return false;
  if (/^key/i.test(name) && !isOption && !isParameter && !KEY_KIND.test(before))
    return BASE64_KEY.test(value) || (name === "KEY" && sign === "=");
  // An Erlang tuple, or a list of arguments.
  if (sign === ",") return isOption ? isQuoted : /\{(?:<<\\*")?[\w-]*$/.test(before);
  if (sign === "" || sign === "is")
    return isOption && sign === ""
      ? !value.startsWith("-") && !/^(?:and|or|flag|must|to|was|of|on|in) /.test(value)
      : RANDOM.test(value) || (isQuoted && !PATH.test(value) && !/^auth/i.test(name));
  // In “token= next=1”, it is empty.
  if (separator === "= " && !isQuoted) return !/^[\w.-]+=[^=\s]/.test(value);
  if (sign !== ":" || isQuoted) return true;
  const isPassword = IS_PASSWORD.test(name);
  // The name of a host or node may end like a secret's, before its port or number.
  if (separator === ":") return isPassword || !(SHORT_NAME.test(value) || value.startsWith("{"));
  const isProse = !isPassword && !/[\w-]$/.test(before) && WORD.test(value);
  return !isProse && !ERROR.test(value) && !PATH.test(value);
}

/** Where a value without quotation marks ends. */
const ENDS = {
  word: /\s|\\{0,8}"|[,;)}\]>']{1,8}(?=\s|\\{0,8}"|$)|\},|$/g,
  parameter: /[\s&'>]|\\{0,8}"|: |$/g,
  list: /[\]>\n]|$/g,
  cookies: /(?<!;)\s|\\{0,8}"|$/g,
};

function bareEnd(text: string, from: number, named: NamedValue, bracket: string): number {
  let end = ENDS.word;
  if (bracket !== "") end = ENDS.list;
  else if (/[?&][\w-]*$/.test(named.before)) end = ENDS.parameter;
  else if (/^cookie$/i.test(named.name)) end = ENDS.cookies;
  end.lastIndex = from;
  return end.exec(text)?.index ?? text.length;
}

/** A value that is never closed was cut off, and lasts to the end. */
function quotedEnd(text: string, from: number, quote: string): number {
  const closing = quote === "“" ? "”" : quote;
  let at = text.indexOf(closing, from);
  while (at > from && text[at - 1] === "\\") at = text.indexOf(closing, at + 1);
  return at < 0 ? text.length : at;
}
