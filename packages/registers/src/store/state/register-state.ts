/** Puts the state of registers together: their store, its check against the log, and the write lock. */
import type { AttestryError } from "@attestry/core";
import { createKeyedLock } from "@attestry/core/lock";
import type { Step } from "@attestry/core/register";
import type { ProvedValues, ReadScope, ReadSet } from "@attestry/notary/internal/collections";
import type { SecretsKey } from "../secrets/secrets-key.ts";
import { listRules } from "../tables/step-queries.ts";
import { type BlindingSecret, createBlinding } from "./blinding.ts";
import { type CheckedSecrets, createCheckedSecrets } from "./checked-secrets.ts";
import { createNumbering } from "./numbering.ts";
import { lockKeysOf, type ReadContext, type WriteLock } from "./register-context.ts";
import { createRegisterLogWriter, type RegisterLogWriter } from "./register-log-writer.ts";
import { createProver } from "./register-prover.ts";
import { createReader } from "./register-reader.ts";
import {
  createRegisterWriter,
  type RegisterWriter,
  type RegisterWriterDeps,
  type WriteLockReads,
} from "./register-writer.ts";
import { loadRuleBook, type RuleBook, type RuleBookSettings } from "./rule-book.ts";
import { createRuleFileReader, type RuleFiles } from "./rule-files.ts";

export interface RegisterStateDeps
  extends RuleBookSettings,
    Pick<RegisterWriterDeps, "store" | "issuer" | "onApplication" | "onRecordChanged" | "now"> {
  readonly secretsKey: SecretsKey;
  /** The file with the second copy of the secret that hides the registers' facts (see `blinding.ts`). */
  readonly blindingPath: string;
  /** Default: none, for callers that give out no number. */
  readonly readGaps?: RegisterWriterDeps["readGaps"];
}

type ReadAccess = Pick<ReadContext, "reader" | "loadSecrets">;
type TransactionHandle = ReadAccess & RegisterWriter & Pick<WriteLock, "locksAllRegisters">;

/** Reads and changes the registers. */
export interface StateAccess extends ReadAccess {
  /** Runs `change` after earlier changes that touch the same records. See `RegisterContext.transact`. */
  transact<T>(change: (handle: TransactionHandle) => Promise<T>, step?: Step): Promise<T>;
}

export interface RegisterState extends StateAccess {
  readonly ruleBook: RuleBook;
  /** The rule files that the log had when this state was opened. */
  readonly ruleFiles: RuleFiles;
  readonly blinding: BlindingSecret;
  readonly logWriter: RegisterLogWriter;
  /** See `RegisterContext.startRequest`. */
  startRequest(): StateAccess;
  /** Resolves once all changes so far have ended. */
  waitUntilIdle(): Promise<void>;
}

/** @throws FATAL_CORRUPT, UNAVAILABLE_STORAGE */
export async function loadRegisterState(deps: RegisterStateDeps): Promise<RegisterState> {
  const { store, issuer, secretsKey, now } = deps;
  const { notaryState } = issuer;
  const blinding = createBlinding({ store, notaryState, path: deps.blindingPath });
  const readRuleFiles = createRuleFileReader(notaryState, store);
  const ruleFiles = await readRuleFiles((await listRules(store)).map(({ register }) => String(register)));
  const reportMismatch = (register: string): AttestryError =>
    notaryState.log.mismatches.report({ part: "registers", kind: "rules", register });
  const ruleBook = await loadRuleBook({ readRuleFiles, reportMismatch, isShared: store.isShared }, deps);
  const locks = createKeyedLock();
  let isFinishing = false;
  const logWriter = createRegisterLogWriter({
    store,
    issuer,
    blinding,
    onRulesChanged: () => ruleBook.refresh(),
    onStillPending() {
      const finish = async (): Promise<void> => {
        logWriter.invalidatePending();
        await logWriter.flushPending();
      };
      if (isFinishing) return;
      isFinishing = true;
      const onFinished = (): void => {
        isFinishing = false; // the next reader tries again if it failed
      };
      transact(finish).then(onFinished, onFinished); // harmless: tried again
    },
  });
  const writerDeps = {
    ...deps,
    logWriter,
    blinding,
    ruleBook,
    numbering: createNumbering(),
    readGaps: deps.readGaps ?? (async () => []),
    valueLocks: createKeyedLock(),
    unsignedCleanup: { deletedBefore: 0 },
  };

  function startReading(scope?: ReadScope): ReadAccess & Pick<WriteLockReads, "prover"> {
    const prover = createProver({ store, notaryState, blinding, waitForWrites: logWriter.waitForWrites }, scope);
    const loadSecrets = async (): Promise<CheckedSecrets> =>
      createCheckedSecrets(await secretsKey.loadSecrets(), prover, reader);
    const reader = createReader({ store, loadSecrets, checkSeal: issuer.isSealed, now }, prover);
    return { prover, reader, loadSecrets };
  }

  /** Reloads the state after another notary has written. */
  async function catchUp(): Promise<void> {
    logWriter.invalidatePending();
    await notaryState.log.refresh();
    await Promise.all([ruleBook.refresh(), secretsKey.checkCurrent()]);
  }

  function transact<T>(
    change: (handle: TransactionHandle) => Promise<T>,
    step?: Step,
    provedValues: ProvedValues = new Map(),
  ): Promise<T> {
    const lockKeys = step && lockKeysOf(step);
    const run = async (): Promise<T> => {
      await logWriter.flushPending();
      const readSet: ReadSet = new Map();
      const { prover, reader, loadSecrets } = startReading({ readSet, provedValues });
      return change({
        reader,
        loadSecrets,
        locksAllRegisters: lockKeys === undefined,
        ...createRegisterWriter(writerDeps, { prover, readSet, reader }),
      });
    };
    const runLocked = (): Promise<T> => store.withWriteLock(run, catchUp);
    return store.durably(() => (lockKeys === undefined ? locks.runAlone(runLocked) : locks.run(lockKeys, runLocked)));
  }

  function startRequest(): StateAccess {
    const provedValues: ProvedValues = new Map();
    const { reader, loadSecrets } = startReading({ provedValues });
    return { reader, loadSecrets, transact: (change, step) => transact(change, step, provedValues) };
  }

  const { reader, loadSecrets } = startReading();
  return {
    reader,
    loadSecrets,
    ruleBook,
    ruleFiles,
    blinding,
    logWriter,
    transact,
    startRequest,
    waitUntilIdle: () => locks.runAlone(() => {}),
  };
}
