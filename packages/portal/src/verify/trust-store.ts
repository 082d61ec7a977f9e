/**
 * The trust stored in this browser: the keys of notaries at first contact, and a trust file if the user installed one.
 * A pin is updated only by key changes that the pinned keys signed, and is removed only by the user.
 */
import { followPin } from "@attestry/core/pins";
import { store, stored } from "../storage.ts";
import type { LogKeys, Pin, TrustInput } from "./question.ts";

const pinsKey = "attestry.known-logs";
const fileKey = "attestry.trust-file";

export interface TrustFile {
  readonly name: string;
  readonly text: string;
  /** Origins of the logs in the trust file. */
  readonly logs: readonly string[];
}

export function loadPins(): readonly Pin[] {
  return load<Pin[]>(pinsKey, (value) => Array.isArray(value) && value.every(isPin)) ?? [];
}

/**
 * Pins the keys, or updates the origin's existing pin by following its key changes. `earlierKeys` must have been
 * checked.
 */
export function notePin({ origin, verifierKeys, receiptKey, earlierKeys }: LogKeys): void {
  const pins = loadPins();
  const pin = { origin, verifierKeys, receiptKey, earlierKeys, firstSeen: new Date().toISOString() };
  if (!isPin(pin)) return;
  const isKnown = pins.some((known) => known.origin === origin);
  save(pinsKey, isKnown ? pins.map((known) => followPin(known, pin)) : [...pins, pin]);
}

export function forgetPin(origin: string): void {
  save(
    pinsKey,
    loadPins().filter((pin) => pin.origin !== origin),
  );
}

/** A damaged one is returned without text, which the verifier refuses: the user did not want to rely on pins. */
export function loadTrustFile(): TrustFile | undefined {
  return (
    load<TrustFile>(fileKey, isTrustFile) ??
    (stored(fileKey) === undefined ? undefined : { name: "?", text: "", logs: [] })
  );
}

/** Returns false if the browser's storage is unavailable. */
export function installTrustFile(file: TrustFile): boolean {
  return save(fileKey, file);
}

export function removeTrustFile(): void {
  store(fileKey, undefined);
}

export function trustInput(): TrustInput {
  const file = loadTrustFile();
  return { pins: loadPins(), ...(file && { file: file.text }) };
}

function load<Value>(key: string, isValid: (value: unknown) => boolean): Value | undefined {
  try {
    const value: unknown = JSON.parse(stored(key) ?? "null");
    return isValid(value) ? (value as Value) : undefined;
  } catch {
    return undefined; // harmless: probe
  }
}

function save(key: string, value: unknown): boolean {
  return store(key, JSON.stringify(value));
}

function isPin(value: unknown): value is Pin {
  const { origin, verifierKeys, receiptKey, firstSeen } = (value ?? {}) as Partial<Record<keyof Pin, unknown>>;
  const texts = [origin, receiptKey, firstSeen].every((text) => typeof text === "string" && text !== "");
  return texts && Array.isArray(verifierKeys) && verifierKeys.every((key) => typeof key === "string");
}

function isTrustFile(value: unknown): value is TrustFile {
  const { name, text, logs } = (value ?? {}) as Partial<Record<keyof TrustFile, unknown>>;
  return typeof name === "string" && typeof text === "string" && Array.isArray(logs);
}
