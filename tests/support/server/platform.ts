/** Skips a test, with its reason, on a system that lacks what it needs. */
import type { TestContext } from "vitest";

export function needsSymlinks({ skip }: TestContext): void {
  skip(process.platform === "win32", "Windows has no FIFOs, and symbolic links need a privilege");
}

export function needsSecondLoopbackAddress({ skip }: TestContext): void {
  skip(process.platform === "darwin", "macOS has no 127.0.0.2 unless somebody adds it");
}
