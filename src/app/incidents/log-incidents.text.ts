/** Texts of incidents that log files tell. */

export const listOf = (names: readonly string[]): string =>
  names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;

export const logIncidentText = {
  title: (winner: string | undefined, before: string | undefined) => {
    if (winner === undefined) return "Election, winner not known";
    if (before === undefined) return `${winner} elected`;
    return winner === before ? `${winner} elected again` : `${winner} replaced ${before}`;
  },
  outcome: (winner: string | undefined, term: number | undefined) => {
    const which = term === undefined ? "" : ` in term ${term}`;
    return winner === undefined
      ? `Nobody is known to have won${which}.`
      : `${winner} was elected${which}.`;
  },
  event: {
    started: (name: string) => ({ title: `${name} started`, text: `${name} was started.` }),
    restarted: (name: string) => ({
      title: `${name} restarted`,
      text: `${name} was started again.`,
    }),
    "lost-contact": (name: string, span: string) => ({
      title: `${name} lost contact`,
      text: `${name} probably had no contact with a majority${span}.`,
    }),
    added: (name: string) => ({ title: `${name} added`, text: `${name} became a member.` }),
    removed: (name: string) => ({
      title: `${name} removed`,
      text: `${name} is no member any more.`,
    }),
  },
  span: (length: string) => ` for ${length}`,
  stands: (name: string, term: number | undefined) =>
    `${name} starts an election${term === undefined ? "" : `, term ${term}`}`,
  leads: (name: string, voters: readonly string[]) =>
    `${name} becomes leader${voters.length === 0 ? "" : `, with the votes of ${listOf(voters)}`}`,
};
