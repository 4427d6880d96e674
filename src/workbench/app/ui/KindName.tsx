/** Shows the name of a kind of message. The name comes from the exporter, so it is sanitised. */
import { displayText } from "#viewer/core/base/index.ts";
import { LABEL_LIMIT } from "#viewer/core/protocol/index.ts";
import { pageText } from "./page.text.ts";

const KIND_LENGTH = 40;

export function kindLabel(details: string): string {
  return details.trim() === "" ? pageText.noKind : displayText(details, KIND_LENGTH);
}

/** `label` is what one event of this kind said, and is shown in place of the name. */
export function KindName({ kind, label }: { kind: string; label?: string | undefined }) {
  const said = label === undefined ? undefined : displayText(label, LABEL_LIMIT);
  return (
    <bdi translate="no" className="kind" title={said}>
      {said ?? kindLabel(kind)}
    </bdi>
  );
}
