/**
 * `settings.yaml` as text (YAML 1.2, failsafe schema). Every value is text until a schema wants a number or a truth
 * value, so `0x5FbD…`, `no` and `+16165550100` stay as they were typed. A refusal has the line, and quotes no value.
 */
import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { AttestryError, decodeSavedText } from "@attestry/core";
import { checkJson, formatProblem, type Schema } from "@attestry/core/internal/schema";
import { type Document, isAlias, isMap, isScalar, isSeq, LineCounter, parseDocument, Scalar, visit } from "yaml";
import { replacePrivateFile } from "../system/private-file.ts";
import { describeSystemError } from "../system/system-reason.ts";

export interface SettingsDocument {
  readonly path: string;
  /** The names at the top level, or in a section, that have a value. */
  listNames(section?: string): string[];
  /** "PATH, line N". @param keyPath like `notices.mail.to[0]` */
  locate(keyPath: string): string;
  /** The text at a key path, as it is written; undefined if there is none. */
  textAt(keyPath: string): string | undefined;
  /** Checks the value at the top level's `name`, with `external` as further members. @throws USAGE, USAGE_FILE */
  read<T>(name: string, schema: Schema<T>, external?: ExternalMembers): T;
  /**
   * Sets values, or removes those that are undefined. Comments stay. Durable when it resolves.
   * @throws UNAVAILABLE_STORAGE, USAGE_FILE
   */
  applyChanges(...changes: readonly (readonly [place: readonly string[], value: unknown])[]): Promise<void>;
}

/** Members from elsewhere, and the error for a fault in one of them. */
interface ExternalMembers {
  readonly members: Readonly<Record<string, unknown>>;
  toError(keyPath: string, problem: string): Error;
}

export const fileTag = "!file";
const quoteHint = "Put the value into 'single quotes'.";
const layoutHint =
  "Write `name: value` with a space after the colon, and indent the lines of a section equally, by spaces. An indented line, here or below, needs its section's heading without a #.";
const hintByYamlErrorCode: Readonly<Record<string, string>> = {
  DUPLICATE_KEY: "this setting is there twice. Remove one.",
  TAB_AS_INDENT: "it is indented with a tab. Use spaces.",
  BAD_DQ_ESCAPE: `between double quotes, \\ has a special meaning. ${quoteHint}`,
  BLOCK_AS_IMPLICIT_KEY: `a value has ": " in it, or the next line is indented too far. ${quoteHint} ${layoutHint}`,
  BAD_SCALAR_START: `a value begins with a special character. ${quoteHint}`,
  TAG_RESOLVE_FAILED: `a value begins with "!", and only ${fileTag} is known. ${quoteHint}`,
  MISSING_CHAR: `a colon, a quotation mark or a bracket is missing. ${layoutHint}`,
};

/** Undefined when the file does not exist. @throws USAGE for text that is not YAML; USAGE_FILE */
export function loadSettingsDocument(path: string): SettingsDocument | undefined {
  const text = readSettingsText(path);
  return text === undefined ? undefined : parseSettingsDocument(text, path);
}

/**
 * @param omitsFileValues leaves out the members with `!file`, for settings whose files are on another machine
 * @throws USAGE for text that is not YAML
 */
