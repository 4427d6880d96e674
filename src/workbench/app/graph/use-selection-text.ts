/** Says which node is selected, for screen readers, which can't read the canvas. */
import { useMemo } from "react";
import { useStore } from "zustand";
import { nameOf } from "#viewer/core/cluster/index.ts";
import { nodeStatusText } from "#viewer/core/picture/scene/index.ts";
import { type AppStore, stepInView } from "../store/index.ts";
import { pictureText } from "./picture.text.ts";

/**
 * Returns a sentence about the selected node. It is computed only when the selection or the
 * step of slow motion changes, because other changes of the node itself are announced elsewhere.
 */
export function useSelectionText(store: AppStore): string {
  const uuid = useStore(store, ({ selected }) => selected);
  const step = useStore(store, stepInView);
  return useMemo(() => {
    const { cluster, isLastKnown } = step ? { ...step, isLastKnown: false } : store.getState();
    const node = uuid === undefined ? undefined : cluster.nodes.get(uuid);
    if (node === undefined) return "";
    return pictureText.selected(nameOf(node), nodeStatusText(node, cluster, isLastKnown));
  }, [store, uuid, step]);
}
