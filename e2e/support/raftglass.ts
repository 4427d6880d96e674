/**
 * The page as tests use it: locators for what a user sees, and the probe for positions of nodes.
 */
import { type Locator, type Page, expect } from "@playwright/test";
import { alarmsText } from "#workbench/app/incidents/alarms/alarms.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { pictureText } from "#workbench/app/graph/picture.text.ts";
import { timelineText } from "#workbench/app/timeline/time.text.ts";
import { health, source, summary } from "./find.ts";

/** `window.raftglass`, written down here because these tests know nothing of the page's code. */
interface NameBox {
  readonly name: string;
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export interface Probe {
  readonly frames: number;
  readonly records: number;
  readonly sentRecords: number;
  readonly state: string;
  readonly isPaused: boolean;
  readonly names: readonly NameBox[];
  placeOf(uuid: string): Place | undefined;
  idle(): Promise<void>;
}

declare const window: { readonly raftglass: Probe };

export interface Place {
  readonly x: number;
  readonly y: number;
}

export class Raftglass {
  readonly page: Page;
  /** LIVE, SILENT and so on. */
  readonly badge: Locator;
  /** The same in a pill, with how old it is. */
  readonly pill: Locator;
  readonly header: Locator;
  readonly hosts: Locator;
  /** The sentence above the picture, with its buttons. */
  readonly summary: Locator;
  /** The summary's button, where there is no connection. */
  readonly reconnect: Locator;
  /** Who leads. */
  readonly health: Locator;
  /** What is wrong with the connection, and what to do. */
  readonly banner: Locator;
  readonly graph: Locator;
  readonly canvas: Locator;
  readonly table: Locator;
  /** A row for each node. */
  readonly rows: Locator;
  /** The names in the table, in its order. */
  readonly names: Locator;
  readonly feed: Locator;
  /** The sentences of the feed, newest first. */
  readonly sentences: Locator;
  readonly announced: Locator;
  /** What is selected on the canvas, said aloud. */
  readonly selected: Locator;
  readonly #server: string;

  /** `server` is where the page is served. */
  constructor(page: Page, server: string) {
    this.page = page;
    this.#server = server;
    this.badge = source(page).getByRole("strong");
    this.pill = source(page);
    this.header = page.getByRole("banner");
    this.hosts = page.getByRole("textbox", { name: "Hosts", exact: true });
    this.summary = summary(page);
    this.reconnect = this.summary.getByRole("button", { name: "Reconnect" });
    this.health = health(page);
    this.banner = page.getByRole("region", { name: alarmsText.connection.name });
    this.graph = page.getByRole("application", { name: pictureText.name });
    this.canvas = this.graph.locator(":scope > canvas");
    this.table = page.getByRole("table").first();

    this.rows = page
      .getByRole("tabpanel", { name: "Nodes" })
      .getByRole("row")
      .filter({ has: page.getByRole("rowheader") });

    this.names = this.rows.getByRole("rowheader").getByRole("button");
    this.feed = page.getByRole("list", { name: "Messages" }).getByRole("listitem");
    this.sentences = this.feed.getByRole("paragraph");
    this.announced = page.getByRole("status", { name: pageText.announcements });
    this.selected = page.getByRole("status", { name: pictureText.selection, exact: true });
  }

  /** Opens the page; `exporter` as it stands in a link. */
  async open(exporter?: string): Promise<void> {
    const query = exporter === undefined ? "" : `?exporter=${encodeURIComponent(exporter)}`;
    await this.visit(query);
  }

