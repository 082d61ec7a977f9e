/** Builds the requested change from the options of `attestry register apply`. */

import { AttestryError, tidyText } from "@attestry/core";
import type { RegisterRecord, RegisterValue } from "@attestry/core/client";
import { parseTypedArea, squareMetersOf } from "@attestry/core/internal/area";
import { type ChangeDraft, createChangeDraft } from "@attestry/core/internal/draft";
import { clearOriginal, lateKind } from "@attestry/core/internal/register";
import {
  buildSuccession,
  type Change,
  type Holder,
  hidesLink,
  type Money,
  mayNameTaker,
  type Parcel,
  parseMoney,
  partyField,
  type RegisterParty,
  type StepRule,
  type Successor,
} from "@attestry/core/register";
import { formatReason, isReason, parseShare, type Reason, type Share } from "@attestry/intake";
import { parseWholeNumber } from "../settings/cli-settings.ts";
import { findHolder } from "./find-holder.ts";
import { parseParty } from "./parse-party.ts";
import { parseEntryEnd } from "./parse-until.ts";

export interface ChangeOptions {
  readonly from?: string;
  readonly to?: string;
  readonly share?: string;
  readonly and?: readonly string[];
  readonly add?: string;
  readonly for?: string;
  readonly forName?: string;
  readonly amount?: string;
  readonly until?: string;
  /** The agency's, for a day in `until`. Default: UTC. */
  readonly timeZone?: string | undefined;
  readonly text?: string;
  readonly name?: string;
  readonly end?: readonly string[];
  readonly set?: readonly string[];
  readonly parcel?: readonly string[];
  readonly link?: readonly string[];
  readonly ranks?: readonly string[];
  readonly into?: readonly string[];
  readonly with?: readonly string[];
  readonly holds?: readonly string[];
}

/** The record that a change applies to. Version 0 means that the record does not exist yet. */
export type CurrentRecord = Pick<RegisterRecord, "number" | "version" | "holders" | "entries" | "parcels"> &
  Partial<Pick<RegisterRecord, "fields">>;

export interface RequestedChange {
  readonly change: readonly Change[];
  /** The values whose hashes are in the change. */
  readonly values: readonly RegisterValue[];
}

/** The inputs of a step besides the options. */
export interface StepContext {
  /** The step's name in the rule file. */
  readonly name: string;
  readonly rule: StepRule;
  readonly record: CurrentRecord;
  /** The records that `--with` names. The step closes them together with its own record. */
  readonly otherRecords: readonly CurrentRecord[];
}

/** @throws USAGE when the options do not say what to do, or name nobody on the record */
export function buildChange(
  rawOptions: ChangeOptions,
  { name, rule, record, otherRecords }: StepContext,
): RequestedChange {
  const draft = createChangeDraft((value, field) => {
    if (tidyText(value) !== "") return tidyText(value);
    throw new AttestryError("USAGE", `The value for "${field}" is blank. Give one, or leave out its option.`);
  });
  const partyFromName = (partyName: string): RegisterParty => draft.hashValue(partyField, partyName);
  const options = withOnlyHolder(
    mayNameTaker(rule) ? withPartiesByName(rawOptions, partyFromName) : rawOptions,
    rule,
    record,
  );
  const closesRecord = record.version > 0 && rule.change.includes("close");
  const readHolderChanges = (): readonly Change[] => {
    if (record.version === 0) return readNewRecord(options, draft);
    if (rule.checks.includes("survivors") && options.from !== undefined && options.to === undefined)
      return readSurvivorMoves(record, options.from, draft);
    return readMove(options, rule.replaces ? withEntryPartiesAsHolders(record) : record, draft);
  };
  const change = [
    ...readHolderChanges(),
    ...(closesRecord ? readSuccession(options, [record, ...otherRecords]) : []),
    ...(closesRecord && options.into !== undefined ? [] : (options.end ?? [])).map(
      (entry): Change => ({ verb: "end", entry }),
    ),
    // The new entry comes after the entries that end, so that a new loan gets the rank of the loan that it pays off.
    ...readNewEntry(options, record, draft),
    ...(options.set ?? []).map((text) => draft.setField(...readPair("--set", "NAME=VALUE", text))),
    ...(options.link ?? []).map((text) => draft.addLink(...readPair("--link", "KIND=RECORD", text), hidesLink(rule))),
    ...(options.ranks === undefined || options.into !== undefined
      ? []
      : [{ verb: "set", ranks: options.ranks } as const]),
  ];
  change.push(...clearOriginal(rule, { fields: [], ...record }, change, draft));
  // A step such as a late registration has an effect even if the record has no entry for it to end.
  const isEmpty =
    change.length === 0 &&
    options.end === undefined && // an order's step ends all entries of a kind, and there may be none
    !rule.change.includes(`end ${lateKind}`) &&
    rule.change.some((allowed) => !/^(set|link)/.test(allowed));
  if (!isEmpty) return { change, values: draft.values };
  const allowedChanges = rule.change.join(", ");
  throw new AttestryError(
    "USAGE",
    `Specify what to change: the change type "${name}" may ${allowedChanges}. See attestry register apply --help.`,
  );
}

