/** Simulates a guard for a notary: registers scans with invented findings, and returns their reports. */
import assert from "node:assert/strict";
import { concatBytes, decodeHex, encodeHex, sha256 } from "@attestry/core";
import type { GuardReport } from "@attestry/core/client";
import {
  encodeRowProof,
  encodeScan,
  encodeScanReport,
  encodeTableDescription,
  guardSubject,
  hashCell,
  hashDocument,
  type ScanFinding,
  type ScanReport,
  scanContentType,
} from "@attestry/core/row";
import type { Notary } from "../../../../packages/notary/src/notary/notary.ts";
import { type Issuer, randomDigest } from "../../../../packages/server/test-kit/notary.ts";

export const changedOwner: ScanFinding = { reason: "append-only", table: "deeds", columns: ["owner"], rows: 1 };

export interface InventedScan
  extends Partial<Pick<ScanReport, "alarms" | "notices" | "every" | "age" | "tables" | "hasRules">> {
  readonly changed?: number;
  /** The hashes of the tables' descriptions. */
  readonly described?: readonly string[];
  /** Whether this is the guard's first scan, or it starts over. */
  readonly isFirst?: boolean;
  /** Whether to skip admission, which earlier versions passed with a guard's name that another issuer had. */
  readonly isSignedHere?: boolean;
}

export type ScanInto = (server: { readonly notary: Notary }, scan?: InventedScan) => Promise<GuardReport>;

export function inventGuard(name: string, issuer: Issuer): ScanInto {
  let number = 0;
  let previous: string | null = null;
  const random = (): string => encodeHex(randomDigest());
  return async ({ notary }, { changed = 0, isFirst = false, described = [], isSignedHere = false, ...found } = {}) => {
    number = isFirst ? 1 : number + 1;
    const tables = [{ name: "deeds", rows: 5000, added: number === 1 ? 5000 : 0, changed, removed: 0 }];
    const quiet = { every: null, hasRules: true, alarms: [], notices: [] };
    const report = encodeScanReport({ salt: random(), changes: random(), tables, ...quiet, ...found });
    const about = { guard: name, number, previous, time: new Date().toISOString(), report: hashDocument(report) };
    const scan = encodeScan({ ...about, kind: "scan", settings: random(), tables: described, stream: null });
    previous = hashDocument(scan);
    const claims = { subject: guardSubject(name), contentType: scanContentType, digest: decodeHex(previous) };
    const [outcome] = (await notary.register([await issuer.statement(claims)], { isSignedHere, addPage: true }))
      .outcomes;
    assert.ok(outcome !== undefined && "index" in outcome);
    return { entry: outcome.index, scan, report };
  };
}

/** The proof of the only row of a table. It shows these values, of which the first is the key, and hides a price. */
export async function inventRowProof(
  server: { readonly notary: Notary; readonly issuer: Issuer },
  values: Readonly<Record<string, string | null>>,
): Promise<string> {
  const salt = randomDigest().slice(16);
  const price = randomDigest();
  const salts = randomDigest();
  const key = randomDigest();
  const names = Object.keys(values);
  const valueHash = sha256(concatBytes(...Object.values(values).map((text) => hashCell(salt, text)), price, salts));
  const columns = [...names, "price"].map((name) => ({ name, type: "text" }));
  const root = encodeHex(sha256(concatBytes(Uint8Array.of(0), key, valueHash)));
  const table = encodeTableDescription({ name: "deeds", key: names.slice(0, 1), columns, rows: 1, root });
  const { entry, scan } = await inventGuard("rows", server.issuer)(server, { described: [hashDocument(table)] });
  const row = { guard: "rows", scan: 1, time: JSON.parse(scan).time, table: "deeds", values };
  const cells = [...names.map(() => salt), price];
  const path = { leaf: { key, valueHash }, branches: [] };
  return encodeRowProof(row, { cells, salts, path, table, scan, proof: await server.notary.proofFile(entry) });
}
