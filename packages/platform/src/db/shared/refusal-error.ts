/** Errors for a database that answers, but refuses for a reason that its administrator can mend. */
import { AttestryError } from "@attestry/core";
import { missingPrivilegeMessage } from "./rights-sql.ts";

export type RefusalReason = "log-full" | "full" | "denied" | "locked" | "read-only" | "trigger";

const messages: Readonly<Record<RefusalReason, string>> = {
  "log-full":
    "The database's transaction log is full. Have its administrator back that log up or enlarge it, and schedule its backups.",
  full: "The database is full. Have its administrator enlarge its disk, or raise its maximum size.",
  denied: missingPrivilegeMessage,
  locked:
    "Another session has locked the database's rows for too long. If this repeats, have its administrator find and end that session, and run attestry doctor.",
  "read-only": "The database is read-only. Check that the address names the primary server.",
  trigger: "A trigger on one of Attestry's tables prevents the write. Run attestry audit, which names it.",
};

/** What a client is told. A silent notary loses its locks in that time. */
export const lockedReason = "Another notary or program is writing the same data. Try again in half a minute.";

/** @param data the server's own code */
export function createRefusalError(reason: RefusalReason, cause: Error, data: AttestryError["data"]): AttestryError {
  const fullData = { ...data, storage: reason, ...(reason === "locked" && { reason: lockedReason }) };
  return new AttestryError("UNAVAILABLE_STORAGE", messages[reason], { cause, data: fullData });
}
