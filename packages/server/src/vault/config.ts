/**
 * `DIR/vault.json`, written by the operator, and by administrators who change a record class: the retention of each
 * class, where the key-encryption keys are, and where the ciphertext is stored (docs/storage.md). Defaults without the
 * file: one class without retention, a keyring in the data folder, the local disk.
 */
import { existsSync, readFileSync } from "node:fs";
import { AttestryError, decodeSavedText, whereJsonFails } from "@attestry/core";
import { type TObject, Type } from "typebox";
import { replacePrivateFile } from "../system/private-file.ts";
import { type KeyVaultConfig, keyVaultForm } from "./azure.ts";
import { type Forms, problemIn } from "./config-check.ts";
import { type ObjectsConfig, objectsForms } from "./named-store.ts";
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

interface ConfigFile {
  readonly recordClasses?: Readonly<Record<string, number | "forever">>;
  readonly keys?: KeysConfig;
  readonly earlierKeys?: readonly KeysConfig[];
  readonly objects?: ObjectsConfig;
}

const text = Type.String({ minLength: 1, maxLength: 1000, description: "a text" });
const strict = { additionalProperties: false } as const;

const keysForms: Forms = [
  Type.Object({ kind: Type.Literal("keyring") }, strict),
  keyVaultForm,
  Type.Object(
    {
      kind: Type.Literal("pkcs11"),
      library: text,
      token: text,
      pinFile: text,
      label: Type.Optional(text),
      binding: Type.Optional(text),
    },
    strict,
  ),
];

const days = Type.Union([Type.Number({ minimum: 0, maximum: maxRetentionDays }), Type.Literal("forever")], {
  description: `a number of days up to ${maxRetentionDays}, or "forever"`,
});

/** The file's top-level members. Those with several forms are validated separately. */
const fileForm: TObject = Type.Object(
  {
    recordClasses: Type.Optional(Type.Unknown()),
    keys: Type.Optional(Type.Unknown()),
    earlierKeys: Type.Optional(Type.Array(Type.Unknown(), { maxItems: 20, description: "a list: [ … ]" })),
    objects: Type.Optional(Type.Unknown()),
  },
  strict,
);

const day = 86_400;

/** @throws USAGE_FILE when it cannot be read, USAGE when it is not valid */
export function readVaultConfig(path: string): VaultConfig {
  let content: string;
  try {
    content = decodeSavedText(readFileSync(path), "guess");
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== "ENOENT")
      throw new AttestryError("USAGE_FILE", `${path} cannot be read.`, { cause });
    return { recordClasses: defaultRecordClasses, keys: { kind: "keyring" }, earlierKeys: [] };
  }
  return parseVaultConfig(content, path);
}

/** Parses the file, which gives retention in days. @throws USAGE, with a description of the problem */
export function parseVaultConfig(content: string, path: string): VaultConfig {
  const file = check(parseJson(content, path), path);
  const { recordClasses = {}, keys = { kind: "keyring" }, earlierKeys = [], objects } = file;
  const named = Object.entries(recordClasses).map(
    ([name, days]) => [name, days === "forever" ? days : Math.round(days * day)] as const,
  );
  return { recordClasses: new Map([...defaultRecordClasses, ...named]), keys, earlierKeys, objects };
}

/**
 * Adds a record class to the file, or changes its retention; the rest of the file is preserved. Durable when it
 * resolves.
 * @throws as `readVaultConfig`: an invalid file is not changed; UNAVAILABLE_STORAGE
 */
export async function writeRecordClass(path: string, name: string, retention: Retention): Promise<void> {
  const file = existsSync(path) ? check(parseJson(decodeSavedText(readFileSync(path), "guess"), path), path) : {};
  const days = retention === "forever" ? retention : retention / day;
  const changed = { ...file, recordClasses: { ...file.recordClasses, [name]: days } };
  await replacePrivateFile(path, `${JSON.stringify(changed, undefined, 2)}\n`);
}

function parseJson(content: string, path: string): unknown {
  try {
    return JSON.parse(content);
  } catch (error) {
    const advice = "Check for a surplus comma or a missing quotation mark.";
    throw new AttestryError("USAGE", `${path} is not JSON${whereJsonFails(error)}. ${advice}`);
  }
}

/** @throws USAGE */
function check(value: unknown, path: string): ConfigFile {
  const problem = problemIn("it", value, [fileForm]) ?? problemInParts(value as ConfigFile);
  if (problem === undefined) return value as ConfigFile;
  throw new AttestryError("USAGE", `${path} is not valid: ${problem} See docs/storage.md.`);
}

function problemInParts({ recordClasses, keys, earlierKeys = [], objects }: ConfigFile): string | undefined {
  const classes = Object.fromEntries(Object.keys(Object(recordClasses)).map((name) => [name, days]));
  const parts: readonly (readonly [where: string, value: unknown, forms: Forms])[] = [
    ['"recordClasses"', recordClasses, [Type.Object(classes, strict)]],
    ['"keys"', keys, keysForms],
    ...earlierKeys.map((one) => ['"earlierKeys"', one, keysForms] as const),
    ['"objects"', objects, objectsForms],
  ];
  return parts
    .map(([where, value, forms]) => (value === undefined ? undefined : problemIn(where, value, forms)))
    .find((problem) => problem !== undefined);
}
