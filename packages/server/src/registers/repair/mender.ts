/** Changes rows for the repair, saving each as evidence first, and records what was done. */
import { hash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { isAttestryError } from "@attestry/core";
import type { RecordState } from "@attestry/core/register";
import type { Examiner } from "../examine/examiner.ts";
import type { StrayRow } from "../examine/stray-rows.ts";
import type { KeyedSecrets } from "../secrets/secrets.ts";
import { keyOfRow, type RawRows, type TableName } from "../store/raw-rows.ts";
import type { RegisterTables } from "../store/schema.ts";
import type { LoggedStep, RegisterStore } from "../store.ts";

export type SaveEvidence = (table: string, row: object) => void | Promise<void>;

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
  removeStray(on: Examiner, stray: StrayRow): Promise<void>;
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
      const hasValues = (await store.rows.scan("secrets", undefined, 1)).length > 0;
      if (own !== undefined || (!hasValues && (await store.readKey()) === undefined)) return own;
      const wrapped = older && (await tryOpen(older)) && (await older.readKey());
      if (wrapped === undefined) return void needsBackup.add("the key of the registers' names");
      await put("secrets_key", { id: 1, wrapped });
      return tryOpen(store);
    },
    async removeStray({ secrets, prover }, { table, row }) {
      await remove(table, row as never);
      if (table === "applications") {
        // If the application is in the log, the only damage is that its row gained a seal.
        const [logged] = await prover.check("application", row.register, [String(row.number)]);
        if (logged instanceof Error) await store.rows.add(table, { ...row, seal: "" });
      }
      if (table !== "secrets" && table !== "applied_secrets") return;
      // A value that still decrypts had only its search key changed, so its row is put back with the right key. The
      // repair's next round checks again whether the row is stray.
      const resealed = reseal(secrets, row);
      if (resealed === undefined || isEqual(resealed.lookUp ?? new Uint8Array(), row.look_up ?? new Uint8Array()))
        return;
      await store.rows.add(table, {
        ...row,
        look_up: resealed.lookUp ?? (store.isShared ? new Uint8Array() : null),
      } as never);
    },
    mended: (what) => void mended.add(what),
    lacks: (what) => void needsBackup.add(what),
    result: () => ({ mended: [...mended], needsBackup: [...needsBackup] }),
  };
}

function reseal(secrets: KeyedSecrets | undefined, { digest, sealed }: RegisterTables["secrets"]) {
  try {
    return secrets?.sealAs(digest, secrets.unseal(digest, sealed));
  } catch {
    return undefined; // harmless: probe
  }
}

function isEqual(a: unknown, b: unknown): boolean {
  return a instanceof Uint8Array && b instanceof Uint8Array ? Buffer.compare(a, b) === 0 : isDeepStrictEqual(a, b);
}
