/** The questions that a replay can put to a class, as facts. Members are given by uuid. */
import type { EntryId } from "../../../stream/replicated-log/index.ts";

export type Question = Subject & {
  /** The index of the step over whose picture it is asked. */
  readonly over: number;
  /** The index of the step that answers: the next one, or the same if the answer changes nothing. */
  readonly answeredIn: number;
};

type Subject =
  /** A majority has the entry, or is about to. Does the leader commit it? */
  | {
      readonly kind: "commit";
      readonly leader: string;
      readonly entry: EntryId;
      readonly copies: number;
      /** The copies are already in the picture. */
      readonly isStored: boolean;
      readonly answer: "yes" | "no";
    }
  /** Two entries have the same index. Which stays? */
  | {
      readonly kind: "conflict";
      readonly entry: EntryId;
      readonly rival: EntryId;
      readonly answer: "the committed one";
    }
  /** A leader's call asks for this entry of its log. Will the member accept it? */
  | {
      readonly kind: "check";
      readonly member: string;
      readonly entry: EntryId;
      readonly answer: "yes" | "no";
    }
  /** A leader that has been replaced calls in its old term. Will the member accept it? */
  | {
      readonly kind: "old term";
      readonly member: string;
      readonly leader: string;
      readonly term: number;
      readonly answer: "no";
    }
  /** These members voted in `term`, which nobody won. May they vote for a later term's candidate? */
  | {
      readonly kind: "new vote";
      readonly voters: readonly string[];
      readonly term: number;
      readonly candidate: string;
      readonly laterTerm: number;
      readonly answer: "yes";
    }
  /** A member answers the leader with a higher term. May it go on leading? */
  | {
      readonly kind: "higher term";
      readonly leader: string;
      readonly member: string;
      readonly term: number;
      readonly answer: "no";
    };
