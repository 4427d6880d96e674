/** The types of files before and after they are opened, and the error for an unreadable file. */

/** A file or any other source of bytes. Each iteration starts at the first byte. */
export interface NamedBytes {
  readonly name: string;
  readonly bytes: AsyncIterable<Uint8Array>;
}

/** A text file, perhaps in an archive. Read or skip it before asking for the next one. */
export interface InputText {
  /** Its path, including the archives around it: `must-gather.tar.gz/namespaces/…/current.log`. */
  readonly name: string;
  /** The name of the opened file that holds it. */
  readonly file: string;
  /** The text's bytes, in UTF-8. */
  readonly parts: AsyncIterable<Uint8Array>;
  /** Whether the file holds these very bytes, so that nothing was unpacked or recoded. */
  readonly isPlain: boolean;
}

/** Turns the text of the file `name` into the lines of a recording. */
export type Converter = (
  texts: AsyncIterable<string>,
  note: (sentence: string, isLoss?: boolean) => void,
  name: string,
) => AsyncGenerator<string>;

/**
 * Recognises and converts the lines that a Raft program prints about itself, among other output.
 */
export interface PrintedFormat {
  readonly recognises: (beginning: string) => boolean;
  readonly convert: Converter;
}

/**
 * The formats that the diagnosis and the classroom add. The caller passes them in, because the
 * viewer's core must not import those products.
 */
export interface TextFormats {
  readonly looksLikeLog: (beginning: string) => boolean;
  readonly printed?: PrintedFormat;
}

/** Whole lines of a recording; only the last part may lack its line end. */
export interface RecordingPart {
  readonly lines: string;
  /** The lines' byte offset in the file. Absent if they were unpacked or converted. */
  readonly byteOffset?: number;
}

/** Notes for the user on what was skipped or converted. They are complete once all is read. */
interface WithNotes {
  readonly notes: readonly string[];
  /** Whether something was skipped that may have held messages or log lines. */
  readonly lacksLines: boolean;
}

export interface OpenedRecording extends WithNotes {
  readonly type: "recording";
  /** Whether the file is truncated. This is known only once all parts are read. */
  readonly isCutOff: boolean;
  readonly parts: AsyncIterable<RecordingPart>;
}

export interface LogTexts extends WithNotes {
  readonly type: "logs";
  readonly texts: AsyncIterable<InputText>;
}

export interface RefusedInput {
  readonly type: "refused";
  /** The file that is refused. */
  readonly name: string;
  /** Tells the user what the file seems to be, and what to do instead. */
  readonly sentence: string;
}

/** The result of opening files. Reading its parts or texts can still throw an `InputError`. */
export type OpenedInput = OpenedRecording | LogTexts | RefusedInput;

/**
 * How bad an `InputError` is:
 * - `cut-off`: the file ends early, but what came before can be used.
 * - `unreadable`: this file can't be read, but others in its archive can.
 * - `no-log`: the same, but the file is not a log, so no log lines are lost.
 * - `limit`: a limit was exceeded, and nothing more is read.
 * - `no-raft`: the file was read to its end, and says nothing about Raft.
 */
type InputFault = "cut-off" | "unreadable" | "no-log" | "limit" | "no-raft";

export const TRUNCATED = "It is cut off.";
export const DAMAGED = "It is damaged, and can't be unpacked to its end.";

/** Why a file can't be read, or not to its end. */
export class InputError extends Error {
  readonly fault: InputFault;
  /** The path of the file, including the archives around it. */
  readonly file: string;

  /** `sentence` is shown to the user, and may call the file “it”. */
  constructor(file: string, sentence: string, fault: InputFault = "unreadable") {
    super(sentence);
    this.file = file;
    this.fault = fault;
  }

  /** The message for the user, to be put after the file's name. */
  get refusal(): string {
    return `${this.fault === "no-raft" ? "gives no answer" : "can't be opened"}. ${this.message}`;
  }
}
