/** The row that names the records of a register's paper. */
import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { recordHref } from "../registers/register-hrefs.ts";
import type { VaultWords } from "./vault-context.ts";

/** Undefined for an exhibit, and for a scan that was never recorded. */
export function paperRecordsRow(
  { paper }: VaultObject,
  words: VaultWords,
): { label: string; value: VNode[] } | undefined {
  if (paper === undefined || paper.records.length === 0) return undefined;
  const value = paper.records.map(({ register, number }) => (
    <div key={`${register} ${number}`}>
      <a href={recordHref(register, number)}>{number}</a>
    </div>
  ));
  return { label: words.storedFile.paperOf, value };
}
