/** The name of the open source, safe to display. */
import { displayText } from "../../../core/base/index.ts";
import { hostOf } from "../../sources/index.ts";
import type { Session } from "../../store/index.ts";

export function sessionTitle({ name }: Session): string {
  return displayText(name.type === "live" ? hostOf(name.url) : name.title, 80);
}
