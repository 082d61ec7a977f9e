/** A guard named `county` in this process, over a small SQLite file and a notary in memory. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { TestContext } from "node:test";
import { lockFile } from "@attestry/files/internal/sqlite";
import { temporaryFolder } from "../../../packages/files/test-kit/folder.ts";
import { type AddOptions, type AddResult, addGuard } from "../src/scanner/add-guard.ts";
import { type Guard, openGuard, scanGuard } from "../src/scanner/scan-guard.ts";
import type { ScanResult } from "../src/scanner/scan-summary.ts";
import type { Drivers } from "../src/scanner/sources/open-snapshot.ts";
import type { GuardState } from "../src/scanner/state/guard-state.ts";
import { callLimit, createMemoryNotary, type MemoryNotary } from "./memory-notary.ts";

/** A test, or `{ after }` for what a whole file shares. */
type Scope = Parameters<typeof temporaryFolder>[0];

export const deeds = `CREATE TABLE deeds (id INTEGER PRIMARY KEY, owner TEXT, price INTEGER);
  INSERT INTO deeds VALUES (1, 'Ada Quill', 100), (2, 'Bo Marsh', 200);`;

export const noDrivers = {} as Drivers;

export interface SampleSource {
  readonly data: string;
  readonly source: string;
  readonly notary: MemoryNotary;
  sql(text: string): void;
  /** Takes every table, unless `options` names some. */
  add(options?: Partial<AddOptions>, drivers?: Drivers): Promise<AddResult>;
}

export interface SampleGuard extends SampleSource, Guard {
  /** Runs the SQL in the source, and scans. */
  scan(sql?: string): Promise<ScanResult>;
}

export function createSampleSource(scope: Scope, schema: string = deeds): SampleSource {
  const data = temporaryFolder(scope);
  const path = join(data, "county.db");
  const source = `sqlite:${path}`;
  const notary = createMemoryNotary();
  function sql(text: string): void {
    using db = new DatabaseSync(path);
    db.exec(`PRAGMA synchronous = OFF; PRAGMA journal_mode = MEMORY; ${text}`);
  }
  sql(schema);
  const add: SampleSource["add"] = (options = {}, drivers = noDrivers) =>
    addGuard({ name: "county", data, source, tables: [], all: !options.tables, ...options }, drivers, notary.issuer);
  return { data, source, notary, sql, add };
}

/** The guard has not scanned yet. */
export async function createSampleGuard(
  scope: Scope,
  options: Partial<AddOptions> = {},
  schema: string = deeds,
): Promise<SampleGuard> {
  const sample = createSampleSource(scope, schema);
  await sample.add(options);
  const guard = openGuard(sample.data, "county", noDrivers);
  scope.after(() => void (guard.state.db.isOpen && guard.state.close()));
  guard.state.db.exec("PRAGMA synchronous = OFF");
  async function scan(sql?: string): Promise<ScanResult> {
    if (sql !== undefined) sample.sql(sql);
    const results: ScanResult[] = [];
    // A loop that never yields would otherwise hang the test.
    const signal = Object.defineProperty(new AbortController().signal, "aborted", { get: callLimit(20) });
    await scanGuard(guard, sample.notary.issuer, { kind: "scan", signal }, (result) => results.push(result));
    assert.equal(results.length, 1);
    return results[0] as ScanResult;
  }
  return { ...sample, ...guard, scan };
}

/** Edits the guard's own database until the test ends, so that several tests can share one guard. */
export function editState(t: TestContext, { db }: GuardState, sql = ""): void {
  db.exec("SAVEPOINT edited");
  t.after(() => db.exec("ROLLBACK TO edited; RELEASE edited"));
  db.exec(sql);
}

/** For the rest of the test, SQLite gives up at once where it would wait for a lock. */
export function skipLockWaits(t: TestContext): void {
  const { exec } = DatabaseSync.prototype;
  t.mock.method(DatabaseSync.prototype, "exec", function (this: DatabaseSync, sql: string) {
    exec.call(this, `PRAGMA busy_timeout = 0; ${sql}`);
  });
}

/** Holds a guard's lock, as another process's scan would, until the result is disposed of. */
export function holdLock(t: TestContext, folder: string): Disposable {
  skipLockWaits(t);
  return lockFile(join(folder, "lock"));
}
