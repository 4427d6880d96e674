/**
 * The text formats that the diagnosis and the classroom add: logs, and a student's printed lines.
 */
import type { TextFormats } from "../core/inputs/index.ts";
import { looksLikeLog } from "../diagnosis/core/logs/index.ts";
import { PRINTED_FORMAT } from "../classroom/core/printed/index.ts";

export const TEXT_FORMATS: TextFormats = { looksLikeLog, printed: PRINTED_FORMAT };
