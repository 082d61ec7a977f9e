/** Finds what is about to become public although an instrument of the register protects it. */
import { AttestryError } from "@attestry/core";
import type { NewInstrument } from "@attestry/core/client";
import { recordsOf } from "@attestry/core/register";
import { compareNames, type Name, parseName } from "../fields/names/compare-names.ts";
import { parseProtectedNames } from "../fields/protected-field.ts";
import { indexKeyOf, prefixRange } from "../store/index/index-keys.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { readFieldValues } from "./counter-steps.ts";

type TypedIndex = Partial<Pick<NewInstrument, "lines" | "values" | "protectedFields" | "publicNames">>;

export interface ProtectedNames {
  /** @throws MALFORMED_REQUEST with the fault `protected_name`, and the `names` and the instruments' `numbers` */
  checkNoneExposed(register: string, typed: TypedIndex): Promise<void>;
  /** Returns a test of whether a text is like what is protected now. It is for many texts, where nobody can be asked. */
  createMatcher(register: string): Promise<(text: string) => boolean>;
}

interface Protection {
  readonly number: string;
  readonly names: readonly Name[];
}

/** Whether a search for the protected name would find the text, or the text is a shorter form of that name. */
function mayExpose(text: Name, protectedName: Name): boolean {
  const match = compareNames(text, protectedName);
  return compareNames(protectedName, text) !== undefined || (match !== undefined && match !== "beginning");
}

export function createProtectedNames(context: ReadContext): ProtectedNames {
  const { searchIndex, reader, ruleBook } = context;
  /** For each register, by the log entry of a step. It only suggests, since a name may have been erased since. */
  const cache = new Map<string, Map<number, Protection>>();

  /** A damaged instrument gives no warning: it has raised an alarm, and must not stop the counter. */
  async function readProtection(register: string, number: string): Promise<Protection | undefined> {
    const [record] = await reader.readIntactRecords(register, [number]);
    const values = record && (await readFieldValues(context, record).catch(skipMismatch(undefined)));
    return values && { number, names: parseProtectedNames(values["protected"]).map(parseName) };
  }

  async function listProtections(register: string): Promise<Protection[]> {
    await searchIndex.catchUpFully();
    const entries = searchIndex.find([[prefixRange(indexKeyOf(register, "field protected"))]]);
    const known = cache.get(register) ?? new Map<number, Protection>();
    cache.set(register, known);
    for (const { entry, parsedStep } of await searchIndex.readStepsAt(entries.filter((entry) => !known.has(entry)))) {
      const protection = await readProtection(register, recordsOf(parsedStep)[0] ?? "");
      if (protection !== undefined) known.set(entry, protection);
    }
    return [...known.values()];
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
      const names = (await listProtections(register)).flatMap((protection) => protection.names);
      return (text) => {
        const typed = names.length === 0 ? undefined : parseName(text);
        return typed !== undefined && names.some((name) => mayExpose(typed, name));
      };
    },
    async checkNoneExposed(register, typed) {
      const texts = publicTextsOf(register, typed);
      if (texts.length === 0) return;
      const parsedTexts = texts.map((text) => ({ text, typed: parseName(text) }));
      const matchesOf = (protection: Protection | undefined): string[] =>
        parsedTexts.flatMap(({ text, typed }) =>
          protection?.names.some((name) => mayExpose(typed, name)) ? text : [],
        );
      const suggestions = (await listProtections(register)).filter((protection) => matchesOf(protection).length > 0);
      const names = new Set<string>();
      const numbers: string[] = [];
      for (const number of new Set(suggestions.map((protection) => protection.number))) {
        const matches = matchesOf(await readProtection(register, number));
        if (matches.length > 0) numbers.push(number);
        for (const name of matches) names.add(name);
      }
      if (numbers.length === 0) return;
      const message = `"${[...names].join('", "')}" is like what is protected in ${numbers.join(", ")}. Shield it here too, or list it in "publicNames".`;
      throw new AttestryError("MALFORMED_REQUEST", message, {
        data: { fault: "protected_name", names: [...names], numbers },
      });
    },
  };
}
