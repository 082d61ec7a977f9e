/** The rule files of all registers: the log lists them, and the store has their texts. */
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { alsoKind } from "@attestry/core/map";
import { parseRules, type Rules, rulesContentType, rulesSubject, shippedRules } from "@attestry/core/register";
import type { NotaryState } from "@attestry/notary/internal/map";
import type { RegisterStore } from "../register-store.ts";
import { listPendingEntries } from "../tables/pending-entries.ts";
import { listRules } from "../tables/step-queries.ts";
import { registersSubject } from "./register-facts.ts";

export interface LoggedRuleFile {
  readonly rules: Rules;
  readonly text: string;
  /** The rule file's entry in the log. */
  readonly entryIndex: number;
  /** When the file took effect, in seconds of Unix time. */
  readonly time: number;
}

/** By register, oldest first; `damaged` if the text of one of the register's files is missing or changed. */
export type RuleFiles = ReadonlyMap<string, readonly LoggedRuleFile[] | "damaged">;

/** Returns a function that reads the rule files that the log has now. Texts that were checked once are not read again. */
export function createRuleFileReader(
  notaryState: NotaryState,
  store: RegisterStore,
): (extraRegisters?: readonly string[]) => Promise<RuleFiles> {
  const files = new Map<number, LoggedRuleFile>();
  const registerNames = new Set(shippedRules.keys());
  const seenIndexes = new Set<number>();

  /** Reads pending texts first: a text moves from the table of pending entries to the table of rules, never back. */
  async function readTexts(): Promise<Map<string, string>> {
    const texts: string[] = [];
    for (const { kind, body } of await listPendingEntries(store))
      if (kind === "rules") texts.push(Buffer.from(body).toString());
    for (const { text } of await listRules(store)) texts.push(String(text));
    return new Map(texts.map((text) => [encodeHex(sha256(encodeUtf8(text))), text]));
  }

  return async (extraRegisters = []) => {
    for (const index of await notaryState.listEventIndexes(alsoKind, registersSubject)) {
      if (!seenIndexes.has(index))
        registerNames.add((await notaryState.log.readEntry(index)).statement.subject.slice(rulesSubject("").length));
      seenIndexes.add(index);
    }
    const filesByRegister = new Map<string, readonly LoggedRuleFile[] | "damaged">();
    for (const register of new Set([...registerNames, ...extraRegisters])) {
      const indexes = await notaryState.listEventIndexes(rulesContentType, rulesSubject(register));
      const unreadIndexes = indexes.filter((index) => !files.has(index));
      const texts = unreadIndexes.length === 0 ? undefined : await readTexts();
      for (const entryIndex of unreadIndexes) {
        const { statement } = await notaryState.log.readEntry(entryIndex);
        const text = texts?.get(encodeHex(statement.digest));
        const time = statement.issuedAt ?? 0; // the notary dates everything that it signs
        if (text !== undefined) files.set(entryIndex, { rules: parseRules(text), text, entryIndex, time });
      }
      if (indexes.length === 0) continue;
      registerNames.add(register);
      const loadedFiles = indexes.flatMap((index) => files.get(index) ?? []);
      filesByRegister.set(register, loadedFiles.length === indexes.length ? loadedFiles : "damaged");
    }
    return filesByRegister;
  };
}
