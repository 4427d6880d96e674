/**
 * The exporter of the benchmarks, a process of its own. It must not be the limit: frames are
 * prepared beforehand, and many go into one system call.
 */
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { WebSocketServer } from "ws";
import { blockOf, piecesOf } from "./block.ts";
import { type Answer, type ExporterRequest, type Sent, now } from "./exporter-requests.ts";
import { pfsdTexts } from "./pfsd-stream.ts";
import {
  NODES,
  type AnnouncedNode,
  changeText,
  eventText,
  frameOf,
  nodeAt,
  stateText,
} from "./stream.ts";
import { writeTexts } from "./writes.ts";

/** Frames in one system call: about 64 kB of single messages. */
const TOGETHER = 256;
/** So often a paced stream writes what is due. */
const SLICE_MS = 5;
/** Every so many milliseconds of a flood somebody's role changes. */
const CHANGE_MS = 5;
const ROLES = ["follower", "candidate", "leader", "inactive|follower"];
/** Prime to the numbers of nodes and roles, so that all combinations come. */
const PORTS = 7;
const REPLY_MS = 2;

const members = Number(process.argv[2]);
let lastIndex = 0;
let pfsdSeconds = 0;
let stream: Duplex | undefined;
const server = new WebSocketServer({ host: "127.0.0.1", port: 0, perMessageDeflate: false });
server.on("connection", (socket, request) => {
  stream = request.socket;
  // Behind the library's back: it makes one system call a frame, or joins what was copied before.
  stream.write(frameOf(stateText(members)));
  socket.on("error", () => undefined);
});
server.on("listening", () => {
  answer({ type: "port", port: (server.address() as AddressInfo).port });
});
process.on("message", (request: ExporterRequest) => void fulfil(request));
process.on("disconnect", () => process.exit(0));

function answer(what: Answer): void {
  process.send?.(what);
}

async function fulfil(request: ExporterRequest): Promise<void> {
  const sent = await send(request);
  answer({ type: "sent", ...sent });
}

function send(request: ExporterRequest): Promise<Sent> {
  if (request.type === "blast") return blast(request.messages, request.batch);
  if (request.type === "flood") return flood(request.perSecond, request.batch, request.seconds);
  if (request.type === "stamped") return stamped(request.perSecond, request.seconds);

  if (request.type === "writes") {
    return eachSecond(request.seconds, () => {
      lastIndex += 1;
      return writeTexts(lastIndex);
    });
  }

  if (request.type === "pfsd") return eachSecond(request.seconds, () => pfsdTexts(pfsdSeconds++));
  return eachSecond(request.seconds, heartbeatTexts);
}

/** Waits while the viewer is behind. */
async function write(bytes: Buffer): Promise<void> {
  const to = stream;
  if (to === undefined || to.destroyed) throw new Error("No viewer is connected.");
  if (to.write(bytes)) return;

  await new Promise<void>((resolve) => {
    const go = (): void => {
      to.off("drain", go);
      to.off("close", go);
      resolve();
    };
    to.on("drain", go);
    to.on("close", go);
  });
}

async function blast(messages: number, batch: number): Promise<Sent> {
  const block = blockOf(batch, { changing: true, members });
  const frames = messages / batch;
  const began = now();
  for (const piece of piecesOf(block, frames, batch === 1 ? TOGETHER : 4)) await write(piece);
  return { began, ended: now(), messages, changes: 0, announced: [] };
}

async function flood(perSecond: number, batch: number, seconds: number): Promise<Sent> {
  const block = blockOf(batch, { changing: false, members });
  const announced = new Map<string, AnnouncedNode>();
  const began = now();
  const endless = piecesOf(block, Infinity, 1);
  let frames = 0;
  let changes = 0;
  for (let elapsed = 0; elapsed < seconds * 1_000; elapsed = now() - began) {
    const due = Math.floor((elapsed * perSecond) / 1_000 / batch);
    const pieces: Buffer[] = [];
    for (; frames < due; frames++) pieces.push(endless.next().value as Buffer);
    for (; changes * CHANGE_MS < elapsed; changes++) {
      pieces.push(frameOf(change(changes, announced)));
    }
    await write(Buffer.concat(pieces));
    await sleep(SLICE_MS);
  }

  const messages = frames * batch + changes;
  return { began, ended: now(), messages, changes, announced: [...announced.values()] };
}

/** Neighbours differ in role and address: what is shown at the end tells which came last. */
function change(number: number, announced: Map<string, AnnouncedNode>): string {
  const { uuid, name } = nodeAt(number);
  const role = ROLES[Math.floor(number / NODES.length + number) % ROLES.length] ?? "";
  const address = `10.0.0.${number % NODES.length}:${10_100 + (number % PORTS)}`;
  announced.set(uuid, { name, role, address });
  return changeText(number, role, address);
}

async function stamped(perSecond: number, seconds: number): Promise<Sent> {
  const began = now();
  let sent = 0;
  for (let elapsed = 0; elapsed < seconds * 1_000; elapsed = now() - began) {
    const due = Math.floor((elapsed * perSecond) / 1_000);
    const texts: Buffer[] = [];
    const ts = now().toFixed(3);
    for (; sent < due; sent++) texts.push(frameOf(eventText(sent).replace("{", `{"ts":${ts},`)));
    if (texts.length > 0) await write(Buffer.concat(texts));
    await sleep(1);
  }

  return { began, ended: now(), messages: sent, changes: 0, announced: [] };
}

function heartbeatTexts(): readonly (readonly string[])[] {
  return [0, 1].map((isReply) => [0, 2, 4, 6].map((i) => eventText(i + isReply, "heartbeat")));
}

async function eachSecond(
  seconds: number,
  callsAndReplies: () => readonly (readonly string[])[],
): Promise<Sent> {
  const began = now();
  let sent = 0;
  for (let second = 0; second < seconds; second++) {
    await sleep(Math.max(0, began + second * 1_000 - now()));
    for (const texts of callsAndReplies()) {
      await write(Buffer.concat(texts.map(frameOf)));
      sent += texts.length;
      await sleep(REPLY_MS);
    }
  }

  await sleep(Math.max(0, began + seconds * 1_000 - now()));
  return { began, ended: now(), messages: sent, changes: 0, announced: [] };
}
