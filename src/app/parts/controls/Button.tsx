/** A small button that submits no form, unless `className` or `type` says otherwise. */
import type { ComponentProps } from "react";

export function Button({ className = "button small", ...more }: ComponentProps<"button">) {
  return <button type="button" className={className} {...more} />;
}
