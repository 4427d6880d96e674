/**
 * Stands in for the workbench until the recorded lecture has its first slide. Drawing the recording
 * meanwhile would delay that slide, and show the class what it has yet to be told.
 */
import { useState } from "react";
import { isLecture } from "../slow-motion/index.ts";
import type { SourceName } from "../store/index.ts";
import { useAppStore } from "../ui/page/index.ts";
import { useWaitsForClicker } from "../ui/projector.ts";
import { clickerText } from "./clicker.text.ts";

export function useIsLectureOpening(): boolean {
  const lecture = useAppStore(({ session }) => (isLecture(session) ? session?.name : undefined));
  const hasSlide = useAppStore(({ slowMotion }) => slowMotion !== undefined);
  const hasClicker = useWaitsForClicker();
  const [begun, setBegun] = useState<SourceName>();

  const isNew = lecture !== undefined && lecture !== begun;
  if (isNew && hasSlide) setBegun(lecture);
  return isNew && hasClicker && !hasSlide;
}

export function LectureOpening() {
  return (
    <main className="not-started">
      <span role="status">{clickerText.loadingLecture}</span>
    </main>
  );
}
