/** The values of a form as JSON, and back. Files cannot be written down, and are left out. */
import { isObject } from "../plain-json.ts";

/** A form's values, by the names of its fields. */
export type DraftValues = Readonly<Record<string, unknown>>;

export interface EncodedValues {
  readonly text: string;
  /** False if something was left out. */
  readonly isComplete: boolean;
}

const tagName = "\u0000type";
const tagged = (type: string, value: unknown): unknown => ({ [tagName]: type, value });

/** A file, or an object that describes one and is useless without it. */
const holdsFile = (value: unknown): boolean =>
  value instanceof Blob || (isObject(value) && Object.values(value).some((member) => member instanceof Blob));

export function encodeValues(values: DraftValues): EncodedValues {
  let isComplete = true;
  const text = JSON.stringify(values, (name, value: unknown) => {
    if (name !== "" && holdsFile(value)) {
      isComplete = false;
      return undefined;
    }
    if (Array.isArray(value) && value.some(holdsFile)) {
      isComplete = false;
      return value.filter((item) => !holdsFile(item));
    }
    if (value instanceof Map) return tagged("map", [...value]);
    if (value instanceof Set) return tagged("set", [...value]);
    if (value instanceof Uint8Array) return tagged("bytes", [...value]);
    return typeof value === "bigint" ? tagged("bigint", String(value)) : value;
  });
  return { text, isComplete };
}

/** @param text a result of `encodeValues`. It is not checked, since its encryption shows that the portal wrote it. */
export function decodeValues(text: string): DraftValues {
  return JSON.parse(text, (_name, member) => {
    const type = member?.[tagName];
    if (type === "map") return new Map(member.value);
    if (type === "set") return new Set(member.value);
    if (type === "bytes") return Uint8Array.from(member.value);
    return type === "bigint" ? BigInt(member.value) : member;
  });
}
