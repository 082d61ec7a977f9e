/** Makes a row's proof without a guard, for tests of the verifier. */
import assert from "node:assert/strict";
import { concatBytes, decodeHex, encodeHex, sha256 } from "@attestry/core";
import {
  encodeRowProof,
  encodeScan,
  encodeTableDescription,
  guardSubject,
  hashCell,
  hashDocument,
  scanContentType,
} from "@attestry/core/row";
import type { Notary } from "../../notary/src/notary/notary.ts";
import { type Issuer, randomDigest } from "../../server/test-kit/notary.ts";

/** The proof of the only row of a table. It shows these values, of which the first is the key, and hides a price. */
export async function createRowProof(
  { notary, issuer }: { readonly notary: Notary; readonly issuer: Issuer },
  values: Readonly<Record<string, string>>,
): Promise<string> {
  const [salt, price, salts, key] = [randomDigest().slice(16), randomDigest(), randomDigest(), randomDigest()];
  const names = Object.keys(values);
  const valueHash = sha256(concatBytes(...Object.values(values).map((text) => hashCell(salt, text)), price, salts));
  const columns = [...names, "price"].map((name) => ({ name, type: "text" }));
  const root = encodeHex(sha256(concatBytes(Uint8Array.of(0), key, valueHash)));
  const table = encodeTableDescription({ name: "deeds", key: names.slice(0, 1), columns, rows: 1, root });

  const time = new Date().toISOString();
  const hashes = {
    report: encodeHex(randomDigest()),
    settings: encodeHex(randomDigest()),
    tables: [hashDocument(table)],
  };
  const scan = encodeScan({ kind: "scan", guard: "rows", number: 1, previous: null, time, stream: null, ...hashes });
  const claims = { subject: guardSubject("rows"), contentType: scanContentType, digest: decodeHex(hashDocument(scan)) };
  const [outcome] = (await notary.register([await issuer.statement(claims)], { addPage: true })).outcomes;
  assert.ok(outcome !== undefined && "index" in outcome);

  const row = { guard: "rows", scan: 1, time, table: "deeds", values };
  const cells = [...names.map(() => salt), price];
  const path = { leaf: { key, valueHash }, branches: [] };
  return encodeRowProof(row, { cells, salts, path, table, scan, proof: await notary.proofFile(outcome.index) });
}
