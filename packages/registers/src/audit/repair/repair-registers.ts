/**
 * Repairs the registers of a stopped notary. Records and indexes are derived from the log again; data of which the log
 * has only a hash is taken from a backup, if the hash matches. Each row is saved as evidence before it is deleted or
 * replaced.
 */
import { rmSync } from "node:fs";
import { isAttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { type Collection, digestOf, type ItemId, repairCollections } from "@attestry/notary/internal/collections";
import type { RepairOutcome, SaveEvidence, Storage } from "@attestry/platform/internal/db";
import type { Logger } from "pino";
import { type DerivedRegisters, deriveRegisters } from "../../derive/derive-registers.ts";
import { openRegisterStore } from "../../store/register-store.ts";
import { createSecretsKey, loadExistingSecrets } from "../../store/secrets/secrets-key.ts";
import { createBlinding } from "../../store/state/blinding.ts";
import { createStateEntry } from "../../store/state/register-entries.ts";
import { describeItem } from "../../store/state/register-facts.ts";
import type { LogFacts } from "../../store/state/register-log-writer.ts";
import { loadRegisterState } from "../../store/state/register-state.ts";
import { startRegisters } from "../../store/state/start-registers.ts";
import { writeDerivedFacts } from "../../upgrade/underived-records.ts";
import { upgradeRegisters } from "../../upgrade/upgrade-registers.ts";
import {
  documentCollections,
  historyCollection,
  itemTables,
  keyCollections,
} from "../collections/register-collections.ts";
import { createInspector, type InspectorDeps, type RegisterInspector } from "../collections/register-inspector.ts";
import { listLosses, type WriteOffOptions, writeOff } from "./write-off.ts";

export interface RepairRegistersDeps {
  readonly storage: Storage;
  readonly issuer: NotaryIssuer;
  readonly passphrase?: string | undefined;
  /** A backup's copy, which is only read. */
  readonly backup?: Storage | undefined;
  readonly saveEvidence: SaveEvidence;
  readonly writeOff?: WriteOffOptions | undefined;
  readonly logger: Logger;
}

export interface RegistersRepair extends RepairOutcome {
  /**
   * The lost items that were written off, and (`canWriteOff`) those that could be. They are named like `land/48` for an
   * application, `land/proposals` for proposed rules, and `land/subscriptions`.
   */
  readonly writtenOff: string[];
  readonly canWriteOff: string[];
}

/** One restored row can require others: an event requires its alerts, and a removed row the one whose key it had. */
const maxRounds = 6;

/**
 * The log itself must be intact.
 * @throws the errors of `openRegisterStore` and `RegisterContext.transact`
 */
export async function repairRegisters(deps: RepairRegistersDeps): Promise<RegistersRepair> {
  const { storage, issuer, passphrase, logger } = deps;
  const { folder } = storage;
  const notaryState = issuer.notaryState;
  await using resources = new AsyncDisposableStack();
  const store = resources.adopt(await openRegisterStore(storage), (resource) => resource.close());
  const openingBackup = deps.backup && openRegisterStore(deps.backup, { readOnly: true });
  const backup = resources.adopt(await openingBackup?.catch(fallbackIf(hasCode("NOT_FOUND"), undefined)), (resource) =>
    resource?.close(),
  );
  const repairs = new Set<string>();
  rmSync(folder.searchIndex, { recursive: true, force: true }); // it lacks whatever was damaged when it was built

  /** Repeats the comparison until it changes nothing. The last inspector then knows what is lost. */
  async function repairUntilStable(
    collections: readonly Collection<object, RegisterInspector>[],
    inspectorDeps: InspectorDeps,
  ) {
    for (let round = 1; ; round++) {
      const inspector = createInspector(inspectorDeps);
      const result = await repairCollections(collections, inspector, deps.saveEvidence);
      for (const description of result.mended) repairs.add(description);
      if (result.mended.length === 0 || round === maxRounds) return { inspector, needsBackup: result.needsBackup };
    }
  }

  const loadSecrets = (wrappedKey?: Uint8Array) =>
    loadExistingSecrets({ folder, passphrase }, store, wrappedKey).catch((error: unknown) => {
      if (isAttestryError(error) && !/^(USAGE|UNAVAILABLE_STORAGE)/.test(error.code)) return undefined;
      throw error;
    });
  const blindingPath = folder.registersBlinding;
  const baseDeps: InspectorDeps = {
    store,
    backup,
    notaryState,
    registers: [],
    blinding: createBlinding({ store, backup, notaryState, path: blindingPath }),
    canUnwrapKey: async (wrappedKey) => (await loadSecrets(wrappedKey)) !== undefined,
  };
  // The registers cannot be opened without these.
  const repairBaseTables = () =>
    repairUntilStable([...documentCollections, historyCollection, ...keyCollections], baseDeps);
  const needsBackup = (await store.durably(() => store.withWriteLock(repairBaseTables, async () => {}))).needsBackup;
  const writtenOff: string[] = [];
  const canWriteOff: string[] = [];
  const buildResult = (): RegistersRepair => ({ mended: [...repairs], needsBackup, writtenOff, canWriteOff });

  const secretsKey = createSecretsKey({ folder, passphrase }, store);
  const now = (): number => Math.floor(Date.now() / 1000);
  const state = await loadRegisterState({
    store,
    issuer,
    secretsKey,
    blindingPath,
    notaryParty: "",
    passkeyOrigin: undefined,
    now,
  });
  const { blinding, logWriter, ruleFiles: rules } = state;
  try {
    await startRegisters(state, { store, issuer, logger });
    await upgradeRegisters(state, { store, issuer, logger });
    await blinding.findFactStore();
  } catch (error) {
    if (!isAttestryError(error) || !["USAGE", "UNAVAILABLE_MISMATCH"].includes(error.code)) throw error;
    needsBackup.push(`the registers as a whole (${error.message})`);
    return buildResult();
  }

  let replay: Promise<DerivedRegisters> | undefined;
  async function deriveValue({ kind, register, id }: ItemId): Promise<unknown> {
    if (kind !== "record" && kind !== "extracts") return undefined;
    replay ??= deriveRegisters({ notaryState, rules, store, readBlindingSecret: blinding.readSecret }).then((derived) =>
      resources.use(derived),
    );
    const { replayStore } = await replay;
    return kind === "record" ? replayStore.readRecord(register, id)?.state : replayStore.listExtracts(register, id);
  }

  const logFacts: LogFacts = async (register, valuesByName) => {
    const facts = await blinding.findOrCreateFactStore(issuer);
    const currentFacts = await facts.read([...valuesByName.keys()]);
    const newFacts = currentFacts.map((fact) => facts.nextVersion(fact, digestOf(valuesByName.get(fact.name))));
    await logWriter.write({ entries: [createStateEntry(register, { changes: [], facts: newFacts })] });
  };

  await state.transact(async () => {
    const secrets = await loadSecrets();
    const repairItems = () =>
      repairUntilStable(itemTables.collections, {
        ...baseDeps,
        blinding,
        registers: [...rules.keys()],
        secrets,
        deriveValue,
      });
    const lossesOf = ({ damagedItems, incompleteItems }: RegisterInspector) =>
      Map.groupBy([...damagedItems.values(), ...incompleteItems], ({ register }) => register);
    let remaining = await repairItems();
    if (await writeDerivedFacts(remaining.inspector, logFacts)) remaining = await repairItems();
    for (const [register, lostItems] of lossesOf(remaining.inspector))
      if (deps.writeOff)
        writtenOff.push(...(await writeOff(remaining.inspector, logFacts, deps.writeOff, register, lostItems)));
    if (writtenOff.length > 0) remaining = await repairItems();
    needsBackup.push(...remaining.inspector.damagedItems.values().map(describeItem), ...remaining.needsBackup);
    for (const [register, lostItems] of lossesOf(remaining.inspector))
      canWriteOff.push(...(await listLosses(remaining.inspector, register, lostItems)).keys());
  });
  await store.purge();
  return buildResult();
}
