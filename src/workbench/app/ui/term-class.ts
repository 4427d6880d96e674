/** Returns the CSS class for a term's colour. There are eight, so term 9 looks like term 1. */
export function termClass(term: number): string {
  return `t${term === 0 ? 0 : ((term - 1) % 8) + 1}`;
}
