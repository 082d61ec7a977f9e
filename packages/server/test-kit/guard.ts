/** Plays a guard towards a notary: registers scans with invented findings, and gives their reports. */
import assert from "node:assert/strict";
import { decodeHex, encodeHex } from "@attestry/core";
import type { GuardReport } from "@attestry/core/client";
import {
  encodeScan,
  encodeScanReport,
  type Finding,
  guardSubject,
  hashDocument,
  type ScanReport,
  scanContentType,
} from "@attestry/core/row";
import type { Notary } from "../src/notary/notary.ts";
import { type Issuer, randomDigest } from "./notary.ts";

export const changedOwner: Finding = { reason: "append-only", table: "deeds", columns: ["owner"], rows: 1 };

export interface InventedScan extends Partial<Pick<ScanReport, "alarms" | "notices" | "every">> {
  readonly changed?: number;
  /** Whether the guard begins anew. */
  readonly isFirst?: boolean;
}

export type ScanInto = (server: { readonly notary: Notary }, scan?: InventedScan) => Promise<GuardReport>;

export function inventGuard(name: string, issuer: Issuer): ScanInto {
  let number = 0;
  let previous: string | null = null;
  const random = (): string => encodeHex(randomDigest());
  return async ({ notary }, { changed = 0, isFirst = false, ...found } = {}) => {
    number = isFirst ? 1 : number + 1;
    const tables = [{ name: "deeds", rows: 5000, added: number === 1 ? 5000 : 0, changed, removed: 0 }];
    const quiet = { every: null, alarms: [], notices: [] };
    const report = encodeScanReport({ salt: random(), changes: random(), tables, ...quiet, ...found });
    const about = { guard: name, number, previous, time: new Date().toISOString(), report: hashDocument(report) };
    const scan = encodeScan({ ...about, kind: "scan", settings: random(), tables: [], stream: null });
    previous = hashDocument(scan);
    const claims = { subject: guardSubject(name), contentType: scanContentType, digest: decodeHex(previous) };
    const [outcome] = (await notary.register([await issuer.statement(claims)])).outcomes;
    assert.ok(outcome !== undefined && "index" in outcome);
    return { entry: outcome.index, scan, report };
  };
}
