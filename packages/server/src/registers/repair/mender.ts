/** Changes rows for the repair, saving each as evidence first, and records what was done. */
import { hash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { isAttestryError } from "@attestry/core";
import type { RecordState } from "@attestry/core/register";
import type { SaveEvidence } from "../../db/mending.ts";
import type { KeyedSecrets } from "../secrets/secrets.ts";
import { keyOfRow, type RawRows, type TableName } from "../store/raw-rows.ts";
import type { RegisterTables } from "../store/schema.ts";
import type { LoggedStep, RegisterStore } from "../store.ts";

export interface Mender {
  readonly store: RegisterStore;
  readonly older: RegisterStore | undefined;
  /** Saves the rows with these values as evidence. */
  saveRows(...query: Parameters<RawRows["find"]>): Promise<void>;
  /** Stores the row under its key, unless the table already has exactly this row. */
  put<T extends TableName>(table: T, row: RegisterTables[T]): Promise<void>;
  restoreStep(step: LoggedStep, after: readonly RecordState[]): Promise<void>;
  restoreBlinding(secret: Uint8Array): Promise<void>;
  /** Opens the stored key that encrypts names, or else replaces it with the backup's. Undefined if neither opens. */
  restoreKey(open: (store: RegisterStore) => Promise<KeyedSecrets | undefined>): Promise<KeyedSecrets | undefined>;
  mended(what: string): void;
  lacks(what: string): void;
  result(): { readonly mended: string[]; readonly needsBackup: string[] };
}

export function createMender(
  store: RegisterStore,
  older: RegisterStore | undefined,
  saveEvidence: SaveEvidence,
): Mender {
  const [mended, needsBackup] = [new Set<string>(), new Set<string>()];
  const note = (table: TableName): void => void mended.add(`rows of the registers' table ${table}`);

  async function remove<T extends TableName>(table: T, row: RegisterTables[T]): Promise<void> {
    // A name that was erased by order must not survive in the evidence file.
    await saveEvidence(table, "sealed" in row ? { ...row, sealed: `SHA-256 ${hash("sha256", row.sealed)}` } : row);
    await store.rows.remove(table, row);
    note(table);
  }

  const put: Mender["put"] = async (table, row) => {
    const [stored] = await store.rows.find(table, keyOfRow(table, row));
    const isSame = ([column, value]: [string, unknown]): boolean =>
      isEqual(value, stored?.[column as keyof typeof stored]);
    if (stored !== undefined && Object.entries(row).every(isSame)) return;
    if (stored !== undefined) await remove(table, stored);
    await store.rows.add(table, row);
    note(table);
  };

  return {
    store,
    older,
    put,
    async saveRows(table, values) {
      for (const row of await store.rows.find(table, values)) await saveEvidence(table, row);
    },
    async restoreStep(step, after) {
      const { register, number, entry } = step;
      for (const other of await store.rows.find("steps", { entry }))
        if (other.register !== register || other.number !== number) await remove("steps", other);
      await put("steps", step);
      for (const { number: record } of after) await put("touched", { register, record, number });
    },
    async restoreBlinding(secret) {
      if ((await store.listBlindings()).some((one) => isEqual(one, secret))) return;
      await store.addBlinding(secret);
      note("blinding");
    },
    async restoreKey(open) {
      const tryOpen = (from: RegisterStore): ReturnType<typeof open> =>
        open(from).catch((error: unknown) => {
          if (isAttestryError(error) && !/^(USAGE|UNAVAILABLE_STORAGE)/.test(error.code)) return undefined;
          throw error;
        });
      const own = await tryOpen(store);
      // Store the key under id 1: a row whose id was changed is later removed as stray, and may be the only copy.
      const opening = own && (await store.readKey());
      if (opening !== undefined) await put("secrets_key", { id: 1, wrapped: opening });
      const hasValues = await store.rows.hasAny("secrets");
      if (own !== undefined || (!hasValues && (await store.readKey()) === undefined)) return own;
      const wrapped = older && (await tryOpen(older)) && (await older.readKey());
      if (wrapped === undefined) return void needsBackup.add("the key of the registers' names");
      await put("secrets_key", { id: 1, wrapped });
      return tryOpen(store);
    },
    mended: (what) => void mended.add(what),
    lacks: (what) => void needsBackup.add(what),
    result: () => ({ mended: [...mended], needsBackup: [...needsBackup] }),
  };
}

function isEqual(a: unknown, b: unknown): boolean {
  return a instanceof Uint8Array && b instanceof Uint8Array ? Buffer.compare(a, b) === 0 : isDeepStrictEqual(a, b);
}
