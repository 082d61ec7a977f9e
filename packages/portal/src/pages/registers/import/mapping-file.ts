/** A mapping as its file has it, and as the import's form edits it. */

import type { ColumnPositions } from "@attestry/intake/feed";
import type { ImportWords } from "../display-context.ts";
import type { MappingSource } from "./source-field.tsx";
import type { ImportReadResult } from "./use-import.ts";

export type MappingPart = Exclude<keyof ImportWords["parts"], "address" | "outline"> | "areaUnit";
export type FurtherHolder = { readonly holder?: MappingSource | undefined; readonly share?: MappingSource | undefined };
type Meanings = Readonly<Record<string, string>>;

export type MappingFile = { readonly [part in MappingPart | "jointHolders"]?: MappingSource | undefined } & {
  readonly [list in "inForce" | "keep" | "ignore"]?: readonly string[] | undefined;
} & { readonly [codes in "states" | "seals" | "ranks"]?: Meanings | undefined } & {
  readonly furtherHolders?: readonly FurtherHolder[] | undefined;
  readonly holderSeparator?: string | undefined;
  readonly doubtfulNames?: string | undefined;
  readonly empty?: Readonly<Record<string, readonly string[]>>;
  readonly positions?: ColumnPositions | undefined;
  readonly fields?: Readonly<Record<string, MappingSource | undefined>>;
};

/** What each group of the form's controls gets. */
export interface MappingGroupProps {
  readonly words: ImportWords;
  readonly readResult: ImportReadResult;
  readonly mapping: MappingFile;
  onChange(change: MappingFile, claimedSource?: MappingSource): void;
}

export const askUserSource = { text: "?" };

/** A column that gets a meaning is no longer kept as text, or ignored. */
export function withChange(mapping: MappingFile, change: MappingFile, claimedColumns: readonly string[]): MappingFile {
  const isUnclaimed = (column: string): boolean => !claimedColumns.includes(column);
  return {
    ...mapping,
    keep: mapping.keep?.filter(isUnclaimed),
    ignore: mapping.ignore?.filter(isUnclaimed),
    ...change,
    fields: { ...mapping.fields, ...change.fields },
  };
}
