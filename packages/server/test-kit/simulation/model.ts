/** What the simulation's clients know: facts that can only come true, and the items of work that consist of them. */
import assert from "node:assert/strict";
import { type ErrorCode, isAttestryError } from "@attestry/core";
import type { Dice } from "./dice.ts";

/** A notary as a client reaches it. */
export interface Contact {
  readonly url: string;
  readonly token: string;
}

/** Something that clients have made: a statement, a token, a stored record or a title. */
export interface Item {
  readonly name: string;
  /** What can be done with it next, by name. An action may throw the notary's errors. */
  actions(): Readonly<Record<string, false | ((at: Contact) => Promise<unknown>)>>;
  /** Asks a notary about it, and asserts that the answers fit. @param isEdited whether an insider's edit is in place */
  check(at: Contact, isEdited: boolean): Promise<void>;
}

/** Makes a new item, of which no notary has heard yet. */
export type Kind = (name: string, dice: Dice) => Item;

export interface Fact {
  /** `maybe` after a request that got no clear answer. It may still come true later, when a notary recovers. */
  readonly state: "no" | "maybe" | "yes";
  /** Sends a request that makes the fact true. @param refusals the errors that say that it has done nothing */
  attempt<T>(request: () => Promise<T>, ...refusals: readonly ErrorCode[]): Promise<T | undefined>;
  /** Asserts that an answer fits. Once a notary has shown a fact as true, it must stay true. */
  observe(isTrue: boolean): void;
}

export function createFact(name: string): Fact {
  let isKnown = false;
  let unanswered = 0;
  return {
    get state() {
      return isKnown ? "yes" : unanswered > 0 ? "maybe" : "no";
    },
    async attempt(request, ...refusals) {
      unanswered += 1;
      const answer = await request().then((value) => ({ value }), on(...refusals));
      unanswered -= 1;
      isKnown ||= answer !== undefined;
      return answer?.value;
    },
    observe(isTrue) {
      assert.ok(isTrue || !isKnown, `lost or denied: ${name}`);
      assert.ok(!isTrue || isKnown || unanswered > 0, `nobody asked for it, or it was refused: ${name}`);
      isKnown ||= isTrue;
    },
  };
}

/** For `catch`: gives undefined for these errors, and throws any other. */
export function on(...codes: readonly ErrorCode[]): (error: unknown) => undefined {
  return (error) => {
    if (isAttestryError(error) && codes.includes(error.code)) return undefined;
    throw error;
  };
}
