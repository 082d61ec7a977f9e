/** An old index is imported a few years at a time, so a cited book and page may be in the register already. */

import { AttestryError } from "@attestry/core";
import type { RegisterClient } from "@attestry/core/client";
import { withinRate } from "@attestry/core/client/judge";
import type { BookDocument } from "@attestry/intake";

/** @throws PUSHBACK while the register's index is being built, when a document might be missed */
export async function findEarlierDocuments(
  client: Pick<RegisterClient, "lookUp" | "record">,
  register: string,
  books: readonly string[],
): Promise<BookDocument[]> {
  const documents: BookDocument[] = [];
  for (const citedBook of books) {
    const { records, incomplete } = await withinRate(() => client.lookUp(register, citedBook));
    if (incomplete) throw new AttestryError("PUSHBACK");
    for (const { number, matches = [] } of records) {
      if (!matches.some(({ role }) => role === "book")) continue;
      const { fields, entries } = await withinRate(() => client.record(register, number));
      const readField = (name: string): string | undefined => fields.find((field) => field.name === name)?.value;
      const parcels = entries.flatMap(({ kind, name }) => (kind === "parcel" && name) || []);
      documents.push({ number, book: readField("book") ?? "", year: readField("recorded")?.slice(0, 4), parcels });
    }
  }
  return documents;
}
