/** The fields that filter and choose. */
import type { ComponentProps } from "react";

interface SearchFieldProps {
  readonly label: string;
  readonly text: string;
  readonly onText: (text: string) => void;
}

/** A field to search a list with. */
export function SearchField({ label, text, onText }: SearchFieldProps) {
  return (
    <input
      type="search"
      className="field"
      aria-label={label}
      placeholder={label}
      value={text}
      onChange={({ target }) => onText(target.value)}
    />
  );
}

interface SelectProps extends Omit<ComponentProps<"select">, "onChange"> {
  options: readonly (readonly [value: string | number, text: string])[];
  onChoice?: (value: string) => void;
}

/** A drop-down list. Each option is a pair of a value and its text. */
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
