/**
 * A stored value that several tabs add to or delete from, such as a list. Each change is applied to
 * what is stored at that moment, never to a tab's own copy, so no tab undoes what another did.
 */
import { type StoreApi, createStore } from "zustand/vanilla";
import {
  type StorageKey,
  type Storages,
  followStored,
  readStored,
  readStoredJson,
  writeStored,
} from "./storage.ts";

/** A zustand store that follows the other tabs. Change it with `update`. */
export interface StoredValue<Value> extends Omit<StoreApi<Value>, "setState"> {
  /** The newest value, even if this tab has not yet been told of it. */
  read(): Value;
  /** Applies `change` to the newest value. To change nothing, return that value itself. */
  update(change: (value: Value) => Value): void;
  /** False if the last change is only in memory, because the storage is full or blocked. */
  isSaved(): boolean;
}

interface StoredForm<Value> {
  /** Must accept any JSON, because anybody can edit the browser's storage. */
  readonly parse: (json: unknown) => Value;
  readonly toJson?: (value: Value) => unknown;
}

export function createStoredValue<Value>(
  key: StorageKey,
  { parse, toJson = (value) => value }: StoredForm<Value>,
  storages?: Storages,
): StoredValue<Value> {
  let seenText = readStored(key, storages);
  let isSaved = true;
  const { setState, ...store } = createStore(() => parse(readStoredJson(key, storages)));

  // While the stored text stays the same, the value in memory holds. It may be newer.
  const read = (): Value => {
    const text = readStored(key, storages);
    if (text !== seenText) {
      seenText = text;
      setState(parse(readStoredJson(key, storages)), true);
    }
    return store.getState();
  };

  const update = (change: (value: Value) => Value): void => {
    const before = read();
    const value = change(before);
    if (value === before) return;

    const text = JSON.stringify(toJson(value));
    writeStored(key, text, storages);
    seenText = readStored(key, storages);
    isSaved = seenText === text;
    setState(value, true);
  };

  // Only the page's own storage has events, and a listener would keep its subscribers alive.
  if (storages === undefined) followStored(key, read);
  return { ...store, read, update, isSaved: () => isSaved };
}
