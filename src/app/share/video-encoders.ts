/** The two ways in which browsers turn a canvas into a video, and the choice between them. */
import { type EncodedPicture, webmFile } from "./webm-file.ts";

/** A video that is being encoded. It records whatever is drawn on its canvas. */
interface Encoding {
  hasPicture(): boolean;
  /**
   * Stops encoding and returns the video file. Rejects if the browser has stopped the recording.
   */
  finish(): Promise<Blob>;
}

interface VideoFormat {
  readonly name: "WebM" | "MP4";
  start(canvas: HTMLCanvasElement): Encoding;
}

const WEBM_TYPES = ["video/webm;codecs=vp9", "video/webm;codecs=vp8", "video/webm"];
const FRAMES_PER_SECOND = 30;
const BITS_PER_SECOND = 6_000_000;
const CHUNK_MS = 100;
/** The interval between key frames, which are the points that a player can seek to. */
const KEY_MS = 2_000;
/** Frames are skipped while the encoder has this many waiting, so that a slow one can keep up. */
const LONGEST_QUEUE = 2;
const STOPPED = "The browser stopped the recording.";

/** Chooses the video format and its encoder. Undefined if the browser can't record videos. */
export function videoFormat(): VideoFormat | undefined {
  // Try MediaRecorder first. Asking it also initialises WebKitGTK's media library, without which
  // VideoEncoder crashes the page there.
  const webm = WEBM_TYPES.find(canRecord);
  if (webm !== undefined) return { name: "WebM", start: (canvas) => startRecorder(canvas, webm) };
  // VideoEncoder exists only on secure pages. Prefer it to MP4, which WebKitGTK may offer and then
  // fail to record.
  if (typeof VideoEncoder !== "undefined") return { name: "WebM", start: startEncoder };
  if (!canRecord("video/mp4")) return undefined;
  return { name: "MP4", start: (canvas) => startRecorder(canvas, "video/mp4") };
}

function canRecord(type: string): boolean {
  return (
    typeof MediaRecorder !== "undefined" &&
    MediaRecorder.isTypeSupported(type) &&
    "captureStream" in HTMLCanvasElement.prototype
  );
}

function startRecorder(canvas: HTMLCanvasElement, mimeType: string): Encoding {
  const stream = canvas.captureStream(FRAMES_PER_SECOND);
  const recorder = new MediaRecorder(stream, { mimeType, videoBitsPerSecond: BITS_PER_SECOND });
  const parts: Blob[] = [];
  recorder.addEventListener("dataavailable", ({ data }) => parts.push(data));

  const hasFailed = new Promise<boolean>((resolve) => {
    recorder.addEventListener("stop", () => resolve(false));
    recorder.addEventListener("error", () => resolve(true));
  });

  recorder.start(CHUNK_MS);
  return {
    // Until its first frame, the recorder writes nothing, or only one byte of the file's header.
    hasPicture: () => parts.some(({ size }) => size > 1),
    async finish() {
      recorder.stop();
      if (await hasFailed) throw new Error(STOPPED);
      return new Blob(parts, { type: mimeType.replace(/;.*/, "") });
    },
  };
}

function startEncoder(canvas: HTMLCanvasElement): Encoding {
  const size = { width: canvas.width, height: canvas.height };
  const pictures: EncodedPicture[] = [];

  const encoder = new VideoEncoder({
    output(chunk) {
      const bytes = new Uint8Array(chunk.byteLength);
      chunk.copyTo(bytes);
      pictures.push({
        ms: Math.round(chunk.timestamp / 1_000),
        isKey: chunk.type === "key",
        bytes,
      });
    },
    error: () => window.clearInterval(timer),
  });

  const rates = { bitrate: BITS_PER_SECOND, framerate: FRAMES_PER_SECOND };
  encoder.configure({ codec: "vp8", latencyMode: "realtime", ...size, ...rates });
  const began = performance.now();
  let keyAt = -Infinity;

  const encode = (ms: number): void => {
    if (ms - keyAt >= KEY_MS) keyAt = ms;
    const frame = new VideoFrame(canvas, { timestamp: Math.round(ms * 1_000) });
    encoder.encode(frame, { keyFrame: ms === keyAt });
    frame.close();
  };

  encode(0);
  const timer = window.setInterval(() => {
    if (encoder.encodeQueueSize < LONGEST_QUEUE) encode(performance.now() - began);
  }, 1_000 / FRAMES_PER_SECOND);

  return {
    hasPicture: () => pictures.length > 0,
    async finish() {
      window.clearInterval(timer);
      if (encoder.state === "closed") throw new Error(STOPPED);
      encode(performance.now() - began);
      await encoder.flush();
      encoder.close();
      return webmFile(pictures, size);
    },
  };
}
