/**
 * Which rule file is in force in each register. A register begins with a shipped or a custom rule file, in which the
 * notary holds the office "keeper".
 */
import { AttestryError } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import {
  appoint,
  type Hash,
  isSameAddress,
  type LedgerAddress,
  newVersion,
  parseRules,
  type RegisterParty,
  type Rules,
  rulesFor,
  shippedRules,
} from "@attestry/core/register";
import type { LoggedRuleFile, RuleFiles } from "./rule-files.ts";
import { loadTemplatesWithFormerNames } from "./templates.ts";

export interface RuleFile {
  readonly rules: Rules;
  readonly text: string;
  /** The rule file's entry in the log; undefined until the register has its first step. */
  readonly entryIndex: number | undefined;
}

export interface RuleBook {
  /** The names of the existing registers. */
  readonly registers: readonly string[];
  /** @throws NOT_FOUND when there is no such register; UNAVAILABLE_MISMATCH when its rules are not those of the log */
  current(register: string): RuleFile;
  /** All rule files that were ever in force, oldest first. */
  history(register: string): readonly LoggedRuleFile[];
  /** Whether `RuleWriter.begin` has nothing to do. @throws as `current` */
  isInitialized(register: string): boolean;
  /**
   * The rules for deciding a step that names the rule file `rulesHash`. If that file is unknown or no longer applies,
   * returns the rules in force, under which the step must be redone.
   * @throws as `current`
   */
  rulesOf(register: string, rulesHash: Hash): Rules;
  /**
   * The next version of the rule file, with the notary's details updated; undefined if they are current.
   * @throws as `current`
   */
  buildRenewalText(register: string): string | undefined;
  /** A rule file as the next version, with the notary as its keeper. @throws MALFORMED_RULES */
  prepareNextVersion(register: string, text: string): string;
  /** Loads rule files that were added since the last read. */
  refresh(): Promise<void>;
  /** Sets the notary's address: the origin of the page where passkeys approve. */
  setPasskeyOrigin(origin: string): void;
  /** Keeps the passkey origin in the register's rules unchanged, whatever the notary's address. */
  freezePasskeyOrigin(register: string): void;
  /** Routes the register's steps through that ledger; `begin` records this in a new version of the rules. */
  setLedger(register: string, ledger: LedgerAddress): void;
}

export interface RuleBookSettings {
  /** The notary itself, by its own key. */
  readonly notaryParty: RegisterParty;
  /** The origin of the page where passkeys approve; undefined if the notary has no address of its own. */
  readonly passkeyOrigin: string | undefined;
  /** The templates that the office has chosen; default: `shippedRules`. One that the log knows exists without that. */
  readonly chosenRegisters?: readonly string[] | undefined;
}

interface RuleBookDeps {
  /** @param extraRegisters names of registers to look for, besides those that the log lists */
  readonly readRuleFiles: (extraRegisters?: readonly string[]) => Promise<RuleFiles>;
  readonly reportMismatch: (register: string) => AttestryError;
  readonly isShared: boolean;
}

/** Registers a rule file in the log. */
export type WriteRules = (register: string, text: string) => Promise<void>;

export interface RuleWriter {
  /**
   * Returns the rule file in force, with the notary as keeper. Registers it in the log first if need be, so that it
   * precedes every step under it. For a register on a ledger, new rules take effect on the ledger first, so the
   * notary's own changes wait (`renewal`).
   * @throws as `current`, `RegisterLogWriter.write`
   */
  begin(register: string, write: WriteRules): Promise<RuleFile>;
  /** Puts the rule file `text` in force. @throws as `RegisterLogWriter.write` */
  put(register: string, text: string, write: WriteRules): Promise<RuleFile>;
}

