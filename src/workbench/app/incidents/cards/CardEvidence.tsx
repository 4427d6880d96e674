/**
 * A slot on an incident's card for the log lines that back its explanation. The shell supplies the
 * content, because the viewer must not import the diagnosis.
 */
import { type ReactNode, createContext, use } from "react";
import type { Explanation } from "#viewer/core/protocol/index.ts";

export type RenderEvidence = (explanation: Explanation) => ReactNode;

export const EvidenceContext = createContext<RenderEvidence>(() => null);

export function CardEvidence({ explanation }: { explanation: Explanation }): ReactNode {
  return use(EvidenceContext)(explanation);
}
