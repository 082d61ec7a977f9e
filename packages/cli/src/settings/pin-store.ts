/**
 * Keys that were pinned at first contact, in `known-logs.json` in the data folder. A pin is updated when the pinned
 * keys sign a key change. A log that appears with any other keys is refused until a user accepts them.
 */

import { join } from "node:path";
import { AttestryError, encodeUtf8 } from "@attestry/core";
import {
  followPin,
  keysToPin,
  type LogKeys,
  type Pin,
  type Pins,
  showsPin,
  trustedLog,
} from "@attestry/core/client/judge";
import { ifValid } from "@attestry/core/internal/fallback";
import { withoutPinsFromProofs } from "@attestry/core/internal/judge";
import {
  formatProblem,
  looseObject,
  parseSettings,
  type Schema,
  type SchemaErrorFactory,
  textMatching,
  v,
  withParser,
} from "@attestry/core/internal/schema";
import { writeFileAtomic } from "../files/write-file.ts";
import { readText } from "./cli-settings.ts";

interface StoredPin extends Pin {
  /** The other addresses that a pass was sent to, after a warning. */
  readonly passAddresses?: readonly string[] | undefined;
}

export interface PinStore extends Pins {
  /** The path of `known-logs.json`. */
  readonly path: string;
  find(origin: string): StoredPin | undefined;
  addPassAddress(origin: string, url: string): void;
  /** Whether these are the keys pinned for their origin; undefined when there are none. */
  matches(keys: LogKeys): boolean | undefined;
  /**
   * Pins the keys, durably. An existing pin changes only through signed key changes.
   * @throws UNAVAILABLE_STORAGE, USAGE_FILE, MALFORMED_KEY
   */
  add(keys: LogKeys, source: string): void;
  /** Pins keys that the user has confirmed, in place of any others. @throws as `add` */
  replace(keys: LogKeys, source: string): void;
}

const maxAddresses = 32;

/** @throws USAGE_FILE when the file exists but cannot be used: ignoring it would let any keys be pinned anew */
export function loadPinStore(dataFolder: string): PinStore {
  const path = join(dataFolder, "known-logs.json");
  let pins = readPins(path);
  const find = (origin: string): StoredPin | undefined => pins.find((pin) => pin.origin === origin);
  function save(pin: Pin): void {
    checkKeys(pin);
    pins = [...pins.filter(({ origin }) => origin !== pin.origin), pin];
    writeFileAtomic(path, encodeUtf8(`${JSON.stringify({ logs: pins }, null, 2)}\n`), { durable: true, mode: 0o600 });
  }
  const saveNewPin = (keys: LogKeys, source: string): void =>
    save({ ...keysToPin(keys), firstSeen: new Date().toISOString(), source });
  function addToList(list: "addresses" | "passAddresses", origin: string, url: string): void {
    // A folder that is read-only or full must not stop a command. The address then counts only for this run.
    ifValid(() => {
      pins = readPins(path);
      const pin = find(origin);
      if (pin !== undefined) save({ ...pin, [list]: [...(pin[list] ?? []), url].slice(-maxAddresses) });
    });
  }
  return {
    path,
    list: () => pins,
    find,
    matches(keys) {
      const pin = find(keys.origin);
      return pin && showsPin(followPin(pin, keys), keys);
    },
    add(keys, source) {
      pins = readPins(path); // another process may have pinned meanwhile
      const existingPin = find(keys.origin);
      if (existingPin === undefined) return saveNewPin(keys, source);
      const updatedPin = followPin(existingPin, keys);
      if (updatedPin !== existingPin) save(updatedPin);
    },
    addAddress: (origin, url) => addToList("addresses", origin, url),
    addPassAddress: (origin, url) => addToList("passAddresses", origin, url),
    replace(keys, source) {
      pins = readPins(path);
      saveNewPin(keys, source);
    },
  };
}

/** The warning when a log's keys are not the pinned ones. @param suffix the last words of the message */
export function changedKeysWarning(pin: Pin, path: string, suffix = ", or verify with a trust file (--trust)"): string {
  if (pin.stolenSince !== undefined)
    return (
      `WARNING: the pinned keys of the log ${pin.origin} count as stolen since ${pin.stolenSince}, so they cannot vouch for new ones. ` +
      "Ask the log's operator for the fingerprint of its new keys, and confirm them: attestry key accept FINGERPRINT"
    );
  return (
    `WARNING: the keys of the log ${pin.origin} are not the ones pinned on ${pin.firstSeen.slice(0, 10)} (from ${pin.source}). ` +
    "Someone may be impersonating it. If its operator confirms that the keys changed, " +
    `remove that log from ${path}${suffix}.`
  );
}

/**
 * A pin with any key that cannot be parsed vouches for nothing, so its log would count as unknown.
 * @throws MALFORMED_KEY
 */
function checkKeys(pin: Pin): Pin {
  for (const keys of [...(pin.earlierKeys ?? []), pin]) trustedLog({ ...keys, origin: pin.origin }, "");
  return pin;
}

const textSchema = textMatching(/./s, "text");
const keyMembers = { verifierKeys: v.array(v.string()), receiptKey: textSchema };

/** It keeps the members that it does not check, such as the time of a theft. */
const storedPinSchema: Schema<Pin> = v.looseObject({
  origin: textSchema,
  ...keyMembers,
  earlierKeys: v.optional(v.array(v.looseObject(keyMembers))),
  firstSeen: textSchema,
  addresses: v.optional(v.array(v.string())),
  passAddresses: v.optional(v.array(v.string())),
});

const validPinSchema = withParser(storedPinSchema, checkKeys);

function readPins(path: string): readonly Pin[] {
  let text: string;
  try {
    text = readText(path);
  } catch (error) {
    if (((error as Error).cause as NodeJS.ErrnoException | undefined)?.code === "ENOENT") return [];
    throw error;
  }
  const createError: SchemaErrorFactory = (place, problem) =>
    new AttestryError(
      "USAGE_FILE",
      `${path}, which has the pinned keys of known logs, is damaged: ${formatProblem(place, problem)} Repair or remove the damaged part. A log whose pin is removed is trusted again at the next contact.`,
    );
  return withoutPinsFromProofs(parseSettings(text, looseObject({ logs: v.array(validPinSchema) }), createError).logs);
}
