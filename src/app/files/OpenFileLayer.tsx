/** Opens recordings that are dropped or pasted, and shows a second one beside the first. */
import { DropTarget, OpeningNotice } from "./drop/index.ts";
import { lazyPart } from "../ui/lazy/lazy-part.tsx";
import { useAppStore } from "../ui/page/index.ts";

const SideBySide = lazyPart(
  async () => (await import("../compare/side-by-side/SideBySide.tsx")).SideBySide,
);

export function OpenFileLayer() {
  const panes = useAppStore(({ sideBySide }) => sideBySide?.panes);
  return (
    <>
      <DropTarget />
      <OpeningNotice />
      {panes !== undefined && <SideBySide panes={panes} />}
    </>
  );
}
