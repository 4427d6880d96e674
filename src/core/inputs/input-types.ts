/** The types of files before and after they are opened. */

/** A file, or whatever else gives bytes. Each iteration begins again at the first byte. */
export interface NamedBytes {
  readonly name: string;
  readonly bytes: AsyncIterable<Uint8Array>;
}

/** A text file, perhaps in an archive. Read it before you ask for the next one, or pass it over. */
export interface InputText {
  /** With the archives around it: `must-gather.tar.gz/namespaces/…/current.log`. */
  readonly name: string;
  readonly parts: AsyncIterable<string>;
  /** A file that holds this very text, in UTF-8. */
  readonly isPlain: boolean;
}

/** Whole lines of a recording; only the last part may lack its line end. */
export interface RecordingPart {
  readonly lines: string;
  /** Where they begin in the file. Absent if the file does not hold these very lines. */
  readonly byteOffset?: number;
}

/** What was left out or converted, as sentences. Complete when everything is read. */
interface WithNotes {
  readonly notes: readonly string[];
}

export interface OpenedRecording extends WithNotes {
  readonly type: "recording";
  /** It breaks off before its end. Known when everything is read. */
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
  /** What it looks like, and what to do. */
  readonly sentence: string;
}

/** Reading the parts and texts can still fail with an `InputError`. */
export type OpenedInput = OpenedRecording | LogTexts | RefusedInput;
