/** A field for exporter addresses, which the browser must not complete or correct. */
import type { ComponentProps } from "react";

export function AddressField(props: ComponentProps<"input">) {
  return (
    <input
      type="text"
      inputMode="url"
      autoComplete="off"
      autoCapitalize="off"
      spellCheck={false}
      {...props}
    />
  );
}
