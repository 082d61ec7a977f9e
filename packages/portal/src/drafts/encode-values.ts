/** The values of a form as JSON, and back. A file is written as a reference, or else left out. */
import { isObject } from "../plain-json.ts";

/** A form's values, by the names of its fields. */
export type DraftValues = Readonly<Record<string, unknown>>;

/** Where `draft-files.ts` has stored a file. */
export interface FileReference {
  readonly id: string;
  readonly key: string;
  readonly name: string;
  readonly type: string;
}

export interface EncodedValues {
  readonly text: string;
  /** False if something was left out. */
  readonly isComplete: boolean;
}

const tagName = "\u0000type";
const tagged = (type: string, value: unknown): unknown => ({ [tagName]: type, value });

/** Whether it is a missing file, or an object that describes one and is useless without it. */
const needsFile = (value: unknown, isMissing: (member: unknown) => boolean): boolean =>
  isMissing(value) || (isObject(value) && Object.values(value).some(isMissing));

export function listFiles(value: unknown): File[] {
  if (value instanceof File) return [value];
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return [];
  return (value instanceof Map || value instanceof Set ? [...value] : Object.values(value)).flatMap(listFiles);
}

export function encodeValues(values: DraftValues, references?: ReadonlyMap<Blob, FileReference>): EncodedValues {
  let isComplete = true;
  const isLeftOut = (value: unknown): boolean =>
    needsFile(value, (member) => member instanceof Blob && !references?.has(member));
  const text = JSON.stringify(values, (name, value: unknown) => {
    if (name !== "" && isLeftOut(value)) {
      isComplete = false;
      return undefined;
    }
    if (Array.isArray(value) && value.some(isLeftOut)) {
      isComplete = false;
      return value.filter((item) => !isLeftOut(item));
    }
    if (value instanceof Blob) return tagged("file", references?.get(value));
    if (value instanceof Map) return tagged("map", [...value]);
    if (value instanceof Set) return tagged("set", [...value]);
    if (value instanceof Uint8Array) return tagged("bytes", [...value]);
    return typeof value === "bigint" ? tagged("bigint", String(value)) : value;
  });
  return { text, isComplete };
}

/** @param text a result of `encodeValues` */
export function listFileReferences(text: string): FileReference[] {
  const references: FileReference[] = [];
  JSON.parse(text, (_name, member) => (member?.[tagName] === "file" ? references.push(member.value) : member));
  return references;
}

/**
 * @param text a result of `encodeValues`. It is not checked, since its encryption shows that the portal wrote it.
 * @param filesById a file that is not among them is left out
 */
export function decodeValues(text: string, filesById?: ReadonlyMap<string, File>): DraftValues {
  const missingFile = Symbol();
  return JSON.parse(text, (name, member) => {
    if (name === "") return Object.fromEntries(Object.entries(member).filter(([, value]) => value !== missingFile));
    const type = member?.[tagName];
    if (type === "file") return filesById?.get(member.value.id) ?? missingFile;
    if (Array.isArray(member)) return member.filter((item) => item !== missingFile);
    if (needsFile(member, (value) => value === missingFile)) return missingFile;
    if (type === "map") return new Map(member.value);
    if (type === "set") return new Set(member.value);
    if (type === "bytes") return Uint8Array.from(member.value);
    return type === "bigint" ? BigInt(member.value) : member;
  });
}
