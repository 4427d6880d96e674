/** A map from members to values, which creates each value on first use. */
import type { LogMember } from "./members.ts";

/** Up to this many members are searched linearly, which is faster than a map lookup. */
const FEW = 9;

export class PerMember<Value> {
  readonly all = new Map<LogMember, Value>();
  readonly #members: LogMember[] = [];
  readonly #values: Value[] = [];
  readonly #make: (member: LogMember) => Value;

  constructor(make: (member: LogMember) => Value) {
    this.#make = make;
  }

  of(member: LogMember): Value {
    const members = this.#members;
    for (let at = 0; at < members.length; at += 1) {
      if (members[at] === member) return this.#values[at] as Value;
    }
    return this.all.get(member) ?? this.#add(member);
  }

  #add(member: LogMember): Value {
    const value = this.#make(member);
    this.all.set(member, value);
    if (this.#members.length < FEW) this.#values[this.#members.push(member) - 1] = value;
    return value;
  }
}
