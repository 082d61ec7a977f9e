/** Finds what is about to become public although an instrument of the register protects it. */

import { AttestryError } from "@attestry/core";
import type { NewInstrument } from "@attestry/core/client";
import { createLock } from "@attestry/core/lock";
import { recordsOf } from "@attestry/core/register";
import { compareNames, type Name, parseName } from "../fields/names/compare-names.ts";
import { createStoredNameIndex, createTypedNameIndex, type NameIndex } from "../fields/names/name-index.ts";
import { parseProtectedNames } from "../fields/protected-field.ts";
import { readFieldValues } from "../records/field-values.ts";
import { indexKeyOf, prefixRange } from "../store/index/index-keys.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";

type TypedIndex = Partial<Pick<NewInstrument, "lines" | "values" | "protectedFields" | "publicNames">>;

export interface ProtectedNames {
  /** @throws MALFORMED_REQUEST with the fault `protected_name`, and the `names` and the instruments' `numbers` */
  checkNoneExposed(register: string, typed: TypedIndex): Promise<void>;
  /** Returns a test of whether a text is like what is protected now. It is for many texts, where nobody can be asked. */
  createMatcher(register: string): Promise<(text: string) => boolean>;
}

interface ProtectedName {
  /** Of the instrument that protects it. */
  readonly number: string;
  /** Of the step by which it was found. */
  readonly entry: number;
  readonly name: Name;
}

/** What was protected when it was read. It only suggests, since a name may have been erased since. */
interface KnownProtections {
  /** The log entries of the steps that were read. */
  readonly entries: Set<number>;
  /** One for each direction of `mayExpose`. */
  readonly indexes: readonly NameIndex<ProtectedName>[];
}

/** Whether a search for the protected name would find the text, or the text is a shorter form of that name. */
function mayExpose(text: Name, protectedName: Name): boolean {
  const match = compareNames(text, protectedName);
  return compareNames(protectedName, text) !== undefined || (match !== undefined && match !== "beginning");
}

function findExposed({ indexes }: KnownProtections, text: Name): ProtectedName[] {
  const candidates = new Set(indexes.flatMap((index) => [...index.findCandidates(text)]));
  return [...candidates].filter(({ name }) => mayExpose(text, name));
}

export function createProtectedNames(context: ReadContext): ProtectedNames {
  const { searchIndex, reader, ruleBook } = context;
  const registers = new Map<string, KnownProtections>();
  const lock = createLock();

  /** Undefined for a damaged instrument. It has raised an alarm, and must not stop the counter. */
  async function readNames(register: string, number: string): Promise<Name[] | undefined> {
    const [record] = await reader.readIntactRecords(register, [number]);
    const values = record && (await readFieldValues(context, record).catch(skipMismatch(undefined)));
    return values && parseProtectedNames(values["protected"]).map(parseName);
  }

  async function catchUp(register: string): Promise<KnownProtections> {
    await searchIndex.catchUpFully();
    const known = registers.get(register) ?? {
      entries: new Set(),
      indexes: [createTypedNameIndex(), createStoredNameIndex()],
    };
    registers.set(register, known);
    await lock.run(async () => {
      const entries = searchIndex.find([[prefixRange(indexKeyOf(register, "field protected"))]]);
      const newEntries = entries.filter((entry) => !known.entries.has(entry));
      for (const { entry, parsedStep } of await searchIndex.readLoggedStepsAt(newEntries)) {
        const [number = ""] = recordsOf(parsedStep);
        const names = await readNames(register, number);
        if (names !== undefined) known.entries.add(entry);
        for (const protectedName of names?.map((name) => ({ number, entry, name })) ?? [])
          for (const index of known.indexes) index.add(protectedName.name, protectedName);
      }
    });
    return known;
  }

  function publicTextsOf(register: string, typed: TypedIndex): string[] {
    const { lines = [], values = {}, protectedFields = [], publicNames = [] } = typed;
    const isText = (field: string): boolean =>
      (ruleBook.current(register).rules.fields[field]?.type ?? "text") === "text";
    const texts = [
      ...lines.flatMap(({ name, isProtected }) => (isProtected ? [] : name)),
      ...Object.entries(values).flatMap(([field, value]) =>
        isText(field) && !protectedFields.includes(field) ? value : [],
      ),
    ];
    return [...new Set(texts)].filter((text) => !publicNames.includes(text));
  }

  return {
    async createMatcher(register) {
      const known = await catchUp(register);
      return (text) => known.entries.size > 0 && findExposed(known, parseName(text)).length > 0;
    },
    async checkNoneExposed(register, typed) {
      const texts = publicTextsOf(register, typed);
      if (texts.length === 0) return;
      const parsedTexts = texts.map((text) => ({ text, typed: parseName(text) }));
      const known = await catchUp(register);
      const suggestions = parsedTexts.flatMap(({ typed }) => findExposed(known, typed));
      suggestions.sort((a, b) => a.entry - b.entry);
      const names = new Set<string>();
      const numbers: string[] = [];
      for (const [number, suggested] of Map.groupBy(suggestions, ({ number }) => number)) {
        // An instrument that was damaged after it was read goes on protecting.
        const current = (await readNames(register, number)) ?? suggested.map(({ name }) => name);
        const matches = parsedTexts.filter(({ typed }) => current.some((name) => mayExpose(typed, name)));
        if (matches.length > 0) numbers.push(number);
        for (const { text } of matches) names.add(text);
      }
      if (numbers.length === 0) return;
      const message = `"${[...names].join('", "')}" is like what is protected in ${numbers.join(", ")}. Shield it here too, or list it in "publicNames".`;
      throw new AttestryError("MALFORMED_REQUEST", message, {
        data: { fault: "protected_name", names: [...names], numbers },
      });
    },
  };
}
