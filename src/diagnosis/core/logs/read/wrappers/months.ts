/** Parses month names, which journald and syslog write in the machine's language. */
import { DAY_MS } from "../times.ts";

/**
 * The supported languages besides English. If an abbreviation is ambiguous, the earlier one wins.
 */
const LANGUAGES =
  "de de-AT fr es pt it nl sv da nb fi pl cs sk hu ro tr ru uk bg el ca id he th zh ja ko".split(
    " ",
  );
const ENGLISH = /^(?:(jan)|(feb)|(mar(?!r))|(apr)|(may)|(jun)|(jul)|(aug)|(sep)|(oct)|(nov)|(dec))/;
/** The C library's month abbreviations that aren't a prefix of the month's name. */
const IRREGULAR: Readonly<Record<string, number>> = { mrz: 2, čen: 5, čec: 6, мая: 4 };
/** The months without their first letter, which is often lost at the start of a pasted text. */
export const CUT_MONTHS = "an eb ar pr ay un ul ug ep ct ov ec".split(" ");

let names: readonly (readonly [string, number])[] | undefined;

/** The month that a name or number stands for, from 0 to 11. Undefined for an unknown name. */
export function monthOf(word: string): number | undefined {
  const name = word.toLowerCase().replace(/\.$/, "");
  const number = /^\d\d?/.exec(name)?.[0];
  if (number !== undefined) return Number(number) - 1;
  if (CUT_MONTHS.includes(word)) return CUT_MONTHS.indexOf(word);
  const english = ENGLISH.exec(name)?.slice(1).findIndex(Boolean);
  if (english !== undefined) return english;
  names ??= [...Object.entries(IRREGULAR), ...LANGUAGES.flatMap(namesIn)];
  return (
    names.find(([each]) => each === name) ?? names.find(([each]) => each.startsWith(name))
  )?.[1];
}

function namesIn(language: string): readonly (readonly [string, number])[] {
  return (["short", "long"] as const).flatMap((month) => {
    const format = new Intl.DateTimeFormat(language, {
      month,
      calendar: "gregory",
      timeZone: "UTC",
    });
    return Array.from({ length: 12 }, (_, index) => {
      const name = format.format((30 * index + 15) * DAY_MS);
      return [name.toLowerCase().replace(/\.$/, ""), index] as const;
    });
  });
}