  /** Opens a link: `rest` is what follows the page's own address. */
  async visit(rest: string): Promise<void> {
    const isSecondQuery = this.#server.includes("?") && rest.startsWith("?");
    await this.page.goto(this.#server + (isSecondQuery ? `&${rest.slice(1)}` : rest));
  }

  /** Opens the recording that comes with the page: five nodes, whose leader fails three times. */
  async openRecording(): Promise<void> {
    await this.visit("?recording=recordings/five-nodes-three-crashes.ndjson");
  }

  /** Opens the page with the table of nodes, and waits until it shows so many. */
  async show(exporter: string, nodes = 5): Promise<void> {
    await this.open(exporter);
    await this.tab(pageText.panels.titles.nodes);
    await expect(this.names).toHaveCount(nodes);
    await this.complete();
  }

  /** Like `show`, and then waits until the picture stands still. */
  async showAtRest(exporter: string, media?: { reducedMotion: "reduce" }): Promise<void> {
    if (media !== undefined) await this.page.emulateMedia(media);
    await this.show(exporter);
    await this.idle();
  }

  /** Waits for the parts that come late: a server may stop after that. */
  async complete(): Promise<void> {
    await expect(this.page.getByRole("region", { name: "Time", exact: true })).toBeVisible();
    // A phone has the legend's button in a menu, and its panel may cover the view switch.
    const views = this.page.getByRole("group", { name: "View", exact: true, includeHidden: true });
    await expect(views).toBeAttached();
    const legend = { name: pictureText.legend.open, includeHidden: true };
    await expect(this.page.getByRole("button", legend)).toBeAttached();
    await expect(this.page.getByRole("slider", { name: timelineText.label })).toBeVisible();
  }

  /** Resolves when nothing moves and nothing waits to be drawn. */
  idle(): Promise<void> {
    return this.page.evaluate(() => window.raftglass.idle());
  }

  /** How many frames were painted. */
  frames(): Promise<number> {
    return this.page.evaluate(() => window.raftglass.frames);
  }

  records(): Promise<number> {
    return this.page.evaluate(() => window.raftglass.sentRecords);
  }

  state(): Promise<string> {
    return this.page.evaluate(() => window.raftglass.state);
  }

  /** The playhead stands still. */
  isPaused(): Promise<boolean> {
    return this.page.evaluate(() => window.raftglass.isPaused);
  }

  /** Where a node is on the stage, in CSS pixels. */
  async placeOf(uuid: string): Promise<Place> {
    const [place] = await this.places([uuid]);
    if (place === undefined) throw new Error(`${uuid} is not in the picture`);
    return place;
  }

  async places(uuids: readonly string[]): Promise<readonly Place[]> {
    const places = await this.page.evaluate(
      (all) => all.map((uuid) => window.raftglass.placeOf(uuid)),
      uuids,
    );
    return places.map((place, index) => {
      if (place === undefined) throw new Error(`${uuids[index]} is not in the picture`);
      return { x: place.x, y: place.y };
    });
  }

  /** The places in the first frame that shows all of them. */
  placesOnceThere(uuids: readonly string[]): Promise<readonly Place[]> {
    return this.page.evaluate(
      (all) =>
        new Promise<readonly Place[]>((resolve) => {
          const look = (): void => {
            const places = all.map((uuid) => window.raftglass.placeOf(uuid));
            const found = places.filter((place) => place !== undefined);
            if (found.length === all.length) {
              resolve(found);
            } else {
              requestAnimationFrame(look);
            }
          };

          look();
        }),
      uuids,
    );
  }

  /** The same in the window's pixels: for the mouse. */
  async pointOf(uuid: string): Promise<Place> {
    const box = await this.graph.boundingBox();
    const { x, y } = await this.placeOf(uuid);
    return { x: (box?.x ?? 0) + x, y: (box?.y ?? 0) + y };
  }

  async drag(uuid: string, byX: number, byY: number): Promise<void> {
    const { mouse } = this.page;
    const point = await this.pointOf(uuid);

    // A hand's mouse goes by whole pixels; Chromium rounds where it was pressed, but not its moves.
    const from = { x: Math.round(point.x), y: Math.round(point.y) };
    await mouse.move(from.x, from.y);
    await mouse.down();
    await mouse.move(from.x + byX / 2, from.y + byY / 2, { steps: 4 });
    await mouse.move(from.x + byX, from.y + byY, { steps: 4 });
    await mouse.up();
    await this.idle();
  }

  /** How colourful a spot of the picture is: 0 for grey, 255 for a pure colour. */
  async chromaAt(place: Place): Promise<number> {
    const color = await this.#colorAt(place);
    return Math.max(...color) - Math.min(...color);
  }

  #colorAt({ x, y }: Place): Promise<readonly number[]> {
    return this.canvas.evaluate(
      (element, at) => {
        const canvas = element as HTMLCanvasElement;
        const ratio = canvas.width / canvas.clientWidth;
        const image = canvas.getContext("2d")?.getImageData(at.x * ratio, at.y * ratio, 1, 1);
        return [...(image?.data ?? [])].slice(0, 3);
      },
      { x, y },
    );
  }

  async tab(name: string): Promise<void> {
    const tab = this.page.getByRole("tab", { name });
    const unfold = this.summary.getByRole("button", { name: pageText.panels.titles.incidents });
    await tab.or(unfold).waitFor();
    if (await unfold.isVisible()) await unfold.click();
    await tab.click();
  }

  /** Opens the details of the selected node. */
  async inspect(): Promise<void> {
    await this.tab(pageText.panels.titles.nodes);
    await this.page
      .getByRole("button", { name: new RegExp(`^${pageText.panels.detailsOf} `) })
      .click();
  }

  /** What a list of facts says of that. */
  fact(title: string): Locator {
    const exact = new RegExp(`^${title}(observed)?$`);
    const { page } = this;
    return page.getByRole("term").filter({ hasText: exact }).locator("xpath=following-sibling::dd");
  }

  /** The row of the table that names the node. */
  row(name: string): Locator {
    return this.rows.filter({ has: this.page.getByRole("button", { name, exact: true }) });
  }
}

export function distance(a: Place, b: Place): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

/** The middle of some places. */
export function middle(places: readonly Place[]): Place {
  const sum = places.reduce((to, at) => ({ x: to.x + at.x, y: to.y + at.y }), { x: 0, y: 0 });
  return { x: sum.x / places.length, y: sum.y / places.length };
}
