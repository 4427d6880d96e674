/** A server's term, on that term's colour. */
import { termClass, useColorTerms } from "#workbench/app/ui/term-class.ts";
import { pictureText } from "./picture.text.ts";

export function TermChip({ term }: { term: number }) {
  const colorTerms = useColorTerms();
  return <span className={`term ${termClass(term, colorTerms)}`}>{pictureText.term(term)}</span>;
}
