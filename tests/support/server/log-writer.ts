/** Writes numbered lines into a real file, and rotates it as logrotate does. */
import * as fs from "node:fs";
import { gzipSync } from "node:zlib";
import { onTestFinished } from "vitest";

export class LogWriter {
  readonly path: string;
  /** All that was written. */
  text = "";
  #file: number;
  #lines = 0;
  #rotations = 0;

  constructor(path: string) {
    this.path = path;
    this.#file = fs.openSync(path, "a");
    onTestFinished(() => fs.closeSync(this.#file));
  }

  write(count = 1): void {
    const line = (): string => {
      this.#lines += 1;
      return `2026/01/31 12:00:00 [INFO]  raft: Zeile ${this.#lines} ✓\n`;
    };
    const lines = Array.from({ length: count }, line).join("");
    fs.writeSync(this.#file, lines);
    this.text += lines;
  }

  /** The writer keeps the old file until `reopen`. */
  renameAndCreate(): void {
    fs.renameSync(this.path, this.#makeRoom());
    fs.writeFileSync(this.path, "");
  }

  reopen(): void {
    fs.closeSync(this.#file);
    this.#file = fs.openSync(this.path, "a");
  }

  rotate(): void {
    this.renameAndCreate();
    this.reopen();
  }

  copyAndTruncate(): void {
    fs.copyFileSync(this.path, this.#makeRoom());
    fs.truncateSync(this.path);
  }

  /** Compresses the newest rotated file. */
  compress(): void {
    const plain = `${this.path}.1`;
    if (!fs.existsSync(plain)) return;
    fs.writeFileSync(`${plain}.gz`, gzipSync(fs.readFileSync(plain)));
    fs.rmSync(plain);
  }

  #makeRoom(): string {
    for (let number = this.#rotations; number > 0; number -= 1) {
      for (const ending of ["", ".gz"]) {
        const old = `${this.path}.${number}${ending}`;
        if (fs.existsSync(old)) fs.renameSync(old, `${this.path}.${number + 1}${ending}`);
      }
    }
    this.#rotations += 1;
    return `${this.path}.1`;
  }
}
