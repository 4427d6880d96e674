/** The limit of each timing, by benchmark and row. The README says how they are chosen. */
import type { Target } from "./targets.ts";

export const LIMITS: Readonly<Record<string, Readonly<Record<string, Target>>>> = {
  everyday: {
    live: ["≤", 0.7],
    "paused, while messages arrive": ["≤", 0.18],
    "live, nothing in flight": ["≤", 0.2],
    "simulated, in the playground": ["≤", 1.3],
    "writes, with the log": ["≤", 1.2],
  },
  throttled: {
    election: ["≥", 0.66],
    drag: ["≥", 0.8],
  },
  drawing: {
    "5 nodes, 50 packets, still": ["≤", 0.9],
    "50 nodes, 1000 packets, still": ["≤", 0.72],
    "1000 nodes, 5000 packets, still": ["≤", 0.29],
    "5000 nodes, 20000 packets, still": ["≤", 0.1],
    "5 nodes, 50 packets, moving": ["≤", 1.3],
    "50 nodes, 1000 packets, moving": ["≤", 0.82],
    "1000 nodes, 5000 packets, moving": ["≤", 0.46],
    "5000 nodes, 20000 packets, moving": ["≤", 0.27],
  },
  "taking-in": {
    "single messages": ["≥", 0.76],
    "batches of 100": ["≥", 0.333],
  },
  flood: {
    "20,000/s: slowest input": ["≤", 370],
    "20,000/s: taken in": ["≥", 0.61],
    "200,000/s: slowest input": ["≤", 170],
    "200,000/s: taken in": ["≥", 0.61],
  },
  "to-picture": {
    "socket to frame, p99": ["≤", 1.8],
  },
  weight: {
    "until the whole page is there": ["≤", 4.7],
  },
  "one-file": {
    "the exporter's page in Chromium": ["≤", 1.5],
    "the classroom's page in Chromium": ["≤", 1.9],
    "the exporter's page in WebKit": ["≤", 1.5],
    "the classroom's page in WebKit": ["≤", 1.4],
  },
  simulation: {
    "a second of 5 nodes": ["≤", 0.79],
    "a second of 101 nodes": ["≤", 1.5],
  },
  "fan-out": {
    "frames per processor second": ["≥", 3.1],
  },
  "slow-viewers": {
    "the exporter's write, p99": ["≤", 2],
    "the readers' lag, p99": ["≤", 2],
  },
  "simulated-picture": {
    "5 nodes, paper pace": ["≥", 0.98],
    "101 nodes, paper pace": ["≥", 0.82],
    "101 nodes, paper pace: frames": ["≥", 0.79],
    "5 nodes, classroom pace": ["≥", 0.98],
    "101 nodes, classroom pace": ["≥", 0.98],
    "101 nodes, classroom pace: frames": ["≥", 0.98],
  },
  timeline: {
    "a frame that spans an hour": ["≤", 0.24],
    "a frame that spans ten minutes": ["≤", 0.6],
    "a frame that spans a minute": ["≤", 0.2],
    "a frame that spans a second": ["≤", 0.081],
    "a frame that spans 5 ms": ["≤", 0.12],
  },
  sequence: {
    "1,000 arrows, pan": ["≤", 6.2],
    "10,000 arrows, pan": ["≤", 9],
    "10,000 arrows, zoom": ["≤", 9.7],
  },
  time: {
    open: ["≤", 2.3],
    "open, if no text repeats": ["≤", 4.1],
    "seek, p99": ["≤", 0.016],
  },
  "time-page": {
    "seek by a click, p99": ["≤", 66],
    open: ["≤", 2.7],
  },
  status: {
    "five busy members: processor": ["≤", 4.1],
  },
  logs: {
    "50,000 elections": ["≤", 2.1],
    "50,000 elections, --json": ["≤", 2.1],
    "bundle of 1,300 pods: processor": ["≤", 7.9],
    "three logs of 100 MB": ["≤", 1.6],
    "three logs of 100 MB: processor": ["≤", 5],
    "three logs in the page": ["≤", 1.8],
  },
  follow: {
    "after 5 elections of etcd": ["≤", 150],
    "after 500 elections of etcd": ["≤", 500],
    "after 5,000 elections of etcd": ["≤", 920],
    "after 50,000 elections of etcd": ["≤", 590],
    "after 30 quiet days of pfsd": ["≤", 330],
  },
  "exporter-cost": {
    "idle, unwatched": ["≤", 1.3],
    "writing, unwatched": ["≤", 1.2],
    "writing, ten pages": ["≤", 1.3],
  },
  "etcd-puts": {
    "64 clients": ["≥", 0.67],
    "one client": ["≥", 0.63],
    "the proxy's processor time": ["≤", 0.37],
  },
};
