/** Shows the name of a kind of message. The name comes from the exporter, so it is sanitised. */
import { displayText } from "../../core/base/index.ts";
import { pageText } from "./page.text.ts";

const KIND_LENGTH = 40;

export function kindLabel(details: string): string {
  return details.trim() === "" ? pageText.noKind : displayText(details, KIND_LENGTH);
}

export function KindName({ kind }: { kind: string }) {
  return (
    <bdi translate="no" className="kind">
      {kindLabel(kind)}
    </bdi>
  );
}
