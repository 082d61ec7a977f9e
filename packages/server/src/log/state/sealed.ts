/** Collections whose rows have no entry in the log, but the notary's seal in their column `seal`. */
import type { SealedContent } from "../../keys/seal.ts";
import type { Collection, Declared, Sources } from "./collection.ts";

export interface Sealed<Row extends object> extends Declared<Row> {
  /** What the seal covers. */
  content(row: Row): SealedContent;
  /** Whether the log says that the row has ended. Without this, a row that was deleted can be put back. */
  hasEnded?(row: Row, sources: Sources): Promise<boolean>;
}

export function sealed<Row extends { readonly seal: string | null }>(declared: Sealed<Row>): Collection<Row> {
  return {
    ...declared,
    trust: "sealed",
    async expect(_wanted, { stored }, sources) {
      if (stored === undefined || !(await sources.isSealed(declared.content(stored), stored.seal ?? undefined)))
        return { is: "absent" };
      if (!(await declared.hasEnded?.(stored, sources))) return { is: "any" };
      return { is: "absent", finding: { problem: "older", says: "has ended by the log, but is stored again" } };
    },
  };
}
