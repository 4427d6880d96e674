/** The graph as a React component. React mounts the canvas, and the stage draws on it. */
import { type HTMLAttributes, useCallback } from "react";
import { Canvas } from "./Canvas.tsx";
import type { GraphModel, Stage } from "./graph-model.ts";
import { mountStage } from "./stage.ts";
import "./graph.css";

interface GraphProps extends HTMLAttributes<HTMLDivElement> {
  readonly model: GraphModel;
  readonly onMounted?: (stage: Stage | undefined) => void;
}

/**
 * Fills the nearest positioned element around it. `children` is the hint about keys. `model` and
 * `onMounted` must be stable, or each render would mount the graph again.
 */
export function Graph({ model, ...more }: GraphProps) {
  const mount = useCallback((host: HTMLElement) => mountStage(host, model), [model]);
  return <Canvas className="stage-host" mount={mount} {...more} />;
}
