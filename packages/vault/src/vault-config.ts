/**
 * `vault` in the settings, or `DIR/vault.json`: the retention of each class, where the key-encryption keys are, and
 * where the ciphertext is stored (docs/set-up/storage.md). The operator writes it, as do administrators who change a record
 * class. Defaults without the file: one class without retention, a keyring in the data folder, the local disk.
 */

import { dirname } from "node:path";
import { AttestryError } from "@attestry/core";
import {
  exactObject,
  fileErrorFactory,
  parseSettings,
  recordSchemaOf,
  type Schema,
  textMatching,
  v,
  variant,
} from "@attestry/core/internal/schema";
import { secondsPerDay } from "@attestry/core/internal/units";
import { loadSettings, readJsonText, readSettingsSection } from "@attestry/platform/internal/settings-file";
import { replacePrivateFile } from "@attestry/platform/internal/system";
import type { KeyVaultConfig } from "./azure-drivers.ts";
import type { ObjectsConfig } from "./configured-store.ts";
import { defaultRecordClasses, maxRetentionDays, type RecordClasses, type Retention } from "./retention.ts";

export interface Pkcs11Config {
  readonly kind: "pkcs11";
  readonly library: string;
  readonly token: string;
  /** File with the PIN; relative to the data folder. */
  readonly pinFile: string;
  readonly label?: string;
  readonly binding?: string;
}

/** The key store that holds the key-encryption keys. */
export type KeysConfig = { readonly kind: "keyring" } | KeyVaultConfig | Pkcs11Config;

export interface VaultConfig {
  readonly recordClasses: RecordClasses;
  /** The current key-encryption keys. */
  readonly keys: KeysConfig;
  /**
   * Earlier key stores, for the objects that were stored with them. The keyring in the data folder need not be listed.
   */
  readonly earlierKeys: readonly KeysConfig[];
  /** Where the ciphertext is stored, if not in the data folder or the database. */
  readonly objects?: ObjectsConfig | undefined;
}

const matchingTextSchema = (pattern: RegExp, expected: string): Schema<string> =>
  textMatching((text) => text.length <= 1000 && pattern.test(text), expected);
