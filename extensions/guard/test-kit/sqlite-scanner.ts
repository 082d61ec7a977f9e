/** Scans of a real SQLite file, without a notary. */
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { TestContext } from "node:test";
import type { GuardSettings } from "../src/scanner/guard-settings.ts";
import { runStep, type StepOptions } from "../src/scanner/scan/run-step.ts";
import type { Drivers } from "../src/scanner/sources/open-snapshot.ts";
import type { GuardState } from "../src/scanner/state/guard-state.ts";
import { readLastScan } from "../src/scanner/state/stored-scans.ts";
import { createScanState, type Outcome, readOutcome, signScanHash } from "./scan-outcome.ts";

export interface SqliteScanner {
  readonly state: GuardState;
  /** Changes some of the settings. */
  configure(settings: Partial<GuardSettings>): void;
  /** Runs the SQL on the source, and then scans it. */
  scan(sql?: string, options?: Partial<StepOptions>): Promise<Outcome>;
}

/** By default it guards the table `deeds`, without rules. */
export function createSqliteScanner(
  t: TestContext,
  settings: Partial<GuardSettings> = {},
  drivers: Partial<Drivers> = {},
): SqliteScanner {
  const state = createScanState(t);
  const path = join(state.folder, "county.db");
  const source = new DatabaseSync(path);
  t.after(() => source.close());
  source.exec("PRAGMA synchronous = OFF; PRAGMA journal_mode = MEMORY");
  const tables = [{ name: "deeds", rules: [] }];
  state.write("settings", { name: "county", secret: "ab".repeat(32), source: `sqlite:${path}`, tables, ...settings });
  return {
    state,
    configure: (changed) => state.write("settings", { ...state.settings(), ...changed }),
    async scan(sql = "", options = {}) {
      source.exec(sql);
      const context = { state, drivers: drivers as Drivers, lastScan: readLastScan(state), signScanHash };
      await runStep(context, { kind: "scan", ...options });
      return readOutcome(state);
    },
  };
}
