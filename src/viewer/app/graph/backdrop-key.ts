/**
 * Tells whether a scene needs repainting. Many reports change the cluster but not its picture, as
 * when a member's log grows.
 */
import { CIRCLE_LIMIT } from "#viewer/core/picture/layout/index.ts";
import { type Scene, arrowColor } from "#viewer/core/picture/scene/index.ts";

/**
 * Scenes with the same key look the same, apart from their packets. A large scene has no key, and
 * neither has one with lines that paint themselves.
 */
export function backdropKey(scene: Scene): string | undefined {
  const { nodes, edges, divide, failing, arrows, crosses } = scene;
  if (nodes.count > CIRCLE_LIMIT || edges.count > 0 || divide || failing) return undefined;

  return JSON.stringify({
    ...scene,
    nodes: Object.values(nodes).map((field) =>
      typeof field === "number" ? field : field.slice(0, nodes.count),
    ),
    arrowColors: arrows.map((arrow) => arrowColor(arrow, scene)),
    crossLooks: crosses.map(({ kind }) => scene.lookOf(scene.kindName(kind))),
    edges: undefined,
    packets: undefined,
    inFlight: undefined,
    sightings: undefined,
  });
}