const textSchema = matchingTextSchema(/./s, "a text");
const optionalTextSchema = v.exactOptional(textSchema);
const addressSchema = matchingTextSchema(
  /^https?:\/\/[^/?#@]+(\/[^?#]*)?$/,
  "an address that begins with https://, without user, password or query",
);

const keysSchema = variant<KeysConfig>("kind", {
  keyring: exactObject({ kind: v.literal("keyring") }),
  "key-vault": exactObject({ kind: v.literal("key-vault"), vault: addressSchema, key: textSchema }),
  pkcs11: exactObject({
    kind: v.literal("pkcs11"),
    library: textSchema,
    token: textSchema,
    pinFile: textSchema,
    label: optionalTextSchema,
    binding: optionalTextSchema,
  }),
});

const blobEntries = { kind: v.literal("azure-blob"), container: textSchema };
const objectsSchema = variant<ObjectsConfig>("kind", {
  "azure-blob": v.lazy((input) =>
    Object.hasOwn(input as object, "connectionStringFile")
      ? exactObject({ ...blobEntries, connectionStringFile: textSchema })
      : exactObject({ ...blobEntries, endpoint: addressSchema, keyFile: optionalTextSchema }),
  ),
  cosmos: exactObject({
    kind: v.literal("cosmos"),
    endpoint: addressSchema,
    database: textSchema,
    container: textSchema,
    keyFile: optionalTextSchema,
  }),
  s3: exactObject({
    kind: v.literal("s3"),
    url: matchingTextSchema(
      /^s3:\/\/[a-z0-9.-]{3,63}(\/[^?#]*)?$/,
      "an address such as s3://BUCKET or s3://BUCKET/FOLDER",
    ),
    region: v.exactOptional(matchingTextSchema(/^[A-Za-z0-9-]+$/, "a name such as us-east-1")),
    endpoint: v.exactOptional(addressSchema),
    credentialsFile: optionalTextSchema,
    encryption: optionalTextSchema,
    kmsKey: optionalTextSchema,
  }),
});

const daysSchema = v.message(
  v.union([v.pipe(v.number(), v.minValue(0), v.maxValue(maxRetentionDays)), v.literal("forever")]),
  `it is not a number of days up to ${maxRetentionDays}, or "forever"`,
);
const fileSchema = exactObject({
  recordClasses: v.optional(recordSchemaOf(daysSchema)),
  keys: v.optional(keysSchema),
  earlierKeys: v.optional(v.pipe(v.array(keysSchema), v.maxLength(20, "it lists more than 20"))),
  objects: v.optional(objectsSchema),
});

const docsHint = "See docs/set-up/storage.md#vaultjson.";

/** @throws USAGE_FILE when it cannot be read, USAGE when it is not valid */
export function readVaultConfig(path: string): VaultConfig {
  return configOf(readSettingsSection(path, fileSchema, docsHint) ?? {});
}

/** Parses the file, which gives retention in days. @throws USAGE, with a description of the problem */
export function parseVaultConfig(content: string, path: string): VaultConfig {
  return configOf(parseFile(content, path));
}

function configOf(file: v.InferOutput<typeof fileSchema>): VaultConfig {
  const { recordClasses = {}, keys = { kind: "keyring" }, earlierKeys = [], objects } = file;
  const configuredClasses = Object.entries(recordClasses).map(
    ([name, days]) => [name, days === "forever" ? days : Math.round(days * secondsPerDay)] as const,
  );
  return { recordClasses: new Map([...defaultRecordClasses, ...configuredClasses]), keys, earlierKeys, objects };
}

/**
 * Adds a record class to the file, or changes its retention; the rest of the file is preserved. Durable when it
 * resolves.
 * @throws as `readVaultConfig`: an invalid file is not changed; UNAVAILABLE_STORAGE
 */
export async function writeRecordClass(path: string, name: string, retention: Retention): Promise<void> {
  const { recordClasses } = readSettingsSection(path, fileSchema, docsHint) ?? {};
  const days = retention === "forever" ? retention : retention / secondsPerDay;
  const settings = loadSettings(dirname(path));
  if (settings?.listNames("vault").includes("recordClasses"))
    return settings.applyChanges([["vault", "recordClasses", name], String(days)]);
  await changeJson(path, { recordClasses: { ...recordClasses, [name]: days } });
}

/** Reads a file that has only the value of `objects`. @throws USAGE_FILE when it cannot be read, USAGE when it is not valid */
export function readObjectsFile(path: string): ObjectsConfig {
  const text = readJsonText(path);
  if (text === undefined)
    throw new AttestryError(
      "USAGE_FILE",
      `${path} does not exist. Name a JSON file that describes the store (docs/operate/move.md#to-postgresql-and-s3).`,
    );
  return parseSettings(
    text,
    objectsSchema,
    fileErrorFactory("USAGE", path, "See docs/operate/move.md#to-postgresql-and-s3."),
  );
}

/** @param objects undefined makes the vault keep its content in the data folder or the database @throws as `writeRecordClass` */
export async function setObjectStore(path: string, objects: ObjectsConfig | undefined): Promise<void> {
  const settings = loadSettings(dirname(path));
  const isInSettings = settings?.listNames("vault").includes("objects") === true;
  if (isInSettings) await settings?.applyChanges([["vault", "objects"], undefined]);
  if (!isInSettings || objects !== undefined) await changeJson(path, { objects });
}

async function changeJson(path: string, members: object): Promise<void> {
  const file = parseFile(readJsonText(path) ?? "{}", path);
  await replacePrivateFile(path, `${JSON.stringify({ ...file, ...members }, undefined, 2)}\n`);
}

function parseFile(content: string, path: string): v.InferOutput<typeof fileSchema> {
  return parseSettings(content, fileSchema, fileErrorFactory("USAGE", path, docsHint));
}
