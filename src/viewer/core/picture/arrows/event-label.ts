/** Shortens the label of an event for an arrow. */
import { edgeText } from "./plates.ts";

const JSON_FIELD = /"([^"]*)": ?(?:"((?:[^"\\]|\\.)*)"|([\w.+-]+))/g;

/**
 * Like `edgeText`, for an event's label. An object that is too long for an edge becomes
 * `kind name=value`, because its punctuation would leave no room for a value.
 */
export function labelText(kind: string, label = kind): string {
  const short = edgeText(label);
  if (short === label || !label.startsWith('{"')) return short;
  const fields = [...label.matchAll(JSON_FIELD)]
    .filter(([, , text]) => text !== kind)
    .map(([, name, text, other]) => `${name}=${text ?? other}`);
  const isNameless = kind.startsWith("{") && fields.length > 0;
  return edgeText((isNameless ? fields : [kind, ...fields]).join(" "));
}
