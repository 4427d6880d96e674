/**
 * Turns screenshots into one PNG of 255 colours, which is animated if there are several. The usual
 * library for animated PNG with a palette, upng-js, has had no release since 2017.
 */
import { crc32, deflateSync } from "node:zlib";

/** A colour with more pixels than this is kept exactly. */
const FLAT_AREA = 5_000;

/** Runs in the browser. Lists what changed since the last call, as [index, colour, length] in JSON. */
async function changesIn(base64) {
  const bytes = Uint8Array.from(atob(base64), (letter) => letter.codePointAt(0));
  const image = await createImageBitmap(new Blob([bytes]));
  const { width, height } = image;
  const context = new OffscreenCanvas(width, height).getContext("2d");
  context.drawImage(image, 0, 0);
  const pixels = new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
  const changes = [];
  const { lastPixels } = globalThis;
  for (let index = 0; index < pixels.length; index++) {
    const colour = pixels[index];
    if (colour === lastPixels?.[index]) continue;
    const run = changes.at(-1);
    const isAdjacent = run !== undefined && run[0] + run[2] === index && index % width !== 0;
    if (isAdjacent && colour === pixels[index - 1]) {
      run[2] += 1;
    } else {
      changes.push([index, colour & 0xff_ff_ff, 1]);
    }
  }

  globalThis.lastPixels = pixels;
  return JSON.stringify(changes);
}

const rgbOf = (colour) => [colour & 255, (colour >> 8) & 255, colour >> 16];

function distance(one, other) {
  const a = rgbOf(one);
  const b = rgbOf(other);
  return Math.hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2]);
}

/** The 255 most frequent distinct colours, and the index of the nearest one for each colour. */
function paletteOf(frames) {
  const counts = new Map();
  for (const [, colour, length] of frames.flat()) {
    counts.set(colour, (counts.get(colour) ?? 0) + length);
  }

  const colours = [];
  for (const [colour, count] of [...counts].toSorted((a, b) => b[1] - a[1])) {
    const isDistinct = count > FLAT_AREA || colours.every((other) => distance(colour, other) > 12);
    if (isDistinct && colours.length < 255) colours.push(colour);
  }

  const nearest = (colour) => {
    const distances = colours.map((other) => distance(colour, other));
    return distances.indexOf(Math.min(...distances));
  };

  return { colours, indexes: new Map([...counts.keys()].map((one) => [one, nearest(one)])) };
}

function bigEndian(bytes, ...values) {
  const buffer = Buffer.alloc(bytes * values.length);
  values.forEach((value, index) => buffer.writeUIntBE(value, index * bytes, bytes));
  return buffer;
}

function chunk(name, ...parts) {
  const body = Buffer.concat([Buffer.from(name), ...parts]);
  return Buffer.concat([bigEndian(4, body.length - 4), body, bigEndian(4, crc32(body))]);
}

/** The smallest rectangle around a frame's changes. A frame has at least one pixel. */
function boundsOf(changes, width) {
  if (changes.length === 0) return { left: 0, top: 0, across: 1, down: 1 };
  const left = changes.reduce((least, [at]) => Math.min(least, at % width), width);
  const right = changes.reduce((most, [at, , length]) => Math.max(most, (at % width) + length), 0);
  const top = Math.floor(changes[0][0] / width);
  const bottom = Math.floor(changes.at(-1)[0] / width) + 1;
  return { left, top, across: right - left, down: bottom - top };
}

/** Each frame is drawn over the one before; entry 0 of the palette is transparent. */
function encodeFrames(frames, width, height) {
  const { colours, indexes } = paletteOf(frames.map(({ changes }) => changes));
  const chunks = [
    Buffer.from("89504e470d0a1a0a", "hex"),
    chunk("IHDR", bigEndian(4, width, height), Buffer.of(8, 3, 0, 0, 0)),
    chunk("acTL", bigEndian(4, frames.length, 0)),
    chunk("PLTE", Buffer.from([0, ...colours].flatMap(rgbOf))),
    chunk("tRNS", Buffer.of(0)),
  ];

  let sequence = 0;
  for (const [number, { changes, ms }] of frames.entries()) {
    const { left, top, across, down } = boundsOf(changes, width);
    // Each row begins with the number of its filter, which stays 0.
    const rows = Buffer.alloc((across + 1) * down);
    for (const [at, colour, length] of changes) {
      const start = (Math.floor(at / width) - top) * (across + 1) + 1 + (at % width) - left;
      rows.fill(indexes.get(colour) + 1, start, start + length);
    }

    const data = deflateSync(rows, { level: 9 });
    const delay = bigEndian(2, Math.round(ms), 1_000);
    chunks.push(
      chunk("fcTL", bigEndian(4, sequence, across, down, left, top), delay, Buffer.of(0, 1)),
    );
    sequence += 1;

    if (number === 0) {
      chunks.push(chunk("IDAT", data));
    } else {
      chunks.push(chunk("fdAT", bigEndian(4, sequence), data));
      sequence += 1;
    }
  }

  return Buffer.concat([...chunks, chunk("IEND")]);
}

/**
 * Each of `shots` is a `screenshot`, and the `ms` for which it is shown. The browser decodes the
 * screenshots, which must all have the same size.
 */
export async function encodeSmallPng(browser, shots) {
  const decoder = await browser.newPage();
  const frames = [];
  for (const { screenshot, ms } of shots) {
    const changes = await decoder.evaluate(changesIn, screenshot.toString("base64"));
    frames.push({ changes: JSON.parse(changes), ms });
  }
  await decoder.close();
  const [width, height] = [16, 20].map((offset) => shots[0].screenshot.readUInt32BE(offset));
  return encodeFrames(frames, width, height);
}