export async function loadRuleBook(
  { readRuleFiles, reportMismatch, isShared }: RuleBookDeps,
  { notaryParty, passkeyOrigin, chosenRegisters = [...shippedRules.keys()] }: RuleBookSettings,
): Promise<RuleBook & RuleWriter> {
  const offeredTemplates = new Map(
    [...loadTemplatesWithFormerNames()].filter(([register]) => chosenRegisters.includes(register)),
  );
  const shippedFiles = new Map<string, RuleFile>();
  const ledgers = new Map<string, LedgerAddress>();
  const frozenOriginRegisters = new Set<string>();
  let isLocalOrigin = false; // whether the passkey origin is this machine
  let files = await readRuleFiles();
  const readLock = createLock(); // so that an older result never replaces a newer one

  const refresh = (extraRegisters?: readonly string[]): Promise<void> =>
    readLock.run(async () => {
      files = await readRuleFiles(extraRegisters);
    });

  function historyOf(register: string): readonly LoggedRuleFile[] {
    const history = files.get(register) ?? [];
    if (history === "damaged") throw reportMismatch(register);
    return history;
  }

  function current(register: string): RuleFile {
    const currentFile = historyOf(register).at(-1) ?? shippedFiles.get(register);
    if (currentFile !== undefined) return currentFile;
    const text = offeredTemplates.get(register)?.rules;
    if (text === undefined) {
      const hint =
        listRegisterNames().length === 0 ? "This agency keeps none." : `There are ${listRegisterNames().join(", ")}.`;
      throw new AttestryError("NOT_FOUND", `There is no register "${register}". ${hint}`);
    }
    const appointedText = appoint(text, { keeper: [notaryParty] }, passkeyOrigin, ledgers.get(register));
    const file = { rules: parseRules(appointedText), text: appointedText, entryIndex: undefined };
    shippedFiles.set(register, file);
    return file;
  }

  function buildRenewalText(register: string): string | undefined {
    const file = current(register);
    if (isUpToDate(file)) return undefined;
    return appoint(file.text, { keeper: [notaryParty] }, passkeyOriginOf(file.rules), ledgers.get(register));
  }

  const listRegisterNames = (): string[] =>
    [...new Set([...loadTemplatesWithFormerNames().keys(), ...files.keys()])].filter(
      (name) => offeredTemplates.has(name) || files.has(name),
    );

  async function put(register: string, text: string, write: WriteRules): Promise<RuleFile> {
    const knownCount = historyOf(register).length;
    await refresh([register]);
    if (historyOf(register).length > knownCount)
      throw new AttestryError(
        "CONFLICT_EXISTS",
        `The rules of the register "${register}" have just changed. Try again.`,
      );
    await write(register, text);
    return current(register);
  }

  /**
   * Passkeys sign on one origin. If notaries share registers and have no public address, the first one's origin stays.
   */
  function passkeyOriginOf(rules: Rules): string | undefined {
    if (frozenOriginRegisters.has(rules.register)) return rules.page;
    return isLocalOrigin && isShared ? (rules.page ?? passkeyOrigin) : (passkeyOrigin ?? rules.page);
  }

  /** Whether the rules have the notary's current key and address. */
  function isUpToDate({ rules }: RuleFile): boolean {
    const ledger = ledgers.get(rules.register) ?? rules.ledger;
    const hasCurrentAddresses = passkeyOriginOf(rules) === rules.page && isSameAddress(ledger, rules.ledger);
    return hasCurrentAddresses && rules.officials["keeper"]?.includes(notaryParty) === true;
  }

  return {
    get registers() {
      return listRegisterNames().filter((register) => files.get(register) !== "damaged");
    },
    current,
    history: historyOf,
    isInitialized(register) {
      const file = current(register);
      return file.entryIndex !== undefined && (file.rules.ledger !== undefined || isUpToDate(file));
    },
    rulesOf(register, hash) {
      const { rules } = current(register);
      const namedRules =
        rules.hash === hash ? rules : historyOf(register).find((file) => file.rules.hash === hash)?.rules;
      return (namedRules && rulesFor(namedRules, rules)) ?? rules;
    },
    async begin(register, write) {
      const file = current(register);
      if (file.entryIndex === undefined) return put(register, file.text, write);
      const renewalText = file.rules.ledger === undefined ? buildRenewalText(register) : undefined;
      return renewalText === undefined ? file : put(register, renewalText, write);
    },
    buildRenewalText,
    prepareNextVersion(register, text) {
      const isNew = historyOf(register).length === 0 && !offeredTemplates.has(register);
      const version = isNew ? 1 : current(register).rules.version + 1;
      return newVersion(
        text,
        version,
        { keeper: [notaryParty] },
        isNew ? passkeyOrigin : passkeyOriginOf(current(register).rules),
        ledgers.get(register) ?? (isNew ? undefined : current(register).rules.ledger),
      );
    },
    put,
    refresh,
    setPasskeyOrigin(origin) {
      passkeyOrigin = origin;
      isLocalOrigin = true;
      shippedFiles.clear();
    },
    freezePasskeyOrigin: (register) => void frozenOriginRegisters.add(register),
    setLedger(register, ledger) {
      ledgers.set(register, ledger);
      shippedFiles.delete(register);
    },
  };
}
