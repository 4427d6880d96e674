/**
 * Shortens names and addresses to fit their columns. CSS would cut off the end, which is usually
 * the part in which they differ.
 */
import { type RefObject, useLayoutEffect, useMemo, useState } from "react";
import { shallow } from "zustand/shallow";
import { shortNamesOf } from "../../../core/picture/scene/index.ts";
import { type CutName, lettersThatFit, nameCutter } from "../../../core/stream/cluster/index.ts";
import { useAppStore } from "../../ui/page/index.ts";
import { type NodeColumn, type NodeRowState, addressOf } from "./node-columns.tsx";
import type { NodeRow } from "./node-rows.ts";

/** The widths in em of the two icons beside a name, including their gaps in nodes.css. */
const ICON_EM = { status: 1.4, source: 1.5 };
const CACHED_WIDTHS = 10_000;
const widths = new Map<string, number>();
let context: CanvasRenderingContext2D | null = null;

export function useFittedTexts(
  table: RefObject<HTMLElement | null>,
  columns: readonly NodeColumn[],
): (row: NodeRow) => Pick<NodeRowState, "fittedName" | "fittedAddress"> {
  const cluster = useAppStore((state) => state.tableCluster);
  const [available, setAvailable] = useState({ name: 0, address: 0, em: 0, family: "" });
  useLayoutEffect(() => {
    const heads = table.current?.querySelectorAll("thead th");
    const name = heads?.[0];
    const address = heads?.[columns.indexOf("address")];
    if (name === undefined) return undefined;
    const observer = new ResizeObserver(() => {
      const { fontSize, fontFamily: family } = getComputedStyle(name);
      const em = Number.parseFloat(fontSize);
      const next = { name: name.clientWidth, address: address?.clientWidth ?? 0, em, family };
      setAvailable((old) => (shallow(old, next) ? old : next));
    });
    observer.observe(name);
    if (address !== undefined) observer.observe(address);
    return () => observer.disconnect();
  }, [table, columns]);
  const cutAddress = useMemo(
    () =>
      nameCutter(() => [...cluster.nodes.values()].map((node) => withoutScheme(addressOf(node)))),
    [cluster],
  );
  const font = `${available.em}px ${available.family}`;
  return ({ node, name }) => {
    const icons = available.em * (ICON_EM.status + (node.isExporter ? ICON_EM.source : 0));
    return {
      fittedName: fitted(name, shortNamesOf(cluster).cut, `600 ${font}`, available.name - icons),
      fittedAddress: fitted(
        withoutScheme(addressOf(node)),
        cutAddress,
        font,
        available.address - 0.5,
      ),
    };
  };
}

function withoutScheme(address: string): string {
  return address.replace(/^https?:\/\//, "");
}

function fitted(text: string, cut: CutName, font: string, available: number): string {
  if (available <= 0) return text;
  const letters = lettersThatFit(text, cut, (short) => widthOf(short, font) <= available);
  return cut(text, letters);
}

function widthOf(text: string, font: string): number {
  const key = `${font} ${text}`;
  const known = widths.get(key);
  context ??= document.createElement("canvas").getContext("2d");
  if (known !== undefined || context === null) return known ?? 0;
  if (widths.size >= CACHED_WIDTHS) widths.clear();
  context.font = font;
  const { width } = context.measureText(text);
  widths.set(key, width);
  return width;
}
