/** Explains to an approver why some parties' names are not shown. */
import { type Party, partiesIn } from "@attestry/core/register";
import type { VNode } from "preact";
import type { ApplicationWords } from "../context.ts";
import type { People } from "../people.ts";
import type { Loaded } from "./load.ts";

export interface UnnamedProps {
  readonly words: ApplicationWords["unnamed"];
  readonly shown: Loaded;
  readonly people: People;
}

export function Unnamed({ words, shown, people }: UnnamedProps): VNode | null {
  const { application, step, record, joined } = shown;
  const rights = [...(record === undefined ? [] : [record]), ...joined].flatMap(({ holders, entries }) => [
    ...holders,
    ...entries,
  ]);
  const parties: Party[] = [...rights.flatMap(({ party }) => party ?? []), ...partiesIn(step.change)];
  // A new passkey takes its holder's name, and is shown by its code.
  const isKnown = (party: Party): boolean => people.isYou(party) || people.partOf(party)?.as === "newKey";
  const lacksName = parties.some((party) => !isKnown(party) && people.nameOf(party) === undefined);
  const { nameAccess } = application;
  // The rules may hide a birth's values from somebody who gets them all from its declaration.
  const lacksValue =
    record === undefined || record.fields.length === 0 || record.fields.some(({ value }) => value === undefined);
  if (nameAccess === "none" ? !lacksValue : !lacksName) return null;
  return <p class="unnamed">{words[nameAccess ?? "stranger"]}</p>;
}
