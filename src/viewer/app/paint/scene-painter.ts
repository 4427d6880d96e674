/**
 * Paints a scene on a canvas. There are two buffers: the frame, which is on the screen, and the
 * backdrop, which is the frame without packets. While only packets move, the backdrop restores what
 * they covered. While everything moves, the changed rows are cleared and drawn again. The buffers
 * are divided into tiles (tiles.ts), and only changed tiles are copied to the screen.
 */
import { PALETTES } from "#viewer/core/picture/theme/index.ts";
import type { Scene, SceneLabel } from "#viewer/core/picture/scene/index.ts";
import { BlitLog } from "./blit-log.ts";
import { drawBackdrop } from "./draw-backdrop.ts";
import { drawOverlay, drawPackets } from "./draw-sprites.ts";
import { paintDirectly } from "./paint-directly.ts";
import { type Raster, areSamePixels, createRaster, cutOut, pixelOf } from "./raster.ts";
import { type SpriteCache, createSpriteCache } from "./sprite-cache.ts";
import {
  type Tiles,
  addTiles,
  copyTiles,
  createTiles,
  eachBlock,
  eachRun,
  markedRows,
  markedShare,
  unmarkAll,
} from "./tiles.ts";

/** The overhead of one `putImageData` call, as the number of tiles it could copy instead. */
const CALL_COST_TILES = 40;
/** Above this share of changed tiles one large copy is faster. */
const FULL_REDRAW_SHARE = 0.85;

export class ScenePainter {
  readonly #canvas: HTMLCanvasElement;
  readonly #context: CanvasRenderingContext2D | null;
  /** Device pixels per CSS pixel. */
  #ratio = 1;
  /** The frame's pixels, in the form that the canvas takes. */
  #image = new ImageData(1, 1);
  #frame: Raster = createRaster(new Uint32Array(1), 1, 1);
  #backdrop: Raster = this.#frame;
  /** Sprites drawn on the frame above the backdrop. */
  #log = new BlitLog();
  /** The tiles in which the last frame drew. */
  #lastTiles: Tiles = createTiles(1, 1);
  /** The tiles in which something of the backdrop is drawn. */
  #backdropTiles: Tiles = createTiles(1, 1);
  /** What `copy` last put on each canvas. */
  #copies = new WeakMap<HTMLCanvasElement, Uint32Array>();
  /** The backdrop buffer is filled only when needed, in the first frame that leaves it as it is. */
  #isBackdropCurrent = false;
  #sprites: { readonly key: string; readonly cache: SpriteCache } | undefined;
  /** The buffers don't hold what is on the screen, so the next scene is painted whole. */
  isBlank = true;
  /**
   * The last scene was moving, and was painted with less detail. The caller should paint it again
   * once it rests.
   */
  isRough = false;
  #wasBackdropChanged = false;

  constructor(canvas: HTMLCanvasElement) {
    this.#canvas = canvas;
    // With `willReadFrequently`, a Chromium that has a GPU repaints the page for each new picture.
    this.#context = canvas.getContext("2d", { alpha: false });
  }

