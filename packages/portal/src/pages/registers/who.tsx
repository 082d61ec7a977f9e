/** A person or body as the reader may know them: "you", by name, by their part in a step, or by the beginning of their code. */
import { isByName, type Party } from "@attestry/core/register";
import type { VNode } from "preact";
import type { DisplayContext } from "./context.ts";

export interface WhoProps extends DisplayContext {
  readonly party: Party;
}

export function Who({ terms, people, party }: WhoProps): VNode {
  const name = people.nameOf(party);
  const isYou = people.isYou(party);
  const part = people.partOf(party);
  // A new passkey is all that the step adds, so whoever approves compares its code.
  const mark = part?.as === "newKey" ? shortCode(party) : (part?.number ?? "");
  const unnamed =
    part === undefined ? terms.people.unnamed(shortCode(party)) : `${terms.parts[part.as]} ${mark}`.trim();
  return (
    <span class="who">
      {(name !== undefined || !isYou) && <bdi>{name ?? unnamed}</bdi>}
      {isYou && <strong class="who__you">{terms.people.you}</strong>}
    </span>
  );
}

/** Enough to tell two people on a page apart. */
export function shortCode(party: Party): string {
  const from = isByName(party) ? 8 : 0;
  return `${party.slice(from, from + 4)} ${party.slice(from + 4, from + 8)}`;
}
