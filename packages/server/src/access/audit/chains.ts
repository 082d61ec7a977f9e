/** Audits the stored certificate chains: each must be valid, and none that an entry needs may be missing. */
import { decodeHex, encodeHex } from "@attestry/core";
import type { Tables } from "../../db/sql/schema.ts";
import type { Storage } from "../../db/storage.ts";
import { openTables } from "../../db/tables.ts";
import type { Finding } from "../../log/audit/finding.ts";
import { describeChain, isValidChain, unlessInvalid } from "../../log/issuers/chains.ts";
import type { Issuer } from "../../log/issuers/issuer-store.ts";
import { type IssuerTables, issuersSchema } from "../../log/issuers/schema.ts";
import { issuerStore, lacksIssuers } from "../../log/issuers/sql-store.ts";

/** Yields the hash of each stored chain's first certificate, and whether the chain is valid. */
export async function* examineChains(
  tables: Tables<IssuerTables>,
  issuers: readonly Issuer[],
): AsyncGenerator<{ readonly x5t: Uint8Array; readonly isValid: boolean }> {
  const store = issuerStore(tables);
  for (const { x5t } of await tables.db.selectFrom("chains").select("x5t").execute()) {
    const chain = await unlessInvalid(() => store.readChain(x5t));
    yield { x5t, isValid: chain !== undefined && (await isValidChain(x5t, chain, issuers)) };
  }
}

/** @param needed the hashes of the certificates that entries name without their chains, in hexadecimal */
export async function* auditChains(storage: Storage, needed: ReadonlySet<string>): AsyncGenerator<Finding> {
  if (lacksIssuers(storage)) return; // missing issuers are reported separately
  await using opened = new AsyncDisposableStack();
  const tables = opened.adopt(await openTables(storage, issuersSchema, { readOnly: true }), (one) => one.close());
  const missing = new Set(needed);
  for await (const { x5t, isValid } of examineChains(tables, await issuerStore(tables).list())) {
    missing.delete(encodeHex(x5t));
    if (!isValid) yield finding(x5t, "changed");
  }
  for (const x5t of missing) yield finding(decodeHex(x5t), "missing");
}

function finding(x5t: Uint8Array, problem: "changed" | "missing"): Finding {
  const message = `The stored copy of ${describeChain(x5t)} is ${problem}, so its entries get no proof files. Run attestry repair --from BACKUP.`;
  return { record: "issuer", problem, at: { certificate: encodeHex(x5t) }, message };
}
