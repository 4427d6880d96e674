/** A list to choose from. Each option is a value and its text. */
import type { ComponentProps } from "react";

interface SelectProps extends Omit<ComponentProps<"select">, "onChange"> {
  options: readonly (readonly [value: string | number, text: string])[];
  onChoice?: (value: string) => void;
}

export function Select({ options, onChoice, ...more }: SelectProps) {
  return (
    <select className="field" onChange={({ target }) => onChoice?.(target.value)} {...more}>
      {options.map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
}