export function parseSettingsDocument(
  text: string,
  path: string,
  { omitsFileValues = false }: { omitsFileValues?: boolean } = {},
): SettingsDocument {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, {
    schema: "failsafe",
    lineCounter,
    customTags: [{ tag: fileTag, resolve: (name: string) => name }],
  });
  const describeOffset = (offset: number): string => `${path}, line ${lineCounter.linePos(offset).line}`;
  const createUsageError = (location: string, problem: string): AttestryError =>
    new AttestryError("USAGE", `${location}: ${problem}`, { data: { path } });
  const fault = findFault(document, text);
  if (fault !== undefined) throw createUsageError(describeOffset(fault.offset), fault.problem);
  const nodesByKeyPath = indexByKeyPath(document.contents, "");

  function locate(keyPath: string): string {
    const offset = nodesByKeyPath.get(keyPath)?.offset;
    if (offset !== undefined) return describeOffset(offset);
    const parent = keyPath.replace(/(^|\.)[^.[]*$|\[\d+\]$/, "");
    return parent === keyPath ? path : locate(parent);
  }

  /** @param typedNodes the values that are read as numbers or truth values */
  function toPlainValue(node: unknown, typedNodes: ReadonlySet<unknown>): unknown {
    if (isSeq(node)) return node.items.map((item) => toPlainValue(item, typedNodes));
    if (isMap(node)) {
      const isOmitted = (value: unknown): boolean => omitsFileValues && isScalar(value) && value.tag === fileTag;
      const presentItems = node.items.filter(({ value }) => !isEmpty(value) && !isOmitted(value));
      return Object.fromEntries(presentItems.map(({ key, value }) => [String(key), toPlainValue(value, typedNodes)]));
    }
    if (!isScalar(node)) return undefined;
    if (node.tag === fileTag)
      return readValueFile(resolve(dirname(path), String(node.value)), describeOffset(node.range?.[0] ?? 0));
    return typedNodes.has(node) ? parseTypedValue(node) : node.value;
  }

  return {
    path,
    locate,
    textAt(keyPath) {
      const node = nodesByKeyPath.get(keyPath)?.node;
      return isScalar(node) && !isEmpty(node) ? String(node.value) : undefined;
    },
    listNames(section) {
      const node = section === undefined ? document.contents : document.get(section, true);
      return isMap(node) ? node.items.filter(({ value }) => !isEmpty(value)).map(({ key }) => String(key)) : [];
    },
    read(name, schema, external) {
      const typedNodes = new Set<unknown>();
      for (;;) {
        const value = toPlainValue(document.get(name, true), typedNodes);
        const typedCount = typedNodes.size;
        try {
          return checkJson(
            external ? { ...external.members, ...(value as object) } : value,
            schema,
            (subpath, problem) => {
              const unknownMember = /^unknown member "(.*)"; allowed/.exec(problem)?.[1];
              const keyPath = [name, subpath].filter(Boolean).join(".").replace(".[", "[");
              const [member = ""] = (subpath || (unknownMember ?? "")).split(/[.[]/);
              if (external && Object.hasOwn(external.members, member)) return external.toError(subpath, problem);
              const node = nodesByKeyPath.get(keyPath)?.node;
              if (parseTypedValue(node) !== undefined) typedNodes.add(node);
              return createUsageError(
                locate(unknownMember === undefined ? keyPath : `${keyPath}.${unknownMember}`),
                formatProblem(keyPath, problem),
              );
            },
          );
        } catch (error) {
          if (typedNodes.size === typedCount) throw error;
        }
      }
    },
    applyChanges(...changes) {
      for (const [keyPath, value] of changes)
        if (value === undefined) removeKeepingComment(document, keyPath);
        else document.setIn(keyPath, document.createNode(value));
      const newText = document.toString({ lineWidth: 0, singleQuote: true, flowCollectionPadding: false });
      return replacePrivateFile(path, newText);
    },
  };
}

/** Undefined when the file does not exist. @throws USAGE, USAGE_FILE */
export function readSettingsText(path: string): string | undefined {
  try {
    // Text that is copied from a web page or a mail has no-break spaces, which YAML would take for letters.
    return decodeSavedText(readFileSync(path), "windows-1252").replace(/\r\n?/g, "\n").replaceAll("\u00a0", " ");
  } catch (cause) {
    if (["ENOENT", "ENOTDIR"].includes((cause as NodeJS.ErrnoException).code ?? "")) return undefined;
    if (cause instanceof AttestryError) throw new AttestryError("USAGE", `${path}: ${cause.message}`, { cause });
    throw new AttestryError("USAGE_FILE", `${path} cannot be read: ${describeSystemError(cause)}.`, { cause });
  }
}

function readValueFile(path: string, location: string): string {
  const text = readSettingsText(path)?.trim();
  if (text) return text;
  throw new AttestryError("USAGE_FILE", `${location}: ${path} is missing or empty. Put the setting's value into it.`);
}

/** The first error, or the first value that YAML would silently read otherwise than its author meant. */
function findFault(document: Document, text: string): { offset: number; problem: string } | undefined {
  const fence = text.search(/^```/m);
  if (fence >= 0) return { offset: fence, problem: "``` was copied from the manual. Remove that line." };
  const [error] = [...document.errors, ...document.warnings];
  if (error !== undefined)
    return { offset: error.pos[0], problem: hintByYamlErrorCode[error.code] ?? `it cannot be read. ${layoutHint}` };
  if (!isMap(document.contents) && !isEmpty(document.contents))
    return { offset: document.contents?.range?.[0] ?? 0, problem: `it is not a setting. ${layoutHint}` };
  let fault: ReturnType<typeof findFault>;
  visit(document, {
    Node(_, node) {
      const [offset = 0, end = 0] = node.range ?? [];
      const source = text.slice(offset, end);
      const isPlain = isScalar(node) && node.type === Scalar.PLAIN && source !== "";
      const problem = [
        (isAlias(node) || node.anchor !== undefined) && `a value begins with * or &. ${quoteHint}`,
        source.startsWith('"') && source.replace(/\\[\\"]/g, "").includes("\\") && hintByYamlErrorCode["BAD_DQ_ESCAPE"],
        isPlain && /^ #\S/.test(text.slice(end, end + 3)) && `" #" begins a comment. ${quoteHint}`,
        isPlain && source.includes("\n") && `the value continues in the next line. ${layoutHint}`,
        isPlain && /^[“”„‘’].*[“”‘’]$/.test(source) && "the quotation marks are curly. Leave them out.",
      ].find((candidate) => typeof candidate === "string");
      if (problem !== undefined) fault ??= { offset, problem };
    },
  });
  return fault;
}

function isEmpty(node: unknown): boolean {
  return (
    node === null || (isScalar(node) && (node.value === null || (node.type === Scalar.PLAIN && node.value === "")))
  );
}

/** The number or truth value that an unquoted text spells. */
function parseTypedValue(node: unknown): number | boolean | undefined {
  const text = isScalar(node) && node.type === Scalar.PLAIN ? String(node.value) : "";
  if (/^(true|yes|false|no)$/i.test(text)) return /^[ty]/i.test(text);
  return /^(0|[1-9]\d*)(\.\d+)?$/.test(text) ? Number(text) : undefined;
}

/** Each value below a node, by its key path as `checkJson` spells it. */
function indexByKeyPath(
  parent: unknown,
  parentKeyPath: string,
): Map<string, { node: unknown; offset: number | undefined }> {
  let members: (readonly [string, unknown, unknown])[] = [];
  if (isMap(parent))
    members = parent.items.map(({ key, value }) => [
      `${parentKeyPath}${parentKeyPath && "."}${String(key)}`,
      value,
      key,
    ]);
  else if (isSeq(parent)) members = parent.items.map((item, index) => [`${parentKeyPath}[${index}]`, item, item]);
  return new Map(
    members.flatMap(([keyPath, node, startNode]) => [
      [keyPath, { node, offset: (startNode as Partial<Scalar> | null)?.range?.[0] }] as const,
      ...indexByKeyPath(node, keyPath),
    ]),
  );
}

/** The comment above a name belongs to it, and may be many lines about other settings. So only the value is removed. */
function removeKeepingComment(document: Document, keyPath: readonly string[]): void {
  const empty = Object.assign(new Scalar(""), { type: Scalar.PLAIN });
  if (document.hasIn(keyPath)) document.setIn(keyPath, empty);
}
