/** Announces an alarm to somebody who does not look at the page: a notification, and a sound. */
import type { AlarmText } from "#workbench/core/history/detect/incidents/index.ts";
import { alarmsText } from "./alarms.text.ts";

type Permission = "granted" | "denied" | "default" | "missing" | "insecure";

/**
 * Returns whether the page may show notifications. `missing` means that the browser has none.
 * `insecure` means a plain http page, where the browser says "denied" without asking the user.
 */
export function notificationPermission(): Permission {
  if (!("Notification" in window)) return "missing";
  return window.isSecureContext ? Notification.permission : "insecure";
}

/** Asks for permission to show notifications. Call it on a click, or browsers refuse to ask. */
export async function askPermission(): Promise<Permission> {
  return notificationPermission() === "default"
    ? Notification.requestPermission()
    : notificationPermission();
}

/**
 * Shows a desktop notification, unless the page is visible and has the focus. In that case the
 * header already shows the alarm.
 */
export function notify({ title, advice }: AlarmText, tag: string): void {
  if (notificationPermission() !== "granted" || (!document.hidden && document.hasFocus())) return;
  try {
    const note = new Notification(alarmsText.notification(title), { body: advice, tag });
    note.addEventListener("click", () => window.focus());
  } catch {
    // Some browsers allow notifications only in service workers.
  }
}

let context: AudioContext | undefined;

/** Enables the alarm sound. Call it on a click, because browsers play no sound before one. */
export function allowSound(): void {
  try {
    context ??= new AudioContext();
    void context.resume();
  } catch {
    // The browser has no sound.
  }
}

const TONES = [
  { hertz: 880, at: 0 },
  { hertz: 660, at: 0.22 },
];
const TONE_S = 0.18;
const VOLUME = 0.15;

/** Plays two short tones. They are silent until `allowSound` has been called on a click. */
export function playAlarmSound(): void {
  if (context?.state !== "running") return;
  for (const { hertz, at } of TONES) {
    const begin = context.currentTime + at;
    const tone = new OscillatorNode(context, { frequency: hertz });
    const gain = new GainNode(context, { gain: 0 });

    // Fades in and out, or the tone begins and ends with a crackle.
    gain.gain.setValueAtTime(0, begin);
    gain.gain.linearRampToValueAtTime(VOLUME, begin + 0.02);
    gain.gain.linearRampToValueAtTime(0, begin + TONE_S);
    tone.connect(gain).connect(context.destination);
    tone.start(begin);
    tone.stop(begin + TONE_S);
  }
}
