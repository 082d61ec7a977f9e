/**
 * Repairs the registers of a stopped notary. Records and indexes are derived from the log again; data of which the log
 * has only a hash is taken from a backup, if the hash matches. Each row is saved as evidence before it is deleted or
 * replaced.
 */

import { isAttestryError } from "@attestry/core";
import { fallbackIf, isRefusal } from "@attestry/core/internal/fallback";
import type { Logger } from "pino";
import type { NotaryIssuer } from "../../access/notary-issuer.ts";
import type { SaveEvidence } from "../../db/mending.ts";
import type { Storage } from "../../db/storage.ts";
import { repairCollections } from "../../log/state/repair.ts";
import { deriveRegisters } from "../derive/replay.ts";
import { startRegisters } from "../derive/start.ts";
import { registerCollections, sourcesOf } from "../examine/collections.ts";
import { createExaminer } from "../examine/examiner.ts";
import { findLacking, type Lack } from "../examine/lacking.ts";
import { createSecretsKey, openExistingSecrets } from "../secrets/key.ts";
import { createBlinding } from "../state/blinding.ts";
import { describeItem } from "../state/facts.ts";
import { openRegisterState } from "../state/open.ts";
import { createRuleFiles, type LoggedRules } from "../state/rule-files.ts";
import { openRegisterStore, type RegisterStore } from "../store.ts";
import { createMender, type Mender } from "./mender.ts";
import { type Restoring, restoreItem, restoreValues } from "./restore.ts";
import { restoreAlerts, restoreFollowers } from "./subscriptions.ts";
import { listLosses, type WriteOff, writeOff } from "./write-off.ts";

export interface RepairRegistersParts {
  readonly storage: Storage;
  readonly issuer: NotaryIssuer;
  readonly passphrase?: string | undefined;
  /** A backup's copy, which is only read. */
  readonly older?: Storage | undefined;
  readonly saveEvidence: SaveEvidence;
  readonly writeOff?: WriteOff | undefined;
  readonly logger: Logger;
}

/** The result of a repair. The lists contain descriptions for people to read. */
export interface RegistersRepair {
  readonly mended: string[];
  readonly needsBackup: string[];
  /**
   * The lost items that were written off, and (`canWriteOff`) those that could be. They are named like `land/48` for an
   * application, `land/proposals` for proposed rules, and `land/subscriptions`.
   */
  readonly writtenOff: string[];
  readonly canWriteOff: string[];
}

/**
 * The log itself must be intact.
 * @throws the errors of `openRegisterStore` and `RegisterContext.transact`
 */
