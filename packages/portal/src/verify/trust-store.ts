/**
 * The trust stored in this browser: the keys of notaries at first contact, and a trust file if the user installed one.
 * A pin is updated only by key changes that the pinned keys signed, and is removed only by the user.
 */
import { followPin } from "@attestry/core/pins";
import { isObject, readJson } from "../plain-json.ts";
import { readStored, writeStored } from "../storage.ts";
import type { LogKeys, Pin, TrustInput } from "./verify-messages.ts";

const pinsStorageKey = "attestry.known-logs";
const trustFileStorageKey = "attestry.trust-file";

export interface TrustFile {
  readonly name: string;
  readonly text: string;
  /** Origins of the logs in the trust file. */
  readonly logs: readonly string[];
}

const isString = (value: unknown): value is string => typeof value === "string";
const isText = (value: unknown): boolean => isString(value) && value !== "";
const isListOf = (value: unknown, isItem: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.every(isItem);
const hasKeys = (value: unknown): boolean =>
  isObject(value) && isListOf(value["verifierKeys"], isString) && isText(value["receiptKey"]);

function isPin(value: unknown): value is Pin {
  if (!isObject(value)) return false;
  const { origin, firstSeen, earlierKeys = [] } = value;
  return isText(origin) && isText(firstSeen) && hasKeys(value) && isListOf(earlierKeys, hasKeys);
}

function isTrustFile(value: unknown): value is TrustFile {
  return isObject(value) && isString(value["name"]) && isString(value["text"]) && isListOf(value["logs"], isString);
}

/** The stored pins, damaged ones included. Text that is not a list counts as one damaged pin. */
function loadStoredPins(): readonly unknown[] {
  const text = readStored(pinsStorageKey);
  if (text === undefined) return [];
  const pins = readJson(text);
  return Array.isArray(pins) ? pins : [text];
}

/** The pins that can be read. */
export function loadPins(): readonly Pin[] {
  return loadStoredPins().filter(isPin);
}

export function hasDamagedPin(): boolean {
  return !loadStoredPins().every(isPin);
}

/**
 * Pins the keys, or updates the origin's existing pin by following its key changes. `earlierKeys` must have been
 * checked. While a pin is damaged, no new log is pinned: it may be the log of that pin.
 */
export function savePin({ origin, verifierKeys, receiptKey, earlierKeys }: LogKeys): void {
  const stored = loadStoredPins();
  const pin = { origin, verifierKeys, receiptKey, earlierKeys, firstSeen: new Date().toISOString() };
  if (!isPin(pin)) return;
  if (stored.some((existing) => isPin(existing) && existing.origin === origin))
    saveJson(
      pinsStorageKey,
      stored.map((existing) => (isPin(existing) ? followPin(existing, pin) : existing)),
    );
  else if (stored.every(isPin)) saveJson(pinsStorageKey, [...stored, pin]);
}

export function removePin(origin: string): void {
  saveJson(
    pinsStorageKey,
    loadStoredPins().filter((pin) => !isPin(pin) || pin.origin !== origin),
  );
}

export function removeDamagedPins(): void {
  saveJson(pinsStorageKey, loadPins());
}

/** A damaged one is returned without text, which the verifier refuses: the user did not want to rely on pins. */
export function loadTrustFile(): TrustFile | undefined {
  const text = readStored(trustFileStorageKey);
  if (text === undefined) return undefined;
  const file = readJson(text);
  return isTrustFile(file) ? file : { name: "?", text: "", logs: [] };
}

/** Returns false if the browser's storage is unavailable. */
export function installTrustFile(file: TrustFile): boolean {
  return saveJson(trustFileStorageKey, file);
}

export function removeTrustFile(): void {
  writeStored(trustFileStorageKey, undefined);
}

export function loadTrustInput(): TrustInput {
  const file = loadTrustFile();
  return { pins: loadPins(), hasDamagedPin: hasDamagedPin(), ...(file && { file: file.text }) };
}

function saveJson(key: string, value: unknown): boolean {
  return writeStored(key, JSON.stringify(value));
}
