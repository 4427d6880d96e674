export {
  type Duration,
  type Instant,
  JUST_MS,
  START,
  duration,
  instant,
  later,
  since,
} from "./instant.ts";
export { type Result, assert, fail, ok, requireValue } from "./result.ts";
export {
  type JsonObject,
  type JsonRewrite,
  isObject,
  keptIfSame,
  parseJson,
  rewriteJson,
} from "./json.ts";
export { hashOf, nextRandom, randomFrom } from "./random.ts";
export { backoffDelay } from "./backoff.ts";
export { type NodePosition, type Point, type Size, clamp, distance } from "./geometry.ts";
export { copyString } from "./copy-string.ts";
export { EditedText } from "./edited-text.ts";
export { extended } from "./extended.ts";
export { firstIndexWhere } from "./binary-search.ts";
export { groupDigits } from "./group-digits.ts";
export { compareNames } from "./compare-names.ts";
export { copyRing, ringLength } from "./ring.ts";
export { capital, terminalText, displayText } from "./text.ts";
export { during } from "./during.ts";
export { entryOf, groupBy, only, isSameList, joinBytes, mapSome, median, sumOf } from "./lists.ts";
export { shortNames } from "./short-names.ts";
export { DELAY_TICK_MS, OwnDelay } from "./own-delay.ts";
export { WallClock } from "./wall-clock.ts";
export { countOf, inWords, listOf, plural } from "./words.ts";
export { ADDRESSES_LIMIT, joinAddresses, parseAddresses, splitAddresses } from "./address-list.ts";
export {
  MASK,
  HEADER_NAME,
  isSecretField,
  maskField,
  maskForms,
  maskSecrets,
  mayHoldSecret,
} from "./secrets.ts";
export {
  FACTS_QUERY,
  OPENED_PATH,
  type PassedStream,
  type ServerFacts,
  TOKEN_PARAMETER,
} from "./server-facts.ts";
export { trimAddress, withoutPunctuation } from "./link-end.ts";
export { memoizeWeak } from "./memoize-weak.ts";
export { cellsIn } from "./table-cells.ts";
export { formatDuration, formatWholeSeconds } from "./format-duration.ts";
export { widthOf, wrapWords } from "./wrap.ts";
