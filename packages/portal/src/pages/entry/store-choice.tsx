/** The choice to store a new version. It is on from the start if the version that it replaces is stored. */
import type { AttestryError, Statement } from "@attestry/core";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Checkbox } from "../../parts/checkbox.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { hasPermission, type Session } from "../../session.ts";
import { useRemote } from "../../use-remote.ts";
import type { EntryWords } from "./entry-words.ts";

export interface StoreChoice {
  readonly mayStore: boolean;
  readonly isOn: boolean;
  /** Until it is known whether the earlier version is stored, nothing may be replaced. */
  readonly isLoading: boolean;
  readonly problem: AttestryError | undefined;
  /** These two are the earlier version's. */
  readonly recordClass: string | undefined;
  readonly caseNumbers: readonly string[];
  /** Whether the user may put a file into a case. */
  readonly mayFile: boolean;
  setOn(isOn: boolean): void;
}

export function useStoreChoice(session: Session, statement: Statement): StoreChoice {
  const mayStore = session.permissions.includes("object:store");
  const mayLook = mayStore || hasPermission(session, "object:read");
  const [isChosen, setOn] = useState<boolean>();
  const { value, problem } = useRemote(async () => {
    const stored = mayLook
      ? await (await import("./stored-version.ts")).findStoredVersion(session, statement)
      : undefined;
    return { stored };
  }, "stored");

  const stored = value?.stored;
  return {
    mayStore,
    isOn: mayStore && (isChosen ?? stored !== undefined),
    isLoading: mayStore && value === undefined && isChosen === undefined,
    problem,
    recordClass: stored?.recordClass,
    caseNumbers: stored?.cases?.map(({ number }) => number) ?? [],
    mayFile: hasPermission(session, "object:classify"),
    setOn,
  };
}

export function StoreField({
  words,
  choice,
}: {
  readonly words: EntryWords["amend"]["store"];
  readonly choice: StoreChoice;
}): VNode | null {
  const { mayStore, isOn, problem, recordClass, caseNumbers, mayFile } = choice;
  if (!mayStore) return recordClass === undefined ? null : <p>{words.notPermitted}</p>;

  const cases = caseNumbers.join(", ");
  const hints = [
    recordClass === undefined ? words.hint : words.sameClass(recordClass),
    cases !== "" && (mayFile ? words.sameCases(cases) : words.askCustodian(cases)),
  ];
  return (
    <div class="field">
      {problem && <ProblemAlert error={problem} />}
      <Checkbox label={words.label} isChecked={isOn} describedBy="amend-store-hint" onChange={choice.setOn} />
      <p id="amend-store-hint">{isOn ? hints.filter(Boolean).join(" ") : words.notStored}</p>
    </div>
  );
}
