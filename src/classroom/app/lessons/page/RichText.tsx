/** A text of a lesson: names of servers in bold, terms in their colour. */
import { termClass } from "#workbench/app/ui/term-class.ts";

const MARKED = /(\*\*.+?\*\*|\bS[1-9]\b|\bterm \d+\b)/;

export function RichText({ text }: { text: string }) {
  return text.split(MARKED).map((part, index) => {
    if (index % 2 === 0) return part;
    const key = `${index} ${part}`;
    if (!part.startsWith("term ")) return <b key={key}>{part.replaceAll("**", "")}</b>;
    return (
      <span key={key} className={`term ${termClass(Number(part.slice(5)))}`}>
        {part}
      </span>
    );
  });
}
