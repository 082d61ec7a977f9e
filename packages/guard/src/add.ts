/**
 * Adds a guard, changes its settings, and drops its replication slot. Settings are stored only after the source
 * database has been checked.
 */
import { hash, randomBytes } from "node:crypto";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { makeFolder, renameFileSync } from "@attestry/files";
import { type Layout, openNamed } from "./catalogue/named.ts";
import type { Guard } from "./guard.ts";
import { type Issuer, newestInLog } from "./log.ts";
import { parseRule, type Settings, splitTable, type TableSettings, usage } from "./settings.ts";
import { type Drivers, isPostgres, parseSource } from "./sources/open.ts";
import { guardFolder, hasState, openState, withLock } from "./state/state.ts";
import { checkStream, dropSlot } from "./stream/slot.ts";

export interface AddOptions
  extends Pick<Settings, "name" | "source" | "passwordFile" | "encoding" | "publication" | "keep" | "vault" | "rate"> {
  /** The data folder. */
  readonly data: string;
  readonly tables: readonly string[];
  /** The columns that identify a table's rows, each as `TABLE:COLUMN`. */
  readonly keys?: readonly string[] | undefined;
  /** `TABLE:RULE`. */
  readonly rules?: readonly string[] | undefined;
  readonly vouch?: boolean | undefined;
  /**
   * What to do if the guard exists. `replace` changes its settings and keeps its state; `restart` begins with an empty
   * state. The next scan raises an alarm for either.
   */
  readonly existing?: "replace" | "restart" | undefined;
}

export interface Added {
  readonly layouts: readonly Layout[];
  /** The token with which the application sends vouchers, if a new one was made. The guard stores only its hash. */
  readonly token: string | undefined;
}

/** @throws USAGE, USAGE_FILE, CONFLICT_EXISTS, UNAVAILABLE_* */
export async function addGuard(
  options: AddOptions,
  drivers: Drivers,
  log: Pick<Issuer, "notary" | "issuer">,
): Promise<Added> {
  const { name, existing, publication } = options;
  const folder = guardFolder(options.data, name);
  const source = parseSource(options.source);
  if (publication !== undefined && !isPostgres(source)) throw usage("--stream needs a source on PostgreSQL.");
  if (existing === "replace" && !hasState(folder))
    throw usage(`There is no guard ${name} whose settings could be replaced.`);
  if (existing === undefined && hasState(folder))
    throw new AttestryError(
      "CONFLICT_EXISTS",
      `There is a guard ${name} already. To change its settings, add --replace.`,
    );
  const follows = existing === "replace" ? undefined : await newestInLog(log, name);
  if (follows !== undefined && existing === undefined) {
    const cure = "Restore its folder, choose another name, or begin anew with --restart, which raises an alarm.";
    throw new AttestryError(
      "CONFLICT_EXISTS",
      `The log has scans of your guard ${name}, whose state is not here. ${cure}`,
    );
  }
  const passwordFile = options.passwordFile && resolve(options.passwordFile);
  const reading = { source, passwordFile, encoding: options.encoding };
  const { tables, layouts } = await examineTables(options, reading, drivers, dirname(folder));
  const { keep, vault, rate } = options;
  const fresh: Settings = {
    name,
    secret: randomBytes(32).toString("hex"),
    ...reading,
    tables,
    publication,
    keep,
    vault,
    rate,
    follows,
  };
  if (publication !== undefined) await checkStream({ ...fresh, publication }, drivers);
  if (existing === "restart" && hasState(folder)) await setAside(folder, drivers);
  return withLock(folder, async () => {
    const state = openState(folder);
    try {
      const old = state.read<Settings>("settings");
      const token = options.vouch && old?.vouchToken === undefined ? randomBytes(32).toString("hex") : undefined;
      const vouchToken = options.vouch ? (old?.vouchToken ?? hash("sha256", token ?? "")) : undefined;
      if (old?.publication !== undefined && publication === undefined) await dropSlot(old, drivers);
      state.write("settings", { ...fresh, ...(old && { secret: old.secret, follows: old.follows }), vouchToken });
      return { layouts, token };
    } finally {
      state.close();
    }
  });
}

/** Reads each table's layout from the source, and parses the table's rules against its column names. */
async function examineTables(
  { tables: names, keys = [], rules = [] }: AddOptions,
  reading: Pick<Settings, "source" | "passwordFile" | "encoding">,
  drivers: Drivers,
  parent: string,
): Promise<{ tables: TableSettings[]; layouts: readonly Layout[] }> {
  if (names.length === 0 || new Set(names).size < names.length) throw usage("Name each table once: --table NAME");
  const partsOf = (option: string, texts: readonly string[], name: string): string[] =>
    texts.map((text) => splitTable(option, text, names)).flatMap(([table, rest]) => (table === name ? rest : []));
  const chosen = names.map((name) => {
    const key = [...new Set(partsOf("--row-key", keys, name))];
    return { name, key: key.length === 0 ? undefined : key, rules: [] };
  });
  makeFolder(parent, 0o700);
  const scratch = mkdtempSync(join(parent, ".scratch-"));
  const opened = new AsyncDisposableStack();
  try {
    opened.defer(() => rmSync(scratch, { recursive: true, force: true }));
    const snapshot = await openNamed({ ...reading, tables: chosen }, drivers, scratch);
    opened.defer(snapshot.close);
    const tables = chosen.map((table, at) => {
      const columns = snapshot.layouts[at]?.columns.map(({ name }) => name) ?? [];
      return {
        ...table,
        rules: partsOf("--rule", rules, table.name).map((rule) => parseRule(rule, table.name, columns)),
      };
    });
    return { tables, layouts: snapshot.layouts };
  } finally {
    await opened.disposeAsync();
  }
}

/** Renames the folder of a guard that is restarted. It is not deleted, since the old state may be evidence. */
async function setAside(folder: string, drivers: Drivers): Promise<void> {
  await withLock(folder, async () => {
    let settings: Settings | undefined;
    try {
      const state = openState(folder);
      settings = state.read<Settings>("settings");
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
  return withLock(state.folder, async () => {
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
    .filter((name) => !name.includes(".") && hasState(join(parent, name)))
    .sort();
}
