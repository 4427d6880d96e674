/** The people whom a mail's headers name. */
import { type Address, addressParser } from "postal-mime";

/** A person's name: up to five words, of which the first and the last begin with a capital. */
export const NAME =
  /^(?:[\p{Lu}\p{Lo}][\p{L}\p{M}'’.-]*,? (?:\S+ ){0,3})?[\p{Lu}\p{Lo}][\p{L}\p{M}'’-]*$/u;

export function peopleIn(header: string): readonly Address[] {
  // Outlook writes "Ann <a@b<mailto:a@b>>" and "Ann [mailto:a@b]".
  const plain = header.replaceAll(/<mailto:[^>]*>/g, "").replaceAll(/\[mailto:([^\]]*)\]/g, "<$1>");
  return addressParser(plain, { flatten: true });
}

export function nameOf(person: Address | undefined): string {
  return person?.name || (person?.address ?? "");
}

export function isSamePerson(one: Address, other: Address): boolean {
  return one.address && other.address
    ? one.address.toLowerCase() === other.address.toLowerCase()
    : one.name === other.name;
}
