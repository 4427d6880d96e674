/** The events that a course can be asked for, and which facts they are. */
import type { KeptFact } from "../read/log-fact.ts";

/** Lines that only a member which is in touch with the other one can write. */
const CONTACTS = new Set(["reconnected", "pinged", "received-vote", "was-requested", "outdated"]);

/**
 * `start M`: its process starts. `joins M`: it leads or names its leader. `alone M`: it has no
 * leader. `follower M`: it takes that role. `heard M`: another member is in touch with it;
 * `hears W M`: W is. `connects W`: W has a new connection. `writes M`: it logs a fact;
 * `complains M`: a sign. `start`: any member starts.
 */
export type CourseEvent =
  | "start"
  | `${"start" | "joins" | "alone" | "follower" | "heard" | "connects"} ${string}`
  | `${"writes" | "complains"} ${string}`
  | `hears ${string} ${string}`;

/** The kind of event that it is for its writer. */
export function eventOf(fact: KeptFact): string | undefined {
  if (fact.type === "role")
    return fact.role === "leader" ? "joins" : fact.role === "follower" ? fact.role : "alone";
  if (fact.type === "follows") return fact.leader === undefined ? "alone" : "joins";
  if (fact.type === "reconnected") return "connects";
  return fact.type === "started" ? "start" : undefined;
}

/** Whom its writer is in touch with. */
export function contactIn(fact: KeptFact): string | undefined {
  if (fact.type === "follows") return fact.leader;
  return CONTACTS.has(fact.type) ? fact.other : undefined;
}