/**
 * Creates parties for recipients and lenders who have no key and are given by name, with `--name`, `--for-name` or
 * `--and =SHARE=NAME`.
 */
function withPartiesByName(options: ChangeOptions, partyFromName: (name: string) => RegisterParty): ChangeOptions {
  const { name, forName, and = [], ...rest } = options;
  return {
    ...rest,
    and: and.map((text) =>
      text.replace(/^=([^=]+)=(.+)$/s, (_, share, partyName) => `${partyFromName(partyName)}=${share}`),
    ),
    ...(name !== undefined && (options.to === undefined ? { to: partyFromName(name) } : { name })),
    ...(forName !== undefined && (options.for === undefined ? { for: partyFromName(forName) } : { forName })),
  };
}

/**
 * Defaults `--from` to the record's only holder, since an heir or a buyer may not see the holder's name. With `--add`
 * and no `--for`, `--to` means the new entry's party, so nothing is transferred.
 */
function withOnlyHolder(options: ChangeOptions, { change, replaces }: StepRule, record: CurrentRecord): ChangeOptions {
  const [holder, secondHolder] = (replaces ? withEntryPartiesAsHolders(record) : record).holders;
  const isMove =
    change.includes("move") && options.to !== undefined && (options.add === undefined || options.for !== undefined);
  return isMove && holder !== undefined && secondHolder === undefined ? { from: holder.party, ...options } : options;
}

export function readPair(option: string, form: string, text: string): readonly [string, string] {
  const [, name, value] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
  if (name !== undefined && value !== undefined) return [name, value];
  throw new AttestryError("USAGE", `${option} takes ${form}, not "${text}".`);
}

/**
 * Closes the records and opens their successors, with the same holders and all entries except those that `--end`
 * releases.
 */
function readSuccession(
  { into = [], holds = [], ranks = [], end = [] }: ChangeOptions,
  closedRecords: readonly CurrentRecord[],
): readonly Change[] {
  const keyByRecord = new Map(holds.map((text) => readPair("--holds", "RECORD=KEY", text)));
  const endedEntries = end.map((text) => text.split("@") as [entry: string, record?: string]);
  const successors = into.map((text): Successor => {
    const [, number = text, parcels] = /^([^=]+)=(.*)$/.exec(text) ?? [];
    const key = keyByRecord.get(number);
    keyByRecord.delete(number);
    return {
      number,
      ...(key !== undefined && { holders: [{ party: parseParty(key, "--holds"), share: [1, 1] }] }),
      ...(parcels !== undefined && { parcels: parcels.split(",").map(readParcel) }),
      released: endedEntries.flatMap(([entry, recordNumber = number]) => (recordNumber === number ? entry : [])),
    };
  });
  const [unknownRecord] = keyByRecord.keys();
  if (unknownRecord !== undefined)
    throw new AttestryError("USAGE", `--holds names ${unknownRecord}, which --into does not open.`);
  const unmatchedEnd = endedEntries.find(
    ([, recordNumber]) => recordNumber !== undefined && !successors.some(({ number }) => number === recordNumber),
  );
  if (unmatchedEnd !== undefined && into.length > 0)
    throw new AttestryError("USAGE", `--end names ${unmatchedEnd[1]}, which --into does not open.`);
  return buildSuccession(
    closedRecords.map((record) => ({ ...record, holders: record.holders.map(toHolder) })),
    successors,
    ranks,
  );
}

function toHolder({ party, share, joint }: RegisterRecord["holders"][number]): Holder {
  return { party, share: parseShare(share) as Share, ...(joint !== undefined && { joint }) };
}

/** A parcel's number, with its area after a colon. "12:3a" is all number, and so is "12:3.01:", without the last colon. */
function readParcel(text: string): Parcel {
  const [, number = text, areaText] = /^(.+): ?([\d.,]+(?:[ a-z].+)?)?$/i.exec(text) ?? [];
  if (areaText === undefined) return { number };

  const area = parseTypedArea(areaText);
  if (area !== undefined && squareMetersOf(area) > 0) return { number, ...area };
  throw new AttestryError(
    "USAGE",
    `"${areaText}" is not an area such as 660, "5000 sq ft" or "0.5 acres". If it is part of the parcel's number, write "${text}:".`,
  );
}

