/** A copy says whether its instrument is void. When that changes, the log tells every verifier that it is out of date. */
import { isPublicRegister, recordSubject } from "@attestry/core/register";
import { findAllEntries } from "../../../log/find-entries.ts";
import type { Notary } from "../../../notary/notary.ts";
import type { WriteLock } from "../store/state/register-context.ts";

export type CopyFinder = Pick<Notary, "find" | "statusesOf">;

/** Anybody can ask for copies, so a record may have any number. */
const batchSize = 100;

/** Other changes of a record leave its copies true. In a register that is not public, the log does not name a copy's record. */
export async function supersedeCopies(
  tx: WriteLock,
  notary: CopyFinder,
  register: string,
  number: string,
): Promise<void> {
  if (!isPublicRegister(tx.ruleBook.current(register).rules)) return;
  const subject = recordSubject(register, number);
  for (const issuer of [tx.issuer.name, ...tx.earlierIssuers.map((earlier) => earlier.issuer)]) {
    let beforeIndex: number | undefined;
    do {
      const entries = await findAllEntries(notary, { subject, issuer, beforeIndex }, batchSize);
      const copies = entries.filter(
        ({ statement }) => statement.contentType === "application/pdf" && statement.extract === undefined,
      );
      const statuses = await notary.statusesOf(copies);
      await tx.supersedePapers(
        copies
          .filter((_, position) => statuses[position] !== "superseded" && statuses[position] !== "revoked")
          .map(({ index, leafHash }) => ({ register, record: number, entry: index, leafHash })),
      );
      beforeIndex = entries[batchSize - 1]?.index;
    } while (beforeIndex !== undefined);
  }
}
