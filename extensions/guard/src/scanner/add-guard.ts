/**
 * Adds a guard, changes its settings, and drops its replication slot. Settings are stored only after the source
 * database has been checked.
 */
import { hash, randomBytes } from "node:crypto";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { makeFolder, renameFileSync } from "@attestry/files";
import { readCatalogue } from "./catalogue/known-catalogue.ts";
import { type GuardSettings, usageError } from "./guard-settings.ts";
import { type GuardPlan, type PlannedTable, type PlanRequest, planGuard } from "./plan-guard.ts";
import { findNewestLoggedHash, type GuardIssuer } from "./register-scans.ts";
import type { Guard } from "./scan-guard.ts";
import { type Drivers, isPostgres, parseSource } from "./sources/open-snapshot.ts";
import { guardFolderOf, hasGuardState, openGuardState, withGuardLock } from "./state/guard-state.ts";
import { checkReplicationServer, dropSlot } from "./stream/replication-slot.ts";

export interface AddOptions extends PlanRequest, Pick<GuardSettings, "name" | "keep" | "rate"> {
  /** The data folder. */
  readonly data: string;
  readonly vouch?: boolean | undefined;
  /**
   * What to do if the guard exists. `replace` changes its settings and keeps its state; `restart` begins with an empty
   * state. The next scan raises an alarm for either.
   */
  readonly existing?: "replace" | "restart" | undefined;
}

export interface AddResult extends Pick<GuardPlan, "dropped" | "links"> {
  readonly tables: readonly PlannedTable[];
  /** The token with which the application sends vouchers, if a new one was made. The guard stores only its hash. */
  readonly token: string | undefined;
}

/** @throws USAGE, USAGE_FILE, CONFLICT_EXISTS, UNAVAILABLE_* */
export async function addGuard(
  options: AddOptions,
  drivers: Drivers,
  log: Pick<GuardIssuer, "notary" | "issuer">,
): Promise<AddResult> {
  const { name, existing, publication } = options;
  const folder = guardFolderOf(options.data, name);
  const source = parseSource(options.source);
  if (publication !== undefined && !isPostgres(source)) throw usageError("--stream needs a source on PostgreSQL.");
  if (existing === "replace" && !hasGuardState(folder))
    throw usageError(`There is no guard ${name} whose settings could be replaced.`);
  if (existing === undefined && hasGuardState(folder))
    throw new AttestryError(
      "CONFLICT_EXISTS",
      `There is a guard ${name} already. To change its settings, add --replace.`,
    );
  const previousScanHash = existing === "replace" ? undefined : await findNewestLoggedHash(log, name);
  if (previousScanHash !== undefined && existing === undefined) {
    const hint = "Restore its folder, choose another name, or begin anew with --restart, which raises an alarm.";
    throw new AttestryError(
      "CONFLICT_EXISTS",
      `The log has scans of your guard ${name}, whose state is not here. ${hint}`,
    );
  }
  const passwordFile = options.passwordFile && resolve(options.passwordFile);
  const sourceSettings = { source, passwordFile, encoding: options.encoding };
  if (publication !== undefined) await checkReplicationServer(sourceSettings, drivers);
  const { tableSettings, defaultRules, plannedTables, dropped, links } = await planInFolder(
    folder,
    { ...options, ...sourceSettings },
    existing === "replace",
    drivers,
  );
  const { all, ignore, keep, rate } = options;
  const newSettings: GuardSettings = {
    name,
    secret: randomBytes(32).toString("hex"),
    ...sourceSettings,
    tables: tableSettings,
    all,
    defaultRules,
    ignore,
    publication,
    keep,
    rate,
    follows: previousScanHash,
  };
  if (existing === "restart" && hasGuardState(folder)) await archiveGuardFolder(folder, drivers);
  return withGuardLock(folder, async () => {
    const state = openGuardState(folder);
    try {
      const oldSettings = state.read<GuardSettings>("settings");
      const token =
        options.vouch && oldSettings?.vouchToken === undefined ? randomBytes(32).toString("hex") : undefined;
      const vouchToken = options.vouch ? (oldSettings?.vouchToken ?? hash("sha256", token ?? "")) : undefined;
      if (oldSettings?.publication !== undefined && publication === undefined) await dropSlot(oldSettings, drivers);
      state.write("settings", {
        ...newSettings,
        ...(oldSettings && { secret: oldSettings.secret, follows: oldSettings.follows }),
        vouchToken,
      } satisfies GuardSettings);
      return { tables: plannedTables, dropped, links, token };
    } finally {
      state.close();
    }
  });
}

async function planInFolder(
  folder: string,
  request: PlanRequest,
  isReplacing: boolean,
  drivers: Drivers,
): Promise<GuardPlan> {
  await using resources = new AsyncDisposableStack();
  const state = isReplacing ? resources.adopt(openGuardState(folder), (openedState) => openedState.close()) : undefined;
  const previous = state && { ...state.settings(), catalogue: readCatalogue(state) };
  makeFolder(dirname(folder), 0o700);
  const scratchFolder = mkdtempSync(join(dirname(folder), ".scratch-"));
  resources.defer(() => rmSync(scratchFolder, { recursive: true, force: true }));
  return await planGuard(request, previous ?? { tables: [], catalogue: { tables: [] } }, drivers, scratchFolder);
}

/** Renames the folder of a guard that is restarted. It is not deleted, since the old state may be evidence. */
async function archiveGuardFolder(folder: string, drivers: Drivers): Promise<void> {
  await withGuardLock(folder, async () => {
    let settings: GuardSettings | undefined;
    try {
      const state = openGuardState(folder);
      settings = state.read<GuardSettings>("settings");
      state.close();
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "VERIFY_AUDIT") throw error;
    }
    if (settings?.publication !== undefined) await dropSlot(settings, drivers);
  });
  renameFileSync(folder, `${folder}.${Date.now()}`);
}

/** Drops the guard's replication slot, if it has one. Its state stays, so rows can still be proved. */
export function releaseGuard({ state, drivers }: Guard): Promise<boolean> {
  return withGuardLock(state.folder, async () => {
    const settings = state.settings();
    if (settings.publication !== undefined) await dropSlot(settings, drivers);
    return settings.publication !== undefined;
  });
}

/** The names of the guards in a data folder. */
export function listGuards(data: string): string[] {
  const parent = join(data, "guards");
  makeFolder(parent, 0o700);
  return readdirSync(parent)
    .filter((name) => !name.includes(".") && hasGuardState(join(parent, name)))
    .sort();
}
