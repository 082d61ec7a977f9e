/**
 * What a signer reads: every member of a step or an order, uncut. It depends only on the signed bytes, and on values that
 * match their hashes, so nothing that a notary says beside them can change it.
 */
import { decodeBase64Url } from "../bytes.ts";
import { formatNumber } from "../text/office-format.ts";
import type { Order } from "./court-order.ts";
import { decimalPlacesOf } from "./money.ts";
import { hashOfValue, isNameField, nameFieldOf } from "./party-names.ts";
import type { Hash, Holding, Parcel, RegisterParty } from "./record-state.ts";
import { type Change, type ChangeOf, changeHash, type Step } from "./register-step.ts";
import { describeArea } from "./stated-area.ts";
import { parseStepMeaning } from "./step-meaning.ts";

export interface StepDescription {
  /** "transfer of land 4711" */
  readonly title: string;
  /** A line for each change. */
  readonly changes: readonly string[];
  /** The other members: documents, applicant, version, rules, arrival and ledger. */
  readonly details: readonly string[];
}

interface SaltedValue {
  readonly salt: string;
  readonly field: string;
  readonly value: string;
}

/** The values that a change commits to. */
interface SignedValues {
  find(hash: Hash | undefined): SaltedValue | undefined;
  nameOf(party: RegisterParty): string | undefined;
}

/** Takes what is left of a value after destructuring, so that the compiler fails for a member that nobody shows. */
export function assertAllShown(_rest: Readonly<Record<string, never>>): void {}

