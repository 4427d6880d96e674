/**
 * Nothing covers a node, a name, a lane or a control, and nothing is cut off: in each state and at
 * each size the browser says what lies on top.
 */
import type { Page } from "@playwright/test";
import { expect, test } from "./fixtures.ts";
import { NAMES, STATES, nodesOf } from "./page-states.ts";
import type { Probe } from "./raftglass.ts";
import type { WireNode } from "./wire.ts";
import { pictureText } from "#workbench/app/graph/picture.text.ts";
import { timelineText } from "#workbench/app/timeline/time.text.ts";

declare const window: { readonly raftglass: Probe; scrollTo(x: number, y: number): void };

const CONTROLS = "button, input, select, summary, a[href]";
const SIZES = [
  [1_280, 720],
  [1_920, 1_080],
  [768, 1_024],
  [390, 844],
] as const;

/** Controls that intersect, each with its text, which may reach beyond it. */
export function findIntersections(page: Page): Promise<readonly string[]> {
  return page.evaluate((selector) => {
    const boxes = [...document.querySelectorAll(selector)]
      .filter((control) =>
        control.checkVisibility({ opacityProperty: true, visibilityProperty: true }),
      )
      .filter((control) => control.closest(".skip, .hidden") === null)
      .map((control) => {
        let { left, top, right, bottom } = control.getBoundingClientRect();
        if (!control.matches("input")) right = Math.max(right, left + control.scrollWidth);

        // What is scrolled out of a panel is not there.
        for (let outer: Element | null = control; outer !== null; outer = outer.parentElement) {
          if (getComputedStyle(outer).overflow === "visible") continue;
          const clip = outer.getBoundingClientRect();
          left = Math.max(left, clip.left);
          right = Math.min(right, clip.right);
          top = Math.max(top, clip.top);
          bottom = Math.min(bottom, clip.bottom);
        }

        return { name: control.ariaLabel ?? control.textContent, left, top, right, bottom };
      });

    return boxes.flatMap((a, index) =>
      boxes
        .slice(0, index)
        .filter((b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1)
        .filter((b) => Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1)
        .map((b) => `“${a.name}” intersects “${b.name}”`),
    );
  }, CONTROLS);
}

/** Says what is wrong, in words: an empty list is what we want. */
export function findLayoutFaults(
  page: Page,
  nodes: readonly WireNode[],
): Promise<readonly string[]> {
  return page.evaluate(
    ({ graphName, timelineName, controls, uuids }) => {
      // Only the text of this function is sent to the browser, so its parts are declared inside it.
      const wrongs: string[] = [];
      const root = document.documentElement;
      const nameOf = (element: Element | null): string =>
        element === null
          ? "nothing"
          : `${element.tagName.toLowerCase()}.${element.getAttribute("class") ?? ""} “${(
              element.getAttribute("aria-label") ??
              element.textContent ??
              ""
            ).slice(0, 30)}”`;

      /** `x` and `y` are in the window. Whatever belongs to `owner` may be on top there. */
      const checkOnTop = (what: string, owner: Element, x: number, y: number): void => {
        const top = document.elementFromPoint(x, y);
        if (!owner.contains(top)) wrongs.push(`${what} is under ${nameOf(top)}`);
      };

      const checkNodesAndNames = (): void => {
        window.scrollTo(0, 0);
        const graph = document.querySelector(`[role=application][aria-label="${graphName}"]`);
        if (graph === null || !graph.checkVisibility()) return;
        // A phone's panel opens over the picture.
        if (document.querySelector(".has-sheet > .panel")?.checkVisibility()) return;

        const box = graph.getBoundingClientRect();
        for (const uuid of uuids) {
          const place = window.raftglass.placeOf(uuid);
          if (place !== undefined) checkOnTop(uuid, graph, box.left + place.x, box.top + place.y);
        }

        for (const { name, left, top, right, bottom } of window.raftglass.names) {
          if (left < 0 || top < 0 || right > box.width || bottom > box.height) {
            wrongs.push(`${name} is cut off`);
          }
          for (const x of [left + 2, (left + right) / 2, right - 2]) {
            for (const y of [top + 2, bottom - 2]) {
              checkOnTop(name, graph, box.left + x, box.top + y);
            }
          }
        }
      };

      const checkStatusTexts = (): void => {
        for (const text of document.querySelectorAll(".status-text > :is(bdi, p), .summary p")) {
          const row = text.closest("header, .summary")?.getBoundingClientRect();
          const { top, bottom } = text.getBoundingClientRect();
          const isOutside = row !== undefined && (top < row.top || bottom > row.bottom);
          const isLarger =
            text.scrollHeight > text.clientHeight + 3 || text.scrollWidth > text.clientWidth + 1;
          const isForScreenReaders = getComputedStyle(text).clipPath === "inset(50%)";
          if (isOutside || (isLarger && !isForScreenReaders)) {
            wrongs.push(`there is no room for “${text.textContent ?? ""}”`);
          }
        }
      };

      const checkTimeline = (): void => {
        const lanes = document.querySelector(`[role=slider][aria-label="${timelineName}"]`);
        if (lanes === null) return;
        lanes.scrollIntoView({ block: "nearest" });
        if (!lanes.checkVisibility()) return;

        const strip = lanes.getBoundingClientRect();
        for (let x = 0.05; x < 1; x += 0.1) {
          for (let y = 0.05; y < 1; y += 0.1) {
            const left = strip.left + x * strip.width;
            const top = strip.top + y * strip.height;
            // The grips of a marked time range lie on it.
            checkOnTop("the strip", lanes.parentElement ?? lanes, left, top);
          }
        }
      };

      const checkControl = (control: HTMLElement): void => {
        const isShown = control.checkVisibility({
          opacityProperty: true,
          visibilityProperty: true,
        });
        if (!isShown || control.matches(".skip, .hidden")) return;

        control.scrollIntoView({ block: "nearest", inline: "nearest" });
        const { left, right, top, bottom } = control.getBoundingClientRect();
        const name = nameOf(control);
        if (left < 0 || right > root.clientWidth + 1) wrongs.push(`${name} is cut off`);

        const label = control.closest("label") ?? control;
        checkOnTop(name, label, (left + right) / 2, (top + bottom) / 2);

        const isShortened = getComputedStyle(control).textOverflow === "ellipsis";
        if (control.scrollWidth > control.clientWidth + 2 && !isShortened && right > left + 2) {
          wrongs.push(`${name} has no room for its text`);
        }
      };

      if (root.scrollWidth > root.clientWidth) wrongs.push("the page scrolls sideways");
      checkNodesAndNames();
      checkStatusTexts();
      checkTimeline();
      for (const control of document.querySelectorAll<HTMLElement>(controls)) checkControl(control);

      return [...new Set(wrongs)];
    },
    {
      graphName: pictureText.name,
      timelineName: timelineText.label,
      controls: CONTROLS,
      uuids: nodes.map(({ uuid }) => uuid),
    },
  );
}

/** Declares the test of one state. */
export function testOnTop(
  name: keyof typeof STATES,
  count: number,
  names?: keyof typeof NAMES,
): void {
  test(`${name}, ${count} nodes${names === undefined ? "" : `, ${names} names`}`, async ({
    page,
    raftglass,
    plain,
    exporter,
  }) => {
    const isPlain = name === "recording" || name === "simulation";
    const nodes = nodesOf(count, names && NAMES[names]);
    await STATES[name]({ page, raftglass: isPlain ? plain : raftglass, exporter, nodes });

    for (const [width, height] of SIZES) {
      await page.setViewportSize({ width, height });
      // The picture finds its new place first.
      await expect
        .poll(
          async () => [
            ...(await findIntersections(page)),
            ...(await findLayoutFaults(page, nodes)),
          ],
          {
            message: `${width}x${height}`,
            intervals: [100],
          },
        )
        .toEqual([]);
    }
  });
}