export async function repairRegisters(parts: RepairRegistersParts): Promise<RegistersRepair> {
  const { storage, issuer, passphrase, logger } = parts;
  const { folder } = storage;
  await using opened = new AsyncDisposableStack();
  const store = opened.adopt(await openRegisterStore(storage), (one) => one.close());
  const older = opened.adopt(await openOlder(parts.older), (one) => one?.close());
  const mender = createMender(store, older, parts.saveEvidence);
  const [writtenOff, canWriteOff]: [string[], string[]] = [[], []];
  const stores = older === undefined ? [store] : [store, older];
  const names = (await Promise.all(stores.map((one) => one.listRules())))
    .flat()
    .map(({ register }) => String(register));
  const rules = await createRuleFiles(issuer.state, stores)(names);
  await store.durably(() => store.withWriteLock(() => restoreRules(mender, rules), async () => {})); // biome-ignore format: one line
  const lists = async (): Promise<Uint8Array[]> => (await Promise.all(stores.map((one) => one.listBlindings()))).flat();
  const anywhere = { listBlindings: lists, addBlinding: store.addBlinding };
  const known = await createBlinding({ store: anywhere, state: issuer.state, path: folder.registersBlinding })
    .secret()
    .catch(fallbackIf(isRefusal, undefined));
  if (known !== undefined) await mender.restoreBlinding(known);

  const key = createSecretsKey({ folder, passphrase }, store);
  const now = (): number => Math.floor(Date.now() / 1000);
  const state = await openRegisterState({
    store,
    issuer,
    key,
    blindingPath: folder.registersBlinding,
    keeper: "",
    page: undefined,
    now,
  });
  const { blinding } = state;
  try {
    await startRegisters(state, { store, issuer, logger }, { mayRebuild: false });
    await blinding.find();
  } catch (error) {
    if (!isAttestryError(error) || !["USAGE", "UNAVAILABLE_MISMATCH"].includes(error.code)) throw error;
    mender.lacks(`the registers as a whole (${error.message})`);
    return { ...mender.result(), writtenOff, canWriteOff };
  }
  await state.transact(async () => {
    const secrets = await mender.restoreKey((from) => openExistingSecrets({ folder, passphrase }, from));
    const on = createExaminer({ store, state: issuer.state, blinding, secrets });
    using derived = await deriveRegisters({ state: issuer.state, rules, stores, onStep: mender.restoreStep });
    for (const { entry, subject, why } of derived.broken)
      mender.lacks(`entry ${entry} of the log, about ${subject} (${why})`);
    for (const { erasure, body, entry } of derived.erasures)
      await mender.put("erasures", { entry, register: erasure.register, record: erasure.record, body });
    const lacking = async function* () {
      for (const register of rules.keys()) {
        const pages = Iterator.from(derived.scratch.listRecords(register)).map((page) =>
          page.map(({ number }) => number),
        );
        yield* findLacking(on, register, pages);
      }
    };
    const restoring = { mender, on, derived, issuer, blinding, logWriter: state.logWriter };
    const removeStray = async (): Promise<void> => {
      const { mended } = await repairCollections(registerCollections, sourcesOf(on), parts.saveEvidence);
      for (const what of mended) mender.mended(what);
    };
    // Items are restored first, since they determine which other rows are stray. The second round restores the rows
    // that could not be inserted while a stray row had their key.
    for (const round of ["items", "indexes"]) {
      for await (const lack of lacking()) await restore(restoring, lack);
      if (round === "items") await removeStray();
    }
    const findLeft = async () => Map.groupBy(await Array.fromAsync(lacking()), ({ item }) => item.register);
    let left = await findLeft();
    for (const [register, lacks] of left)
      if (parts.writeOff !== undefined)
        writtenOff.push(...(await writeOff(restoring, parts.writeOff, register, lacks)));
    if (writtenOff.length > 0) {
      await removeStray();
      left = await findLeft();
    }
    for (const [register, lacks] of left) {
      for (const { item, of } of lacks)
        mender.lacks(`${of === "values" ? "a name or value of " : ""}${describeItem(item)}`);
      canWriteOff.push(...(await listLosses(on, register, lacks)).keys());
    }
  });
  await store.purge();
  return { ...mender.result(), writtenOff, canWriteOff };
}

function restore(parts: Restoring, lack: Lack): Promise<void> {
  if (lack.of === "values") return restoreValues(parts, lack);
  if (lack.of === "alerts") return restoreAlerts(parts, lack);
  return (lack.item.kind === "followers" ? restoreFollowers : restoreItem)(parts, lack);
}

async function openOlder(storage: Storage | undefined): Promise<RegisterStore | undefined> {
  if (storage === undefined) return undefined;
  return openRegisterStore(storage, { readOnly: true }).catch((error: unknown) => {
    if (isAttestryError(error) && error.code === "NOT_FOUND") return undefined;
    throw error;
  });
}

async function restoreRules(
  mender: Mender,
  rules: ReadonlyMap<string, readonly LoggedRules[] | "damaged">,
): Promise<void> {
  for (const [register, files] of rules) {
    if (files === "damaged") mender.lacks(`the rules of the register "${register}"`);
    else for (const { entry, text } of files) await mender.put("rules", { entry, register, text });
  }
}
