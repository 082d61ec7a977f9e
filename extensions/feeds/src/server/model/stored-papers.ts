/** The form in which a register's feed names the files that it has stored, also in the details of an alarm. */
import type { Hash } from "@attestry/core/register";
import { scanSubjectOf } from "@attestry/registers/internal/records";
import type { NewClaim } from "@attestry/vault/internal/papers";
import type { ItemToWrite } from "./feed-target.ts";

export interface StoredScan {
  readonly id: Hash;
  /** Undefined if they cannot be counted. */
  readonly pages?: number | undefined;
}

export interface StoredFiles {
  readonly scan?: StoredScan;
  readonly documents?: readonly { readonly hash: Hash; readonly size: number; readonly object: string }[];
}

export const parseStoredFiles = ({ storedFiles = "{}" }: Pick<ItemToWrite, "storedFiles">): StoredFiles =>
  JSON.parse(storedFiles);

export function papersOf(register: string, item: Pick<ItemToWrite, "storedFiles">): NewClaim["paper"][] {
  const { scan, documents = [] } = parseStoredFiles(item);
  return scan ? [{ subject: scanSubjectOf(register, scan.id) }] : documents.map(({ object }) => ({ id: object }));
}
