import { expect, test } from "vitest";
import { termColor } from "../../../viewer/core/picture/theme/index.ts";
import { borrowedColors } from "./term-colors.ts";

test.each([[[1, 2, 3]], [[1, 1, 17]], [[1, 2, 9, 10, 17]], [[8, 16, 24, 32, 40, 48]]])(
  "the terms %j get different colours, and the newest keeps its own",
  (terms) => {
    const borrowed = borrowedColors(terms);
    const colors = terms.map((term) => termColor(borrowed.get(term) ?? term));
    expect(new Set(colors).size).toBe(new Set(terms).size);
    expect(borrowed.size).toBe(new Set(terms).size - new Set(terms.map(termColor)).size);
    expect(borrowed.has(Math.max(...terms))).toBe(false);
  },
);
