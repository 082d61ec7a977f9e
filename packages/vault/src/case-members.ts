/**
 * The objects that were ever filed in a case, or with a record, as facts of the map: a list that cannot be shortened. An
 * object is listed before its custody event is recorded, and only that event says whether it is filed now.
 */
import { AttestryError } from "@attestry/core";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { createFactLists } from "./fact-lists.ts";
import type { ObjectReader } from "./state/object-reader.ts";

export interface CaseMembers {
  /** @param parentId the id of the case, or of the record */
  list(parentId: string): Promise<string[]>;
  /** Safe to repeat. */
  add(parentId: string, id: string): Promise<void>;
}

export function createCaseMembers(reader: ObjectReader, issuer: NotaryIssuer): CaseMembers {
  // The ciphertext's header blinds the facts: ids leave the agency in custody reports, and the header does not.
  return createFactLists(issuer, "vault member", async (id) => {
    const object = await reader.readObject(id);
    if (object === undefined) throw new AttestryError("NOT_FOUND", "The vault has no such object.");
    return object.header;
  });
}
