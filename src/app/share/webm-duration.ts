/**
 * Writes the duration into a WebM video. A MediaRecorder writes the file's header before it knows
 * the duration, and players can't seek without one. The format is described in RFC 8794 (EBML) and
 * RFC 9559 (Matroska).
 */
export const EBML_ID = {
  head: 0x1a45dfa3,
  docType: 0x4282,
  version: 0x4287,
  readVersion: 0x4285,
  segment: 0x18538067,
  seekHead: 0x114d9b74,
  info: 0x1549a966,
  duration: 0x4489,
  nanosecondsPerTick: 0x2ad7b1,
  muxingApp: 0x4d80,
  writingApp: 0x5741,
  tracks: 0x1654ae6b,
  trackEntry: 0xae,
  trackNumber: 0xd7,
  trackUid: 0x73c5,
  trackType: 0x83,
  codec: 0x86,
  video: 0xe0,
  width: 0xb0,
  height: 0xba,
  cluster: 0x1f43b675,
  clusterTime: 0xe7,
  simpleBlock: 0xa3,
  blockGroup: 0xa0,
  block: 0xa1,
} as const;
/**
 * The elements that the parser steps into instead of skipping, because their length may be unknown.
 * Their children are yielded as if they were siblings.
 */
const CONTAINERS: ReadonlySet<number> = new Set([
  EBML_ID.segment,
  EBML_ID.cluster,
  EBML_ID.blockGroup,
]);

/** How long the last frame is shown. */
const LAST_PICTURE_MS = 33;

interface EbmlElement {
  readonly id: number;
  readonly begin: number;
  /** The byte offset at which the element's content begins. */
  readonly content: number;
  /** The byte offset at which the element ends; Infinity if its length is unknown. */
  readonly end: number;
}

/**
 * Returns the video with its duration set, or unchanged if it isn't laid out like a
 * MediaRecorder's.
 */
export async function withDuration(film: Blob): Promise<Blob> {
  const bytes = new Uint8Array(await film.arrayBuffer());
  const { info, lastTime } = readFilm(bytes);
  if (info === undefined || lastTime === undefined) return film;

  const rest = [...elementsIn(bytes, info.content, info.end)]
    .filter(({ id }) => id !== EBML_ID.duration)
    .map(({ begin, end }) => bytes.slice(begin, end));
  const duration = new DataView(new ArrayBuffer(11));
  duration.setUint16(0, EBML_ID.duration);

  // 0x88 is the EBML size 8: the value that follows is a float of 8 bytes.
  duration.setUint8(2, 0x88);
  duration.setFloat64(3, lastTime + LAST_PICTURE_MS);
  const length = rest.reduce((sum, { byteLength }) => sum + byteLength, duration.byteLength);
  const head = new DataView(new ArrayBuffer(8));
  head.setUint32(0, EBML_ID.info);

  // Write the length as an EBML size of 4 bytes, which the leading bits 0001 announce.
  head.setUint32(4, 0x10000000 + length);
  const parts = [film.slice(0, info.begin), head, duration, ...rest, film.slice(info.end)];
  return new Blob(parts, { type: film.type });
}

/** Finds the Info element, and the time of the last frame in milliseconds. */
function readFilm(bytes: Uint8Array): { info?: EbmlElement; lastTime?: number } {
  let info: EbmlElement | undefined;
  let clusterTime = 0;
  let lastTime = -1;
  for (const element of elementsIn(bytes, 0, bytes.length)) {
    const { id, content, end } = element;
    // Give up if the file stores offsets or a total length: a longer header would make them wrong.
    if (id === EBML_ID.seekHead || (id === EBML_ID.segment && end !== Infinity)) return {};

    if (id === EBML_ID.info) info = element;
    if (id === EBML_ID.clusterTime) clusterTime = numberIn(bytes, content, end);
    if (id !== EBML_ID.simpleBlock && id !== EBML_ID.block) continue;

    // A block begins with its track's number. Then comes its time relative to the WebM cluster, as
    // a signed 16-bit number.
    const at = content + lengthOfNumber(bytes[content] ?? 0);
    const since = (((bytes[at] ?? 0) << 24) >> 16) + (bytes[at + 1] ?? 0);
    lastTime = Math.max(lastTime, clusterTime + since);
  }

  return info === undefined || lastTime < 0 ? {} : { info, lastTime };
}

function* elementsIn(bytes: Uint8Array, from: number, to: number): Generator<EbmlElement> {
  for (let begin = from; begin < to;) {
    const idLength = lengthOfNumber(bytes[begin] ?? 0);
    const sizeAt = begin + idLength;
    const sizeLength = lengthOfNumber(bytes[sizeAt] ?? 0);
    const content = sizeAt + sizeLength;
    if (idLength > 4 || sizeLength > 8 || content > to) return;

    // A number's leading bits give its length. They are part of an ID's value, but not of a size's.
    const id = numberIn(bytes, begin, sizeAt);
    const first = (bytes[sizeAt] ?? 0) - (0x100 >> sizeLength);
    const size = numberIn(bytes, sizeAt + 1, content, first);
    const isUnknown = size >= 2 ** (7 * sizeLength) - 1;
    const end = isUnknown ? Infinity : content + size;
    yield { id, begin, content, end };
    begin = CONTAINERS.has(id) ? content : end;
  }
}

/** Returns the length in bytes of an EBML number, from the leading zeros of its first byte. */
function lengthOfNumber(first: number): number {
  return Math.clz32(first) - 23;
}

function numberIn(bytes: Uint8Array, from: number, to: number, first = 0): number {
  let value = first;
  for (let at = from; at < Math.min(to, bytes.length); at += 1) {
    value = value * 256 + (bytes[at] ?? 0);
  }
  return value;
}
