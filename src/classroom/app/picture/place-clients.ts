/** Places the clients' boxes in a ring, by the search that the graph uses. */
import type { Point } from "#viewer/core/base/index.ts";
import type { Box } from "#viewer/core/picture/layout/index.ts";
import {
  type ClientBox,
  type ClientPlace,
  boxAround,
  clientBoxes,
  findClientPlace,
  overlap,
  touches,
} from "#viewer/core/picture/scene/index.ts";
import type { ClientRequest } from "#viewer/core/protocol/index.ts";
import { type RingLayout, type Segment, curveOf, firstCrossing } from "./ring-layout.ts";

export interface RingClient {
  /** The index of the server that it asks. */
  readonly server: number;
  readonly request: ClientRequest;
  readonly name?: string | undefined;
}

export type PlacedClient = RingClient & ClientPlace<ClientBox>;

interface RingRoom {
  readonly layout: RingLayout;
  /** The areas of labels, crosses and buttons. */
  readonly texts: readonly Box[];
  readonly cut: readonly Segment[];
}

/** The ring's own font size, and the space around a box, in layout units. */
const FONT = 16;
const MARGIN = 2;

export function placeClients(
  clients: readonly RingClient[],
  room: RingRoom,
  before: readonly PlacedClient[],
): readonly PlacedClient[] {
  const placed: PlacedClient[] = [];
  for (const client of clients) {
    const last = before.find(({ server }) => server === client.server);
    const texts = [...room.texts, ...placed.map((each) => boxAround(each.plate, each))];
    // Where its side of a cut has no room, the box may cover the cut's line.
    const place =
      placeOf(client, { ...room, texts }, last) ??
      placeOf(client, { ...room, texts, cut: [] }, last);
    if (place !== undefined) placed.push({ ...client, ...place });
  }

  return placed;
}

function placeOf(
  { server, request, name }: RingClient,
  { layout, texts, cut }: RingRoom,
  last: Point | undefined,
): ClientPlace<ClientBox> | undefined {
  const { servers, timerRadius: radius, width, height } = layout;
  const middle = servers[server];
  if (middle === undefined) return undefined;

  const others = servers.filter((at) => at !== middle);
  const shape = { width: 2 * radius, height: 2 * radius };
  const obstacles = [...texts, ...others.map((at) => boxAround(shape, at))];
  const taken = [...obstacles, boxAround(shape, middle)];
  const links = servers.flatMap((to, i) => servers.slice(0, i).map((from) => curveOf([from, to])));

  const isFree = (plate: ClientBox, at: Point): boolean => {
    const box = boxAround(plate, at, MARGIN);
    if (box.left < 0 || box.top < 0 || box.right > width || box.bottom > height) return false;
    return (
      !taken.some((area) => overlap(area, box)) &&
      !cut.some((line) => touches(curveOf(line), box, 0)) &&
      firstCrossing([at, middle], cut) === undefined
    );
  };

  const boxes = clientBoxes(request, FONT, name);
  const bounds = { left: MARGIN, top: MARGIN, right: width - MARGIN, bottom: height - MARGIN };
  return findClientPlace({ middle, radius, bounds, links, obstacles, isFree }, boxes, last);
}
