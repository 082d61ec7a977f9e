/** Makes the step that opens an imported record, and asks the rules about it. It writes nothing. */
import { isAttestryError, tidyText } from "@attestry/core";
import type { OldHolder, OldRecord } from "@attestry/core/client";
import { refersKind } from "@attestry/core/internal/register";
import {
  type Change,
  encodeStep,
  type Hash,
  type Holder,
  nameFieldOf,
  type Party,
  partyField,
  type RecordState,
  type Rules,
  type Step,
} from "@attestry/core/register";
import type { Evaluator } from "../applications/evaluator.ts";
import { findFault, findImportedFault } from "../fields/form.ts";
import type { ReadContext } from "../state/context.ts";
import { takeOver } from "../state/imported.ts";
import type { CheckedSecrets } from "../state/values.ts";
import type { Secret } from "../store.ts";
import type { SealValue } from "./seal-ahead.ts";
import { parseEnd } from "./table-record.ts";

/** A record whose step the rules allow. */
export interface Opened {
  readonly step: Uint8Array;
  readonly number: number;
  readonly after: readonly RecordState[];
  readonly secrets: readonly Secret[];
}

export interface Refusal {
  /** One of the engine's reasons, or `EXISTS`. */
  readonly reason: string;
  readonly why: string;
  /** For a value that breaks its field's rule. */
  readonly field?: string;
  readonly problem?: string;
}

interface OpenerContext {
  readonly rules: Rules;
  readonly evaluator: Evaluator;
  readonly secrets: CheckedSecrets;
  readonly source: Hash | undefined;
  /** The highest application number. */
  readonly last: number;
}

/** Each record is decided on the results of the earlier ones, and gets the next application number. */
export function createOpener(
  { notaryParty, now, timeZone }: ReadContext,
  { rules, evaluator, secrets, source, last }: OpenerContext,
): (record: OldRecord, seal: SealValue) => Promise<Opened | Refusal> {
  const { register } = rules;
  const opensAs = rules.steps[takeOver]?.to;
  const keyNames = new Map<Party, Secret>();
  return async ({ number, state = opensAs, holders, parcels, entries = [], fields = {}, refers = [] }, seal) => {
    if (state !== opensAs)
      return { reason: "STATE", why: `it is ${state}; only records that are ${opensAs} are imported` };
    const fault = findFault(
      [number],
      Object.entries(fields).map(([field, value]) => ({ field, value })),
      parcels,
    );
    if (fault !== undefined) return { reason: "CHANGE", why: fault };
    const ofField = findImportedFault(rules, fields, now(), timeZone);
    if (ofField !== undefined) return { reason: "CHANGE", ...ofField };
    const sealed: Secret[] = [];
    const change: Change[] = [];
    const addValue = (field: string, value: string): Hash => {
      const { digest, secret } = seal(field, value);
      sealed.push(secret);
      return digest;
    };
    const named = new Map<Party, string>();
    /**
     * A holder with a key is identified by the key, and their name is stored for it. Others get a hash of their name.
     */
    const partyOf = ({ name, key }: Pick<OldHolder, "name" | "key">): Party | undefined => {
      if (key === undefined) return name === undefined ? undefined : addValue(partyField, name);
      if (name !== undefined && !named.has(key)) {
        named.set(key, tidyText(name));
        const field = nameFieldOf(key);
        change.push({ verb: "set", field, digest: addValue(field, name) });
      }
      return key;
    };
    const people = holders.map(({ share, joint, ...who }): Holder | undefined => {
      const party = partyOf(who);
      return party === undefined ? undefined : { party, share, ...(joint === undefined ? {} : { joint }) };
    });
    if (people.includes(undefined)) return { reason: "PARTY", why: "one of its holders has neither a name nor a key" };
    for (const { kind, amount, currency, until, text, ...who } of entries) {
      const party = partyOf(who);
      const end = until === undefined ? undefined : parseEnd(until);
      if (Number.isNaN(end))
        return { reason: "CHANGE", why: `the ${kind} ends on "${until}", which is not a date like 2030-12-31` };
      const digest = text === undefined ? undefined : addValue("name", text); // the same field that the command line uses
      change.push({
        verb: "add",
        kind,
        ...(party === undefined ? {} : { party }),
        ...(amount === undefined ? {} : { amount }),
        ...(currency === undefined ? {} : { currency }),
        ...(end === undefined ? {} : { until: end }),
        ...(digest === undefined ? {} : { digest }),
      });
    }
    for (const [field, value] of Object.entries(fields))
      change.push({ verb: "set", field, digest: addValue(field, value) });
    for (const record of refers) change.push({ verb: "link", kind: refersKind, record });
    const step: Step = {
      register,
      rules: rules.hash,
      record: number,
      version: 0,
      name: takeOver,
      change: [{ verb: "open", holders: people as Holder[], ...(parcels && { parcels }) }, ...change],
      instruments: source === undefined ? [] : [source],
      applicant: notaryParty,
      at: { number: last + 1, time: now() },
    };
    try {
      const bytes = encodeStep(step);
      const decision = await evaluator.decide(step, [notaryParty]);
      if (decision.decision !== "register") return { reason: decision.reason, why: decision.message };
      for (const [key, name] of named) {
        if (!keyNames.has(key)) keyNames.set(key, await secrets.nameParty(key, name));
        sealed.push(keyNames.get(key) as Secret);
      }
      last += 1;
      return { step: bytes, number: last, after: [decision.record, ...decision.others], secrets: sealed };
    } catch (error) {
      if (isAttestryError(error) && error.code === "MALFORMED_STEP") return { reason: error.code, why: error.message };
      throw error;
    }
  };
}
