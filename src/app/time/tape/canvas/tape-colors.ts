/** The tape's colours beside those of the theme. A test compares them with the page's. */
import type { ThemeName } from "../../../../core/picture/theme/index.ts";

export interface TapeColors {
  /** The leader's band, behind text in the colour of ink. */
  readonly leaderTint: string;
  readonly now: string;
  readonly grid: string;
  /** Text on a background in the colour of alarms or of ink. */
  readonly onAlarm: string;
}

export const TAPE_COLORS: Readonly<Record<ThemeName, TapeColors>> = {
  light: { leaderTint: "#f6e7cd", now: "#007a55", grid: "#e2ded5", onAlarm: "#ffffff" },
  dark: { leaderTint: "#4a3b1e", now: "#33c795", grid: "#2a2e37", onAlarm: "#15171c" },
};