  /**
   * Resizes the canvas and its buffers. Sizes are in CSS pixels; `pixelRatio` is device pixels per
   * CSS pixel.
   */
  resize(width: number, height: number, pixelRatio: number): void {
    this.#ratio = pixelRatio;
    const across = Math.max(1, Math.round(width * pixelRatio));
    const down = Math.max(1, Math.round(height * pixelRatio));
    if (across === this.#frame.width && down === this.#frame.height) return;

    this.#canvas.width = across;
    this.#canvas.height = down;

    this.#image = new ImageData(across, down);
    this.#log = new BlitLog();
    const pixels = new Uint32Array(this.#image.data.buffer);
    this.#frame = createRaster(pixels, across, down, this.#log);
    this.#backdrop = createRaster(new Uint32Array(across * down), across, down);

    this.#lastTiles = createTiles(across, down);
    this.#backdropTiles = createTiles(across, down);
    this.isBlank = true;
  }

  /** Copies a part of the picture to another canvas, and positions that over the same part. */
  copy({ left, top, right, bottom }: SceneLabel["box"], to: HTMLCanvasElement): void {
    const { width, height } = this.#canvas;
    const x = Math.floor(left * this.#ratio);
    const y = Math.floor(top * this.#ratio);
    const across = Math.ceil(right * this.#ratio) - x;
    const down = Math.ceil(bottom * this.#ratio) - y;

    // Set the size only if it differs, because any assignment makes the browser allocate the canvas
    // again.
    if (to.width !== across || to.height !== down) {
      to.width = across;
      to.height = down;
      this.#copies.delete(to);
    }

    // Comparing costs less than handing the compositor a new image.
    const pixels = cutOut(this.#frame, x, y, across, down);
    if (!areSamePixels(pixels, this.#copies.get(to))) {
      to.getContext("2d")?.putImageData(this.#image, -x, -y);
      this.#copies.set(to, pixels);
    }

    Object.assign(to.style, {
      inset: `${(y / height) * 100}% auto auto ${(x / width) * 100}%`,
      width: `${(to.width / width) * 100}%`,
      height: `${(to.height / height) * 100}%`,
    });
  }

  /**
   * Tells the painter that nothing moves any more, so that the next change is painted in full
   * detail.
   */
  endMotion(): void {
    this.#wasBackdropChanged = false;
  }

  /**
   * Paints the scene. Pass `withoutPackets` if the packets are shown as animated elements over the
   * canvas (`graph/flight-layer.ts`).
   */
  paint(scene: Scene, backdropChanged: boolean, withoutPackets = false): void {
    const frame = this.#frame;
    const cache = this.#ensureSpriteCache(scene);
    const background = pixelOf(PALETTES[scene.theme].background);
    const isWhole = this.isBlank;

    // A single change is drawn in full detail, continuous change roughly.
    this.isRough = backdropChanged && this.#wasBackdropChanged;
    this.#wasBackdropChanged = backdropChanged;

    // 1. Make the frame show the bare backdrop.
    if (isWhole || backdropChanged) {
      this.#clearFrame(background, isWhole);
      this.#drawBackdropOnFrame(scene, cache);
    } else {
      if (!this.#isBackdropCurrent) this.#fillBackdropBuffer(scene, cache, background);
      this.#eraseSprites();
    }

    // 2. Draw what lies above it.
    if (!withoutPackets) drawPackets(frame, scene, cache, this.#ratio, this.isRough);
    drawOverlay(frame, scene, cache, this.#ratio);

    // 3. Show the tiles that have changed.
    this.#putOnScreen(isWhole);
    copyTiles(frame.tiles, this.#lastTiles);
    this.isBlank = false;
  }

  /** Paints the scene and its packets straight on the canvas. See `paysToPaintDirectly`. */
  paintDirectly(scene: Scene): void {
    if (this.#context !== null) paintDirectly(this.#context, scene, this.#ratio);
    this.isBlank = true;
  }

  /** Tells the painter that its canvas and the copies have lost their pictures. */
  invalidate(): void {
    this.#copies = new WeakMap();
    this.isBlank = true;
  }

  /** Returns the sprite cache, and starts a new one if the theme or the pixel ratio has changed. */
  #ensureSpriteCache({ theme }: Scene): SpriteCache {
    const key = `${theme} ${this.#ratio}`;
    if (this.#sprites?.key !== key) {
      this.#sprites = { key, cache: createSpriteCache(theme, this.#ratio) };
      this.isBlank = true;
    }
    return this.#sprites.cache;
  }

  /** Fills the frame with the background: all of it, or only the rows that have something drawn. */
  #clearFrame(background: number, isWhole: boolean): void {
    const { pixels, width } = this.#frame;
    if (isWhole) {
      pixels.fill(background);
      return;
    }

    addTiles(this.#backdropTiles, this.#lastTiles);
    // One fill of whole rows is faster than many short ones, even for a small cluster.
    const [top, bottom] = markedRows(this.#lastTiles, this.#lastTiles);
    pixels.fill(background, top * width, bottom * width);
  }

  /** Draws a new backdrop into the frame only, because the next frame may change it again. */
  #drawBackdropOnFrame(scene: Scene, cache: SpriteCache): void {
    const frame = this.#frame;
    this.#isBackdropCurrent = false;
    unmarkAll(frame.tiles);
    this.#log.giveUp();

    drawBackdrop(frame, scene, cache, this.#ratio, this.isRough);
    copyTiles(frame.tiles, this.#backdropTiles);
  }

  #fillBackdropBuffer(scene: Scene, cache: SpriteCache, background: number): void {
    this.#backdrop.pixels.fill(background);
    this.#backdrop.tiles.all = true;
    drawBackdrop(this.#backdrop, scene, cache, this.#ratio, false);
    this.#isBackdropCurrent = true;
  }

  /** Erases what the last frame drew above the backdrop: sprite by sprite, or else tile by tile. */
  #eraseSprites(): void {
    if (this.#log.isComplete) {
      this.#log.undo(this.#frame, this.#backdrop.pixels);
    } else {
      this.#restoreTiles();
    }

    unmarkAll(this.#frame.tiles);
    this.#log.begin();
  }

  #restoreTiles(): void {
    const { pixels } = this.#frame;
    const { pixels: under } = this.#backdrop;
    this.#eachLastRow((from, to) => pixels.set(under.subarray(from, to), from));
  }

  /** Calls `run` with each range of the buffer that the last frame changed. */
  #eachLastRow(run: (from: number, to: number) => void): void {
    const { width, height } = this.#frame;
    if (markedShare(this.#lastTiles, this.#lastTiles) > FULL_REDRAW_SHARE) {
      const [top, bottom] = markedRows(this.#lastTiles, this.#lastTiles);
      run(top * width, Math.min(bottom, height) * width);
      return;
    }

    eachRun(this.#lastTiles, this.#lastTiles, 0, (x, y, across, down) => {
      const right = Math.min(x + across, width);
      const bottom = Math.min(y + down, height);
      for (let row = y; row < bottom; row++) run(row * width + x, row * width + right);
    });
  }

  #putOnScreen(isWhole: boolean): void {
    const context = this.#context;
    const { tiles } = this.#frame;
    if (isWhole || tiles.all || this.#lastTiles.all) {
      context?.putImageData(this.#image, 0, 0);
      return;
    }

    eachBlock(tiles, this.#lastTiles, CALL_COST_TILES, (x, y, across, down) => {
      context?.putImageData(this.#image, 0, 0, x, y, across, down);
    });
  }
}
