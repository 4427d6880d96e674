/** Fits the names and addresses of the node table to their columns. */
import { type RefObject, useLayoutEffect, useMemo, useState } from "react";
import { shallow } from "zustand/shallow";
import { shortNamesOf } from "#viewer/core/picture/scene/index.ts";
import { nameCutter } from "#viewer/core/cluster/index.ts";
import { useAppStore } from "../../ui/page/index.ts";
import { fitText } from "../fit-text.ts";
import { type NodeColumn, type NodeRowState, addressOf } from "./node-columns.tsx";
import type { NodeRow } from "./node-rows.ts";

/** The widths in em of the two icons beside a name, including their gaps in nodes.css. */
const ICON_EM = { status: 1.4, source: 1.5 };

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
      fittedName: fitText(name, shortNamesOf(cluster).cut, `600 ${font}`, available.name - icons),
      fittedAddress: fitText(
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
