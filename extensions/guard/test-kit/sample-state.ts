/** A guard's state without a source, into which tests put scans with invented findings. */
import type { TestContext } from "node:test";
import {
  encodeScan,
  encodeScanReport,
  encodeTableDescription,
  hashDocument,
  type ScanReport,
  type TableDescription,
} from "@attestry/core/row";
import { temporaryFolder } from "../../../packages/files/test-kit/folder.ts";
import { type KnownCatalogue, storeCatalogue } from "../src/scanner/catalogue/known-catalogue.ts";
import type { GuardSettings } from "../src/scanner/guard-settings.ts";
import { signScan } from "../src/scanner/register-scans.ts";
import { type Change, createChangeWriter, hashChanges } from "../src/scanner/state/change-list.ts";
import { type GuardState, openGuardState } from "../src/scanner/state/guard-state.ts";
import { readLastScanNumber, storeScan, storeScanEntryIndex } from "../src/scanner/state/stored-scans.ts";
import { createMemoryNotary } from "./memory-notary.ts";

export function createState(t: TestContext, settings: Partial<GuardSettings> = {}): GuardState {
  const state = openGuardState(temporaryFolder(t));
  t.after(() => state.close());
  state.db.exec("PRAGMA synchronous = OFF");
  state.write("settings", { name: "county", secret: "5e".repeat(32), source: "sqlite:x", tables: [], ...settings });
  return state;
}

export interface InventedScan extends Partial<Pick<ScanReport, "alarms" | "notices" | "tables">> {
  readonly described?: readonly Partial<TableDescription>[];
  /** By default, the owner of deed 1 has changed, and no rule forbids that. */
  readonly changes?: readonly Partial<Change>[];
  /** Without one, it is a scan of an earlier version. */
  readonly catalogue?: KnownCatalogue;
}

const { issuer } = createMemoryNotary();
const someHash = "0".repeat(64);

/** Stores the next scan, signed and with an entry. */
export async function storeInventedScan(state: GuardState, invented: InventedScan = {}): Promise<void> {
  const { described = [], changes = [], catalogue, ...found } = invented;
  const number = readLastScanNumber(state) + 1;
  const { write } = createChangeWriter(state);
  const usual = { table: "deeds", key: "1", kind: "changed", columns: ["owner"], reasons: [] } as const;
  state.db.exec("BEGIN");
  for (const change of changes) write({ scan: number, transaction: null, ...usual, ...change });
  state.db.exec("COMMIT");
  const quiet = { salt: someHash, every: null, tables: [], alarms: [], notices: [] };
  const report = encodeScanReport({ ...quiet, changes: hashChanges(state, number), ...found });
  const columns = ["id", "owner"].map((name) => ({ name, type: "text" }));
  const tables = described.map((table) =>
    encodeTableDescription({ name: "deeds", key: ["id"], columns, rows: 1, root: someHash, ...table }),
  );
  const document = encodeScan({
    guard: "county",
    number,
    kind: "scan",
    previous: null,
    stream: null,
    time: new Date(number).toISOString(),
    settings: hashDocument(JSON.stringify(state.settings())),
    ...(catalogue && { catalogue: storeCatalogue(state, catalogue) }),
    tables: tables.map(hashDocument),
    report: hashDocument(report),
  });
  storeScan(state, number, { document, report, tables }, await signScan(issuer, "county", hashDocument(document)));
  storeScanEntryIndex(state, number, number - 1);
}
