/** Brings a guard's state, as any release stored it, into today's form. */

import type { DatabaseSync } from "node:sqlite";
import { AttestryError } from "@attestry/core";
import type { Scan } from "@attestry/core/row";
import { readSqliteVersion } from "@attestry/files";
import { type GuardSettings, hashSettings } from "../guard-settings.ts";

/** Up to 0.7.0, `vault` named the record class under which earlier values were moved to the vault. It came with `keep`. */
type ReleasedSettings = GuardSettings & { readonly vault?: string };

const currentVersion = 2;
const releasedSettingsName = "settings-before-upgrade";

/** Writes nothing to a state that is in today's form. @throws FATAL_VERSION */
export function upgradeState(db: DatabaseSync): void {
  const version = readSqliteVersion(db);
  if (version !== 1 && version !== currentVersion) throw new AttestryError("FATAL_VERSION");

  db.exec(`CREATE TABLE IF NOT EXISTS unchecked (tbl TEXT, key TEXT, col TEXT, scan INTEGER NOT NULL,
      type TEXT, cell BLOB, PRIMARY KEY (tbl, key, col)) STRICT, WITHOUT ROWID;
    DROP INDEX IF EXISTS earlier_with_values`);
  if (version !== currentVersion) db.exec(`PRAGMA user_version = ${currentVersion}`);
  if (readSettings(db, "settings")?.vault !== undefined) removeVaultSetting(db);
}

/**
 * Whether the scan was made with the state's settings, or with those that the upgrade turned into them. The state is not
 * trusted, so its copy of those counts only if the scan has their hash and upgrading them gives today's.
 */
export function hasSettingsOf(
  state: { readonly db: DatabaseSync; settings(): GuardSettings },
  scan: Pick<Scan, "settings"> | undefined,
): boolean {
  const hash = hashSettings(state.settings());
  if (scan?.settings === hash) return true;

  const released = readSettings(state.db, releasedSettingsName);
  if (released === undefined) return false;
  return scan?.settings === hashSettings(released) && hashSettings(withoutVault(released)) === hash;
}

/** Keeps a copy of the settings, because the last scan has their hash. */
function removeVaultSetting(db: DatabaseSync): void {
  db.exec("BEGIN IMMEDIATE");
  const released = readSettings(db, "settings"); // another process may have been first
  if (released?.vault !== undefined) {
    const write = db.prepare("REPLACE INTO meta VALUES (?, ?)");
    write.run(releasedSettingsName, JSON.stringify(released));
    write.run("settings", JSON.stringify(withoutVault(released)));
  }
  db.exec("COMMIT");
}

const withoutVault = ({ vault: _, ...settings }: ReleasedSettings): GuardSettings => settings;

function readSettings(db: DatabaseSync, name: string): ReleasedSettings | undefined {
  const row = db.prepare("SELECT value FROM meta WHERE name = ?").get(name);
  return row && (JSON.parse(row["value"] as string) ?? undefined);
}
