/** The icons of the play and step buttons. */

const PATHS = {
  first: "M3 3v10M13 3v10L5.5 8z",
  back: "M10 3L5 8l5 5",
  play: "M4 2.5v11L13.5 8z",
  pause: "M5 3v10h1.5V3zM9.5 3v10H11V3z",
  next: "M6 3l5 5-5 5",
  last: "M13 3v10M3 3v10l7.5-5z",
} as const;

export type ToolIcon = keyof typeof PATHS;

/** Icons that are filled, as on the buttons of a player. */
const SOLID: ReadonlySet<ToolIcon> = new Set(["first", "play", "pause", "last"]);

export function TransportIcon({ icon }: { icon: ToolIcon }) {
  return (
    <svg
      className="icon"
      style={SOLID.has(icon) ? { fill: "currentcolor", strokeWidth: 0.5 } : undefined}
      viewBox="0 0 16 16"
      aria-hidden="true"
      focusable="false"
    >
      <path d={PATHS[icon]} />
    </svg>
  );
}
