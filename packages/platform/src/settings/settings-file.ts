/** `DIR/settings.yaml`: the options of `attestry up` at its top level, and a section for each JSON file of settings. */
import { readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { AttestryError, decodeSavedText } from "@attestry/core";
import {
  anyObject,
  checkJson,
  fileErrorFactory,
  parseSettings,
  type Schema,
  textMatching,
  v,
} from "@attestry/core/internal/schema";
import { loadSettingsDocument, type SettingsDocument } from "./settings-document.ts";
import { type Setting, sectionNames, settingsByName, settingsFileName } from "./settings-schema.ts";

/** A setting's value, in the form that its option gives. */
export type SettingValue = string | boolean | readonly string[];

export interface SettingsFile
  extends Pick<SettingsDocument, "path" | "locate" | "applyChanges" | "listNames" | "textAt"> {
  /** Undefined if the file does not set it. Paths are absolute. @throws USAGE with the line; USAGE_FILE */
  readValue(name: string): SettingValue | undefined;
  /** Every value of the top level. @throws as `readValue`, also for a name that is no setting */
  readAllValues(): Record<string, SettingValue>;
}

/** Undefined when the folder has no such file. @throws USAGE for text that is not YAML; USAGE_FILE */
export function loadSettings(dataDir: string): SettingsFile | undefined {
  const document = loadSettingsDocument(join(dataDir, settingsFileName));
  if (document === undefined) return undefined;
  const read = (name: string): SettingValue => {
    const setting = settingsByName.get(name);
    if (setting !== undefined) return document.read(name, schemaOf(setting, dataDir));
    throw new AttestryError("USAGE", `${document.locate(name)}: there is no setting "${name}". ${hintFor(name)}`);
  };
  const names = document.listNames().filter((name) => !sectionNames.includes(name));
  return {
    ...document,
    readValue: (name) => (names.includes(name) ? read(name) : undefined),
    readAllValues: () => Object.fromEntries(names.map((name) => [name, read(name)])),
  };
}

/** Checks an option's value as the file's would be. Its paths start at the working folder. @throws USAGE */
export function parseOption(name: string, value: SettingValue): SettingValue {
  const setting = settingsByName.get(name);
  if (setting === undefined) throw new AttestryError("USAGE", `There is no setting "${name}".`);
  const [flag] = setting.flags.split(" ");
  return checkJson(value, schemaOf(setting, "."), (_, problem) => new AttestryError("USAGE", `${flag}: ${problem}.`));
}

function schemaOf(
  { flags, format, list, offDescription, path, example }: Setting,
  dataDir: string,
): Schema<SettingValue> {
  if (!flags.includes("<")) return v.boolean();
  const expected = `${format?.expectedText ?? "a text"}, such as ${example.replace(/^\[|\]$/g, "")}`;
  const itemSchema = v.pipe(
    textMatching((text) => text !== "" && (format?.test(text) ?? true), expected),
    v.transform((text) => (path === undefined ? text : resolvePath(text, path, dataDir))),
  );
  if (list === undefined && !flags.includes("...")) return itemSchema;
  const listSchema = v.pipe(
    v.unknown(),
    v.transform((input) => (list === "commas" && typeof input === "string" ? input.split(/\s*,\s*/) : [input].flat())),
    v.array(itemSchema),
    v.transform((items) => (list === "commas" ? items.join(",") : items)),
  );
  const isOff = (input: unknown): boolean =>
    offDescription !== undefined && /^(false|no|none|off)$/i.test(String(input));
  const offSchema = v.pipe(
    v.unknown(),
    v.transform(() => false),
  );
  return v.lazy((input): Schema<SettingValue> => (isOff(input) ? offSchema : listSchema));
}

/** "-" and addresses, such as `s3://…` and `pkcs11:…`, are no paths. A drive has one letter. */
function resolvePath(text: string, pathPart: NonNullable<Setting["path"]>, dataDir: string): string {
  const pathStart = pathPart === "whole" ? 0 : text.lastIndexOf("=") + 1;
  return /^(-$|[a-z][a-z\d]+:)/.test(text.slice(pathStart))
    ? text
    : text.slice(0, pathStart) + resolve(dataDir, text.slice(pathStart));
}

function hintFor(name: string): string {
  const lettersOf = (text: string): string => text.toLowerCase().replace(/^-*no-|[^a-z]/g, "");
  const trigramsOf = (text: string): string[] => [...text].map((_, index) => `^${text}$`.slice(index, index + 3));
  const typedTrigrams = trigramsOf(lettersOf(name));
  const similarityTo = (knownName: string): number => {
    const knownTrigrams = trigramsOf(lettersOf(knownName));
    return (
      knownTrigrams.filter((trigram) => typedTrigrams.includes(trigram)).length /
      Math.max(knownTrigrams.length, typedTrigrams.length)
    );
  };
  const [closestName = ""] = [...settingsByName.keys(), ...sectionNames].sort(
    (a, b) => similarityTo(b) - similarityTo(a),
  );
  if (similarityTo(closestName) >= 0.4) return `Did you mean "${closestName}"?`;
  return "If it belongs to the section above it, indent it. docs/reference/settings.md lists all settings.";
}

/**
 * Reads a JSON file of settings together with the section of its name in `settings.yaml` beside it. Each member may be in
 * one of the two. Undefined when neither exists.
 * @param advice a sentence for the end of a refusal of the JSON file
 * @throws USAGE, USAGE_FILE
 */
export function readSettingsSection<T>(path: string, schema: Schema<T>, advice?: string): T | undefined {
  const name = basename(path, ".json");
  const toError = fileErrorFactory("USAGE", path, advice);
  const json = readJsonText(path);
  const document = loadSettingsDocument(join(dirname(path), settingsFileName));
  if (!document?.listNames().includes(name))
    return json === undefined ? undefined : parseSettings(json, schema, toError);
  if (json === undefined) return document.read(name, schema);
  const members = parseSettings(json, anyObject, toError);
  const duplicate = Object.keys(document.read(name, anyObject)).find((member) => Object.hasOwn(members, member));
  if (duplicate === undefined) return document.read(name, schema, { members, toError });
  throw new AttestryError(
    "USAGE",
    `${document.locate(`${name}.${duplicate}`)}: ${path} also has "${duplicate}". Remove one.`,
  );
}

/** The files that the sections name, such as a mail server's password, each with its member. @throws USAGE, USAGE_FILE */
export function listSectionFiles(dataDir: string): [member: string, path: string][] {
  const listFiles = (section: object, prefix: string): [string, string][] =>
    Object.entries(section).flatMap(([key, value]): [string, string][] => {
      if (typeof value === "object" && value !== null) return listFiles(value, `${prefix}.${key}`);
      return typeof value === "string" && key.endsWith("File") ? [[`${prefix}.${key}`, resolve(dataDir, value)]] : [];
    });
  return sectionNames.flatMap((name) =>
    listFiles(readSettingsSection(join(dataDir, `${name}.json`), anyObject) ?? {}, name),
  );
}

/** Where a member of a JSON file of settings is written: in `settings.yaml`, with its line, or in that file. */
export function locateSetting(path: string, member: string): string {
  const name = basename(path, ".json");
  const file = loadSettings(dirname(path));
  return file?.listNames(name).includes(member) ? file.locate(`${name}.${member}`) : path;
}

/** Undefined when the file does not exist. @throws USAGE, USAGE_FILE */
export function readJsonText(path: string): string | undefined {
  try {
    return decodeSavedText(readFileSync(path), "windows-1252");
  } catch (cause) {
    if (["ENOENT", "ENOTDIR"].includes((cause as NodeJS.ErrnoException).code ?? "")) return undefined;
    if (cause instanceof AttestryError) throw new AttestryError("USAGE", `${path}: ${cause.message}`, { cause });
    throw new AttestryError("USAGE_FILE", `${path} cannot be read. Check its permissions.`, { cause });
  }
}