/** Spells out controls, line breaks and direction marks, so that a text is whole and cannot redraw a screen. */
function escapeText(text: string): string {
  return text.replace(
    /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]|\\(?=u[0-9a-f]{4})/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** Somebody's text within our sentence. It cannot close its own quotes. */
export function quoteText(text: string): string {
  return `"${escapeText(text).replace(/"|\\(?!u[0-9a-f]{4})/g, "\\$&")}"`;
}

/** A number or a term, in quotes if it could be read as more than one. */
export function quoteTerm(term: string): string {
  return /^[\p{L}\p{N}_./-]+$/u.test(term) ? term : quoteText(term);
}

/** @throws MALFORMED_* for a value whose salt is none */
export function readSignedValues(change: readonly Change[], values: readonly SaltedValue[]): SignedValues {
  const byHash = new Map(values.map((item) => [hashOfValue(decodeBase64Url(item.salt), item.field, item.value), item]));
  const find = (hash: Hash | undefined): SaltedValue | undefined => byHash.get(hash ?? "");
  const digestsByField = new Map<string | undefined, Hash | undefined>();
  for (const item of change) {
    if (item.verb === "set") digestsByField.set(item.field, item.digest);
    if (item.verb === "open") for (const { name, digest } of item.fields ?? []) digestsByField.set(name, digest);
  }
  return { find, nameOf: (party) => (find(party) ?? find(digestsByField.get(nameFieldOf(party))))?.value };
}

/** @param values those behind the step's hashes; a hash that none matches is shown as a hash */
export function describeStep(step: Step, values: readonly SaltedValue[] = []): StepDescription {
  const { register, rules, record, version, name, change, instruments, applicant, at, ledger, ...rest } = step;
  const { number, time, ...restOfArrival } = at;
  assertAllShown({ ...rest, ...restOfArrival });
  const signed = readSignedValues(change, values);
  const { mistake, documents } = parseStepMeaning({ name, instruments });
  const details = [
    ...(mistake
      ? [`${mistake.isCanceled ? "cancels" : "corrects"}: the entry of application ${mistake.application}`]
      : []),
    ...(mistake?.set ? [`set: with application ${mistake.set}, for a whole import`] : []),
    ...(mistake ? documents : instruments).map((hash) => `document: SHA-256 ${hash}`),
    `applicant: ${describeParty(applicant, signed.nameOf(applicant))}`,
    `builds on: ${version === 0 ? "no earlier version" : `version ${version}`} of the record`,
    `rules: ${rules}`,
  ];
  // A draft has not arrived yet.
  if (number !== 0 || time !== 0) details.push(`lodged: as number ${number}, on ${formatSecond(time)}`);
  if (ledger !== undefined) {
    const { chainId, contract, change: effect, ...restOfLedger } = ledger;
    assertAllShown(restOfLedger);
    details.push(`ledger: chain ${chainId}, contract 0x${contract}, effect ${effect}`);
  }
  return {
    title: `${quoteTerm(name)} of ${quoteTerm(register)} ${quoteTerm(record)}`,
    changes: change.map((item) => describeChange(item, signed)),
    details,
  };
}

/** What an order that freezes a record demands of it. */
export const freezeChange: readonly Change[] = [{ verb: "add", kind: "freeze" }];

/** @param knownChanges an order has only the hashes of its changes; these, and a freeze, are put into words */
export function describeOrder(order: Order, knownChanges: readonly (readonly Change[])[] = []): StepDescription {
  const { number, register, records, changes, lifts, until, ...rest } = order;
  assertAllShown(rest);
  const byHash = new Map([freezeChange, ...knownChanges].map((change) => [changeHash(change), change]));
  const noValues = readSignedValues([], []);
  return {
    title: `order ${quoteTerm(number)} on ${quoteTerm(register)} ${listTerms(records)}`,
    changes: changes.map((hash) => {
      const lines = byHash.get(hash)?.map((item) => describeChange(item, noValues));
      return lines === undefined ? `orders the change with the hash ${hash}` : `orders a step that ${lines.join("; ")}`;
    }),
    details: [
      ...lifts.map((id) => `overrides entry ${quoteTerm(id)}`),
      until === undefined ? "has no last day" : `holds until ${formatSecond(until)}`,
    ],
  };
}

function describeChange(change: Change, signed: SignedValues): string {
  switch (change.verb) {
    case "open":
      return describeOpening(change, signed);
    case "add":
      return describeNewEntry(change, signed);
    case "set":
      return describeSetting(change, signed);
    case "move": {
      const { verb, from, to, share, ...rest } = change;
      assertAllShown(rest);
      return `moves ${share.join("/")} from ${describeHolding(from, signed)} to ${describeHolding(to, signed)}`;
    }
    case "end": {
      const { verb, entry, record, ...rest } = change;
      assertAllShown(rest);
      return `ends entry ${quoteTerm(entry)}${ifSet(record, (number) => ` in ${quoteTerm(number)}`)}`;
    }
    case "close": {
      const { verb, record, version, ...rest } = change;
      assertAllShown(rest);
      return `closes ${ifSet(record, quoteTerm) || "the record"}${ifSet(version, (count) => ` at version ${count}`)}`;
    }
    case "link": {
      const { verb, kind, record, digest, ...rest } = change;
      assertAllShown(rest);
      const target = ifSet(record, (number) => ` ${quoteTerm(number)}`);
      return `links it: ${quoteTerm(kind)}${target}${ifSet(digest, (hash) => ` to ${describeValue(hash, signed)}`)}`;
    }
  }
}

function describeOpening(change: ChangeOf<"open">, signed: SignedValues): string {
  const { verb, record, holders, parcels = [], entries, fields, ...rest } = change;
  assertAllShown(rest);
  return [
    `opens ${ifSet(record, quoteTerm) || "the record"}`,
    ...parcels.map(describeParcel),
    ...holders.map(({ party, joint, share, ...restOfHolder }) => {
      assertAllShown(restOfHolder);
      return `${describeHolding({ party, joint }, signed)} holds ${share.join("/")}`;
    }),
    ...(entries === undefined ? [] : [`entries that carry over: ${listTerms(entries)}`]),
    ...(fields === undefined ? [] : ["its parties' names carry over"]),
    ...(fields ?? []).map(({ name, digest, ...restOfField }) => {
      assertAllShown(restOfField);
      return `${describeField(name)}: ${describeValue(digest, signed)}`;
    }),
  ].join("; ");
}

function describeNewEntry(change: ChangeOf<"add">, signed: SignedValues): string {
  const { verb, kind, party, amount, currency, until, digest, ...rest } = change;
  assertAllShown(rest);
  const value = signed.find(digest);
  const name = party && (signed.nameOf(party) ?? (value?.field === "name" ? value.value : undefined));
  const holder = ifSet(party, (id) => describeParty(id, name));
  const money =
    amount === undefined ? ifSet(currency, (code) => ` in ${code}`) : ` of ${formatExactAmount(amount, currency)}`;
  const isName = value?.field === "name" && value.value === name;
  return [
    kind === "entitled" && holder !== ""
      ? `entitles ${holder} to certificates${money}`
      : `adds ${/^[aeiou]/.test(kind) ? "an" : "a"} ${quoteTerm(kind)}${money}${holder && ` for ${holder}`}`,
    ifSet(until, (time) => `, until ${formatSecond(time)}`),
    isName ? "" : ifSet(digest, (hash) => `, with ${describeValue(hash, signed)}`),
  ].join("");
}

function describeParcel({ number, area, statedArea, ...rest }: Parcel): string {
  assertAllShown(rest);
  return `parcel ${quoteTerm(number)}${ifSet(describeArea({ area, statedArea }), (size) => ` of ${size}`)}`;
}

function describeSetting(change: ChangeOf<"set">, signed: SignedValues): string {
  const { verb, field, digest, ranks, parcels, ...rest } = change;
  assertAllShown(rest);
  const order = ifSet(ranks, (ids) => `changes the order of the charges to: ${listTerms(ids)}`);
  const land = ifSet(parcels, (all) => `replaces all parcels with: ${all.map(describeParcel).join(", ") || "none"}`);
  const lists = [order, land].filter(Boolean).join("; ");
  if (lists !== "" && field === undefined && digest === undefined) return lists;
  const value = signed.find(digest)?.value;
  const text =
    value === undefined ? ifSet(digest, (hash) => ` to ${describeValue(hash, signed)}`) : `: ${escapeText(value)}`;
  return `${lists && `${lists}; `}sets ${ifSet(field, describeField) || "no field"}${text}`;
}

function describeHolding({ party, joint, ...rest }: Holding, signed: SignedValues): string {
  assertAllShown(rest);
  return `${describeParty(party, signed.nameOf(party))}${ifSet(joint, (number) => ` in joint holding ${number}`)}`;
}

function describeParty(party: RegisterParty, name: string | undefined): string {
  return name === undefined ? party : `${quoteText(name)} (${party})`;
}

function describeField(field: string): string {
  return isNameField(field) ? `the ${field}` : quoteTerm(field);
}

function describeValue(hash: Hash, signed: SignedValues): string {
  return ifSet(signed.find(hash)?.value, quoteText) || `a value that is not shown to you (hash ${hash})`;
}

/** Works on the digits, since a division would round the cents of a large amount. */
export function formatExactAmount(amount: number, currency: string | undefined): string {
  if (currency === undefined) return formatNumber(amount, "en");
  const places = decimalPlacesOf(currency);
  const digits = String(amount).padStart(places + 1, "0");
  const whole = formatNumber(Number(digits.slice(0, digits.length - places)), "en");
  return `${currency} ${whole}${places === 0 ? "" : `.${digits.slice(-places)}`}`;
}

/** In UTC, since the agency's zone is only the notary's word. */
export function formatSecond(seconds: number): string {
  return new Date(seconds * 1000).toISOString().replace("T", " ").replace(".000Z", " UTC");
}

function listTerms(terms: readonly string[]): string {
  return terms.map(quoteTerm).join(", ") || "(none)";
}

function ifSet<T>(value: T | undefined, format: (value: T) => string): string {
  return value === undefined ? "" : format(value);
}
