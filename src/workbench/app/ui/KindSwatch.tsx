/** A small icon for a kind of message, with the shape and colour that it has in the graph. */
import type { CSSProperties } from "react";
import { kindStyle, looksOf, packetPath, voteOfKind } from "#viewer/core/picture/theme/index.ts";
import { VoteMark } from "./controls/index.ts";
import { useAppStore } from "./page/index.ts";

/** The packet's size, chosen so that it fills the 14-pixel icon. */
const PACKET_SIZE = 4;

export function KindSwatch({ kind }: { kind: string }) {
  const kinds = useAppStore((state) => state.session?.eventLog.kinds);
  return <LookSwatch look={kinds === undefined ? kind : looksOf(kinds)(kind)} />;
}

export function LookSwatch({ look }: { look: string }) {
  const vote = voteOfKind(look);
  if (vote !== undefined) return <VoteMark vote={vote} />;

  const { shape, hollow, color } = kindStyle(look);
  const colors = { "--kind-light": color.light, "--kind-dark": color.dark } as CSSProperties;

  return (
    <svg
      className={hollow ? "swatch hollow" : "swatch"}
      viewBox="-7 -7 14 14"
      aria-hidden="true"
      focusable="false"
      style={colors}
    >
      <path d={packetPath(shape, PACKET_SIZE)} />
    </svg>
  );
}
