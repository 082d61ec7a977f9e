/** Reads the XML parts of a workbook. Names are given without their namespace prefix, which differs between programs. */
import { strFromU8 } from "fflate";
import { Parser } from "saxen";
import { damagedFileError } from "./file-kind.ts";

export type Attributes = Readonly<Record<string, string | undefined>>;

/** A workbook's files, by their paths. */
export type Parts = Record<string, Uint8Array>;

export const readPartOf = (parts: Parts, path: string): string => strFromU8(parts[path] ?? new Uint8Array());

export interface XmlVisitor {
  onElement(name: string, readAttributes: () => Attributes, ancestors: readonly string[]): void;
  /** The text keeps its entities. */
  onText?(text: string, ancestors: readonly string[]): void;
}

const withoutPrefix = (name: string): string => name.slice(name.indexOf(":") + 1);

/** @throws USAGE_FILE */
export function visitXml(xml: string, visitor: XmlVisitor): void {
  const ancestors: string[] = [];
  new Parser()
    .on("openTag", (prefixedName, readRaw, decode) => {
      const name = withoutPrefix(prefixedName);
      const readAttributes = (): Attributes =>
        Object.fromEntries(Object.entries(readRaw()).map(([key, value]) => [withoutPrefix(key), decode(value)]));
      visitor.onElement(name, readAttributes, ancestors);
      ancestors.push(name);
    })
    .on("closeTag", () => ancestors.pop())
    .on("text", (text) => visitor.onText?.(text, ancestors))
    .on("error", (error) => {
      throw damagedFileError("workbook", error);
    })
    .parse(xml);
}

/** The attributes of each element with this name, and with this parent if one is given. @throws USAGE_FILE */
export function listElements(xml: string, wantedName: string, parent?: string): Attributes[] {
  const elements: Attributes[] = [];
  if (!xml.includes(wantedName)) return elements; // far faster than parsing a large sheet
  visitXml(xml, {
    onElement(name, readAttributes, ancestors) {
      if (name === wantedName && (parent === undefined || parent === ancestors.at(-1))) elements.push(readAttributes());
    },
  });
  return elements;
}
