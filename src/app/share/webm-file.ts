/** Puts VP8 pictures into a WebM file, as RFC 8794 (EBML) and RFC 9559 (Matroska) describe it. */
import type { Size } from "../../core/base/index.ts";
import { EBML_ID } from "./webm-duration.ts";

export interface EncodedPicture {
  readonly ms: number;
  readonly isKey: boolean;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

type Parts = readonly Uint8Array<ArrayBuffer>[];

const UNKNOWN_LENGTH = 0xff;
const FIRST_TRACK = 0x81;
const KEY_FLAG = 0x80;
/**
 * The longest span of a WebM cluster, because a block's time within it is a signed 16-bit number.
 */
const CLUSTER_MS = 0x7fff;

/** Builds the WebM file. Like a MediaRecorder's, it has no duration: `withDuration` adds that. */
export function webmFile(pictures: readonly EncodedPicture[], { width, height }: Size): Blob {
  const clusters: { readonly ms: number; readonly blocks: Parts[] }[] = [];
  for (const { ms, isKey, bytes } of pictures) {
    let cluster = clusters.at(-1);
    if (cluster === undefined || isKey || ms - cluster.ms > CLUSTER_MS) {
      cluster = { ms, blocks: [] };
      clusters.push(cluster);
    }
    const head = Uint8Array.of(FIRST_TRACK, ...bigEndian(ms - cluster.ms, 2), isKey ? KEY_FLAG : 0);
    cluster.blocks.push(element(EBML_ID.simpleBlock, [head, bytes]));
  }

  const track = element(
    EBML_ID.trackEntry,
    ...[EBML_ID.trackNumber, EBML_ID.trackUid, EBML_ID.trackType].map((id) => field(id, 1)),
    field(EBML_ID.codec, "V_VP8"),
    element(EBML_ID.video, field(EBML_ID.width, width), field(EBML_ID.height, height)),
  );

  const makers = [EBML_ID.muxingApp, EBML_ID.writingApp].map((id) => field(id, "Raftglass"));
  const parts = [
    element(
      EBML_ID.head,
      field(EBML_ID.docType, "webm"),
      field(EBML_ID.version, 2),
      field(EBML_ID.readVersion, 2),
    ),
    [bigEndian(EBML_ID.segment, 4), Uint8Array.of(UNKNOWN_LENGTH)],
    element(EBML_ID.info, field(EBML_ID.nanosecondsPerTick, 1e6), ...makers),
    element(EBML_ID.tracks, track),
    ...clusters.map(({ ms, blocks }) =>
      element(EBML_ID.cluster, field(EBML_ID.clusterTime, ms), ...blocks),
    ),
  ];

  return new Blob(parts.flat(), { type: "video/webm" });
}

function element(id: number, ...children: readonly Parts[]): Parts {
  const content = children.flat();
  const length = content.reduce((sum, part) => sum + part.length, 0);
  // Write the length as an EBML size of 4 bytes, which the leading bits 0001 announce.
  return [bigEndian(id, 4 - (Math.clz32(id) >> 3)), bigEndian(0x10000000 + length, 4), ...content];
}

function field(id: number, value: number | string): Parts {
  return element(id, [
    typeof value === "string"
      ? Uint8Array.from(new TextEncoder().encode(value))
      : bigEndian(value, 4),
  ]);
}

function bigEndian(value: number, length: number): Uint8Array<ArrayBuffer> {
  return Uint8Array.from({ length }, (_, i) => value >>> (8 * (length - 1 - i)));
}
