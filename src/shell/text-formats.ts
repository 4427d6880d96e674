/** The formats that the page and the command line open beside the viewer's own. */
import type { TextFormats } from "../core/inputs/index.ts";
import { looksLikeLog } from "../diagnosis/core/logs/index.ts";
import { PRINTED_FORMAT } from "../classroom/core/printed/index.ts";

export const TEXT_FORMATS: TextFormats = { looksLikeLog, printed: PRINTED_FORMAT };
