/** Renders a text, and wraps each part between backticks in `<code>` or `<kbd>`. */
export function MarkedText({ text, as: Mark }: { text: string; as: "code" | "kbd" }) {
  return text.split("`").map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <Mark translate="no" key={part}>
        {part}
      </Mark>
    ),
  );
}
