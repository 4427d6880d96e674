/** The share panel's icons. They are defined here so that they load only with the panel. */
const PATHS = {
  link: "M6.5 9.5l3-3M7 4.5L8.5 3a3 3 0 0 1 4.3 4.3L11 9M9 11.5L7.5 13a3 3 0 0 1-4.3-4.3L5 7",
  image: "M2 3h12v10H2zM2.5 12L6 9l2 1.5L11 7l3 3M5 5.5v1",
  video: "M2 3h12v10H2zM6.5 5.5v5l4-2.5z",
  file: "M4 2h5l3 3v9H4zM9 2v3h3",
  report: "M3 2h10v12H3zM5.5 5h5M5.5 8h5M5.5 11h3",
  table: "M2 3h12v10H2zM2 6.5h12M6.5 6.5V13",
} as const;

export function ShareIcon({ name }: { name: keyof typeof PATHS }) {
  return (
    <svg className="icon" viewBox="0 0 16 16" aria-hidden="true" focusable="false">
      <path d={PATHS[name]} />
    </svg>
  );
}
