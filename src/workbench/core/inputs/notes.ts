/** Collects notes for the user about files that were skipped, converted or read only in part. */
import { countOf, displayText } from "#viewer/core/base/index.ts";
import { InputError } from "./input-types.ts";

/** The notes name only this many skipped files, since a folder may have thousands of them. */
const NAMED_LIMIT = 3;
/** Matches file extensions that belong to neither a log nor an archive. */
const OTHER_NAME = /\.(?!txt|out|err|(?:nd)?json|csv|t?[gx]z|t?zst|zip|tar)[a-z]+$/i;

export class InputNotes {
  /** Whether a file turned out to be truncated. */
  isCutOff = false;
  readonly #sentences = new Set<string>();
  /** For each unreadable file that may have held a log, the sentence that says what went wrong. */
  readonly #lost = new Map<string, string>();
  readonly #skipped: string[] = [];
  readonly #archived = { count: 0, first: "" };
  #others = 0;
  #lacksMessages = false;

  /** Whether something was skipped that may have held messages or log lines. */
  get lacksLines(): boolean {
    return this.#lost.size > 0 || this.#lacksMessages;
  }

  get sentences(): readonly string[] {
    const { count, first } = this.#archived;
    const archived =
      count === 1
        ? `${first} was skipped: it is binary, empty or a link.`
        : `${count} archived files were skipped as binary, empty or links, such as ${first}.`;

    return [
      ...firstOf([...this.#lost.values()], () => "could not be read, or not to the end"),
      ...this.#sentences,
      ...firstOf(this.#skipped, (more) => (more === 1 ? "was skipped" : "were skipped")),
      ...(count > 0 ? [archived] : []),
      ...(this.#others > 0
        ? [`${countOf(this.#others, "unrelated file was", "unrelated files were")} skipped.`]
        : []),
    ];
  }

  /** Adds a note. `isLoss` is true if the note is about messages that could not be read. */
  readonly add = (sentence: string, isLoss = false): void => {
    this.#sentences.add(sentence);
    this.#lacksMessages ||= isLoss;
  };

  /** Notes that a file was skipped because of this error. */
  skip({ file, message, fault }: InputError): void {
    if (fault === "no-log" && OTHER_NAME.test(file) && !file.includes(".log")) {
      this.#others += 1;
    } else if (fault === "no-log") {
      this.skipOther(file, message);
    } else if (!this.#lost.has(file)) {
      this.#lost.set(file, skippedText(file, message));
    }
  }

  /** Notes that a file was skipped which held no log lines, so that nothing is lost. */
  skipOther(file: string, why = ""): void {
    this.#skipped.push(skippedText(file, why));
  }

  /**
   * Notes that a file in an archive was skipped. Files that are not logs are only counted, because
   * a support archive has hundreds of them.
   */
  readonly skipInArchive = (error: InputError): void => {
    if (error.fault !== "no-log") return this.skip(error);
    this.#archived.count += 1;
    this.#archived.first ||= nameOf(error.file);
  };

  skipRest({ file, message }: InputError): void {
    this.#lost.set(file, `${nameOf(file)} was read only in part. ${message}`);
  }

  /** Passes the parts on. If the file is truncated, it sets `isCutOff` instead of throwing. */
  async *untilCutOff<Part>(parts: AsyncIterable<Part>): AsyncGenerator<Part> {
    try {
      yield* parts;
    } catch (error) {
      if (error instanceof InputError && error.fault !== "cut-off") throw error;
      this.isCutOff = true;
    }
  }
}

function skippedText(file: string, why: string): string {
  return `${nameOf(file)} was skipped. ${why}`.trim();
}

function nameOf(file: string): string {
  return file === "-" ? "stdin" : displayText(file, 200);
}

/** Keeps the first few sentences, and sums up the rest in one that ends with `fate`. */
function firstOf(sentences: readonly string[], fate: (count: number) => string): readonly string[] {
  const more = sentences.length - NAMED_LIMIT;
  if (more <= 0) return sentences;
  return [...sentences.slice(0, NAMED_LIMIT), `${countOf(more, "more file")} ${fate(more)}.`];
}
