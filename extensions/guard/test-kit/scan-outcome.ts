/** What a stored scan found, as short lines that a test can compare. */
import { generateKeyPairSync, sign } from "node:crypto";
import type { TestContext } from "node:test";
import { decodeHex, type Signer, signStatement } from "@attestry/core";
import { isRowReason } from "@attestry/core/internal/findings";
import type { ScanFinding } from "@attestry/core/row";
import { temporaryFolder } from "../../../packages/files/test-kit/folder.ts";
import { publicKeyOf } from "../../../packages/platform/src/keys/pkcs8.ts";
import { type GuardRule, parseRule } from "../src/scanner/guard-settings.ts";
import { type Change, readChanges } from "../src/scanner/state/change-list.ts";
import { type GuardState, openGuardState } from "../src/scanner/state/guard-state.ts";
import { readLastScan, type StoredScan } from "../src/scanner/state/stored-scans.ts";
import type { Voucher } from "../src/scanner/vouch/voucher.ts";
import { openVoucherInbox } from "../src/scanner/vouch/voucher-inbox.ts";

export interface Outcome {
  readonly scan: StoredScan;
  /** Sorted lines like `changed 1 (owner): append-only, fixed`. What follows the colon are the alarm's reasons. */
  readonly changes: string[];
  /** The alarms that are not about rows, as lines like `column-retyped deeds (price) int → text`. */
  readonly alarms: string[];
  readonly notices: string[];
}

export function readOutcome(state: GuardState): Outcome {
  const scan = readLastScan(state) as StoredScan;
  return {
    scan,
    changes: Array.from(readChanges(state, scan), formatChange).sort(),
    alarms: scan.report.alarms.filter(({ reason }) => !isRowReason(reason)).map(formatFinding),
    notices: scan.report.notices.map(formatFinding),
  };
}

function formatChange({ kind, key, columns, reasons }: Change): string {
  const change = kind === "changed" ? `${kind} ${key} (${columns.join(", ")})` : `${kind} ${key}`;
  return reasons.length > 0 ? `${change}: ${reasons.join(", ")}` : change;
}

function formatFinding({ reason, table, columns, detail, rows }: ScanFinding): string {
  const parts = [reason, table, columns.length > 0 && `(${columns.join(", ")})`, detail, rows > 0 && `rows: ${rows}`];
  return parts.filter(Boolean).join(" ");
}

/** Rules from texts like `append-only`, `fixed:price` and `closed:status=done`. */
export function parseRules(...texts: string[]): GuardRule[] {
  return texts.map((text) => parseRule(text, "deeds", [text.split(/[:=]/)[1] ?? ""]));
}

/** An empty state that does not wait for the disk. */
export function createScanState(t: TestContext): GuardState {
  const state = openGuardState(temporaryFolder(t));
  t.after(state.close);
  state.db.exec("PRAGMA synchronous = OFF");
  return state;
}

/** Stores vouchers, by default for the table `deeds`. */
export function addVouchers(state: GuardState, ...vouchers: (Pick<Voucher, "key"> & Partial<Voucher>)[]): void {
  const inbox = openVoucherInbox(state.folder);
  inbox.add(vouchers.map((voucher) => ({ table: "deeds", removed: false, values: {}, columns: [], ...voucher })));
  inbox.close();
}

const { privateKey } = generateKeyPairSync("ed25519");
const signer: Signer = { publicKey: publicKeyOf(privateKey), sign: async (data) => sign(null, data, privateKey) };

export function signScanHash(hash: string): Promise<Uint8Array> {
  return signStatement({ issuer: "county", subject: "guard", issuedAt: 1, digest: decodeHex(hash) }, signer);
}
