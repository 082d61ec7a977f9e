/** The instruments that typed numbers stand for. */
import type { RegisterRecord } from "@attestry/core/client";
import { choiceLabel, normalizeRecordNumber, profileLabelOf } from "@attestry/core/internal/register";
import type { ComponentChildren, VNode } from "preact";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import { findRecord, registers } from "../register-client.ts";
import type { CounterContext, CounterWords } from "./counter-context.ts";

/** The record with that number, or else the only one whose number differs just in its zeros and separators. */
async function findByLooseNumber(register: string, input: string): Promise<RegisterRecord | undefined> {
  const exactMatch = await findRecord(register, input);
  if (exactMatch !== undefined) return exactMatch;
  const { records } = await registers.lookUp(register, input);
  const [match, secondMatch] = records.filter(
    ({ number }) => normalizeRecordNumber(number) === normalizeRecordNumber(input),
  );
  return match === undefined || secondMatch !== undefined ? undefined : findRecord(register, match.number);
}

/** The numbers as the index writes them. A form asks when it is sent, since a clerk may be faster than its preview. */
export function resolveReferences(register: string, typedNumbers: readonly string[] = []): Promise<string[]> {
  return Promise.all(typedNumbers.map(async (number) => (await findByLooseNumber(register, number))?.number ?? number));
}

interface ReferencedRecordsProps {
  readonly words: CounterWords;
  readonly context: CounterContext;
  readonly numbers: readonly string[];
  /** Is shown if the index lacks one of them. */
  readonly children?: ComponentChildren;
}

/** Shows what the typed numbers stand for, so that a release does not end up on a stranger's mortgage. */
export function ReferencedRecords({
  words,
  context: { register, profile },
  numbers,
  children,
}: ReferencedRecordsProps): VNode {
  const { language } = useShell();
  const { value: records = [] } = useRemote(
    () => Promise.all(numbers.map((number) => findByLooseNumber(register, number))),
    numbers.join(),
  );
  return (
    <>
      <div role="status">
        {records.map((record, index) => {
          const kind = record?.fields.find(({ name }) => name === "kind")?.value;
          const kindLabel =
            kind === undefined
              ? profileLabelOf(profile, "states", record?.state ?? "", language)
              : choiceLabel(profile, "kind", kind, language);
          const summary = record && [kindLabel, ...record.entries.flatMap(({ name }) => name ?? [])].join(" · ");
          return (
            <p key={numbers[index]}>
              <strong>{record?.number ?? numbers[index]}:</strong> {summary ?? words.notIndexed}
            </p>
          );
        })}
      </div>
      {records.includes(undefined) && children}
    </>
  );
}
