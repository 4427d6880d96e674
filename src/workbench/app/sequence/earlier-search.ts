/** The migration of a link's search. Version 0.7.0 had kinds such as `request-vote granted=…`. */
import { UNREAD } from "#viewer/core/protocol/index.ts";

export function migrateSearch(text: string): string {
  return text.replaceAll(/(kind:"[^"]*) granted=…"/giu, `$1${UNREAD}"`);
}