/** A new record, held by the party in `--to`. */
function readNewRecord({ from, to, add, name, parcel }: ChangeOptions, draft: ChangeDraft): Change[] {
  if (from !== undefined)
    throw new AttestryError("USAGE", "There is no such record yet, so no one can give a share of it.");
  const parcels = parcel === undefined ? {} : { parcels: parcel.map(readParcel) };
  if (to === undefined || add !== undefined) return [{ verb: "open", holders: [], ...parcels }];
  const party = parseParty(to, "--to");
  return [{ verb: "open", holders: [{ party, share: [1, 1] }], ...parcels }, ...draft.setPartyName(party, name)];
}

/**
 * Lists the parties of entries as holders too, with the share 1/1. A step that replaces a party's key can then find
 * any party of the record among its holders.
 */
function withEntryPartiesAsHolders(record: CurrentRecord): CurrentRecord {
  const parties = new Set(record.holders.map(({ party }) => party));
  const entryParties = record.entries.flatMap(({ party, name }) => {
    if (party === undefined || parties.has(party)) return [];
    parties.add(party);
    return [{ party, share: "1/1", ...(name !== undefined && { name }) }];
  });
  const holders = record.holders.map(({ joint: _, ...holder }) => holder);
  return { ...record, holders: [...holders, ...entryParties] };
}

function readMove(
  { from, to, share, and = [], add, for: beneficiary, name }: ChangeOptions,
  record: CurrentRecord,
  draft: ChangeDraft,
): Change[] {
  if (from === undefined) {
    if (and.length === 0 && (to === undefined || (add !== undefined && beneficiary === undefined))) return [];
    throw new AttestryError("USAGE", "--to says who receives a share; --from says who gives it.");
  }
  if (to === undefined) throw new AttestryError("USAGE", "--from says who gives a share; --to says who receives it.");
  const giver = findHolder(record, from);
  if (and.length > 0 && share === undefined)
    throw new AttestryError("USAGE", "With --and, give the share that --to receives: --share 1/2.");
  const moveShare = (
    option: string,
    key: string,
    movedShare: Share | Reason,
    partyName: string | undefined,
  ): Change[] => {
    if (isReason(movedShare))
      throw new AttestryError("USAGE", `${option === "--to" ? "--share" : option}: ${formatReason(movedShare)}.`);
    return draft.moveShare(giver.holding, parseParty(key, option), movedShare, partyName);
  };
  const otherMoves = and.flatMap((text) => {
    const [key, rest] = readPair("--and", "KEY=SHARE or KEY=SHARE=NAME", text);
    const [shareText = "", partyName] = rest.split(/=(.*)/s);
    return moveShare("--and", key, parseShare(shareText), partyName);
  });
  return [...moveShare("--to", to, share === undefined ? giver.share : parseShare(share), name), ...otherMoves];
}

function readSurvivorMoves(record: CurrentRecord, deceased: string, draft: ChangeDraft): Change[] {
  const { holding, share } = findHolder(record, deceased);
  const moves = holding.joint === undefined ? [] : draft.moveToSurvivors(holding, share, record.holders);
  if (moves.length > 0) return moves;
  throw new AttestryError(
    "USAGE",
    `--from: "${deceased}" holds nothing jointly with others. Apply for an inheritance.`,
  );
}

function readNewEntry(options: ChangeOptions, record: CurrentRecord, draft: ChangeDraft): Change[] {
  const { from, add, amount, until } = options;
  if (add === undefined && options.text !== undefined)
    throw new AttestryError("USAGE", "--text is the text of a new entry. Name its kind with --add.");
  if (add === undefined) return [];
  const expiryTime = until === undefined ? undefined : parseEntryEnd(until, options.timeZone);
  // With --from, a share is transferred: --to and --name then mean the share's recipient, not the new entry's party.
  const [to, name] = from === undefined ? [options.to, options.name] : [];
  const key = options.for ?? to;
  const entryName = options.forName ?? name;
  const party = key === undefined ? undefined : parseParty(key, options.for === undefined ? "--to" : "--for");
  const entry = {
    kind: add,
    ...(party && { party }),
    ...(amount !== undefined && readAmount(amount)),
    ...(expiryTime !== undefined && { until: expiryTime }),
  };
  const isPartyOnRecord = [...record.holders, ...record.entries].some((item) => item.party === party);
  return draft.addEntry(entry, { name: entryName, text: options.text }, isPartyOnRecord);
}

/** A bare integer is in minor units of an unspecified currency. With a currency, it is an ordinary amount. */
function readAmount(text: string): Money {
  if (/^\d+$/.test(text)) return { amount: parseWholeNumber(text, "--amount", 0, 999_999_999_999_999) };
  const money = parseMoney(text);
  if (typeof money === "object") return money;
  throw new AttestryError("USAGE", `--amount: "${text}" ${formatReason([`amount-${money}`])}.`);
}
