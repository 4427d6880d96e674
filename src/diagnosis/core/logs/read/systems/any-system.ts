/** Patterns for errors from the operating system or the Go runtime, which any program may log. */
import { type SignPattern, lastWords, tellsOf } from "../sign.ts";

export const ANY_SYSTEM: readonly SignPattern[] = [
  tellsOf("disk-full", {
    sample: 'failed to commit logs: error="write raft.db: no space left on device"',
    words: ["o space left", "enough space on the"],
    // Exclude inotify: Linux also reports "no space left" when it runs out of file watches.
    pattern:
      /^(?!.*(?:inotify|watch)).*(?:[Nn]o space left on device|not enough space on the disk)/,
  }),
  tellsOf("crash", {
    // Go's runtime writes this, and exits.
    sample: "SIGSEGV: segmentation violation",
    words: ["SIGSEGV: ", "SIGBUS: ", "SIGILL: ", "SIGFPE: ", "SIGABRT: "],
    pattern: /^SIG(?:SEGV|BUS|ILL|FPE|ABRT): .+/,
    read: ([detail]) => ({ detail, isFatal: true }),
  }),
  tellsOf("crash", {
    // This pattern matches any message, but the crash counts only if the line is fatal.
    sample: "panic: runtime error: index out of range [3] with length 3",
    words: [
      ..."panic fatal FATAL FTL PANIC EMER".split(" "),
      "C | ",
      "F | ",
      "Error starting",
      "Error initializing",
    ],
    pattern: /^(?:panic: |fatal error: |==> )?(.+)/,
    read: ([, detail = ""]) => lastWords(detail),
  }),
];
