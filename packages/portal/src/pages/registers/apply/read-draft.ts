/** Converts a filled-in form into the change that it requests. */

import { tidyText } from "@attestry/core";
import { createChangeDraft } from "@attestry/core/internal/draft";
import {
  clearOriginal,
  findEndingNotes,
  isExtension,
  lateKind,
  removedValue,
  sealsOriginal,
} from "@attestry/core/internal/register";
import { endOfDay } from "@attestry/core/internal/time-zone";
import {
  type Change,
  findFieldProblem,
  isByName,
  mayNameTaker,
  parseMoney,
  partyField,
  type Share,
} from "@attestry/core/register";
import { timeZone } from "../../../office.ts";
import type { ApplicationDraft, PersonInput } from "./application-draft.ts";
import type { ChangeBuilder, FormContext, RequestedChange } from "./change-builder.ts";
import { readHolders, readParty, readShare } from "./parse-input.ts";
import { isValidParcel, readParcels, readSuccession } from "./read-succession.ts";
import { takerOf } from "./step-forms.ts";

export function readDraft(draft: ApplicationDraft, formContext: FormContext): RequestedChange {
  const builder: ChangeBuilder = {
    ...formContext,
    ...createChangeDraft(),
    draft,
    change: [],
    errors: new Set(),
    partyOf({ code, name }) {
      const isUnkeyed = mayNameTaker(formContext.form.rule) && code.trim() === "" && tidyText(name) !== "";
      return isUnkeyed ? builder.hashValue(partyField, tidyText(name)) : readParty(code);
    },
  };
  const { change, values, errors, form } = builder;
  readOpening(builder);
  readMove(builder);
  change.push(
    ...form.endableIds
      .filter((id) => draft.endedEntryIds.includes(id))
      .map((entry): Change => ({ verb: "end", entry })),
  );
  change.push(...(form.impliedChange ?? []));
  readEntry(builder); // comes after the entries that end, so that a new loan gets the rank of the loan that it pays off
  readParticulars(builder);
  if (form.canReorderCharges && draft.rankedChargeIds.length > 0)
    change.push({ verb: "set", ranks: draft.rankedChargeIds });
  readLinks(builder);
  change.push(...clearOriginal(form.rule, builder.record, change, builder));
  for (const field of findEndingNotes(builder.rules, form.rule, builder.record))
    if (tidyText(draft.fieldValues[field] ?? "") === "") change.push(builder.setField(field, removedValue));
  // A step that can only set fields or add links may have an empty change, as when registering a birth or sealing an
  // order.
  const mustChange =
    form.impliedChange === undefined &&
    form.rule.change.some((allowed) => !/^(set(?! ranks)|link)/.test(allowed) && allowed !== `end ${lateKind}`);
  if (change.length === 0 && errors.size === 0 && mustChange && !form.closesRecord) errors.add("nothing");
  if (form.succession !== undefined) readSuccession(builder);
  else if (form.closesRecord) change.push({ verb: "close" });
  return { change, values, errors };
}

function readParticulars({ form, draft, rules, record, change, errors, setField }: ChangeBuilder): void {
  for (const field of form.settableFields) {
    const value = tidyText(draft.fieldValues[field] ?? "");
    const rule = rules.fields[field];
    if (value !== "") change.push(setField(field, value));
    if (field === "name" && value === "" && sealsOriginal(form.rule)) errors.add("field name");
    if (rule === undefined || value === removedValue) continue;
    const isMissing = rule.required.includes(form.rule.to ?? "") && !record?.fields.some(({ name }) => name === field);
    const isRequired = isMissing || isExtension(rules, form.rule);
    if (value === "" ? isRequired : findFieldProblem(rule, value, Date.now() / 1000, timeZone))
      errors.add(`field ${field}`);
  }
}

function readOpening({ form, draft, change, errors, setPartyName, partyOf }: ChangeBuilder): void {
  if (!form.opensRecord) return;
  const holders = form.hasHolders ? draft.holders : [];
  const parsedHolders = readHolders(holders, partyOf);
  const names = holders.flatMap(({ person }) => {
    const party = readParty(person.code);
    return party === undefined ? [] : setPartyName(party, nameOf(person));
  });
  if (parsedHolders.length < holders.length) errors.add("holders");
  if (!draft.parcels.every(isValidParcel)) errors.add("parcels");
  const parcels = readParcels(draft.parcels);
  change.push(
    {
      verb: "open",
      holders: parsedHolders,
      ...(parcels.length > 0 && { parcels }),
    },
    ...names,
  );
}

function readLinks({ form, draft, change, errors, addLink }: ChangeBuilder): void {
  if (form.linkKind === undefined) return;
  for (const record of readList(draft.links)) {
    if (form.linkKind === "frozen" && !/^[^/]+\/.+$/.test(record)) errors.add("links");
    change.push(addLink(form.linkKind === "frozen" ? "freeze" : form.name, record, form.linkKind === "hidden"));
  }
}

const readList = (text: string): string[] =>
  text
    .split(/[,;\n]/)
    .map(tidyText)
    .filter((item) => item !== "");

function readMove({
  form,
  draft,
  applicant,
  record,
  change,
  errors,
  moveShare,
  moveToSurvivors,
  partyOf,
}: ChangeBuilder): void {
  const giver = draft.giverIndex === "" ? undefined : form.givers[Number(draft.giverIndex)];
  if (giver === undefined) return;
  const { party, joint } = giver;
  const from = { party, ...(joint !== undefined && { joint }) };
  const giverShare = readShare(giver.share) as Share;
  const taker = takerOf(form.rule);
  if (taker === "survivors") {
    change.push(...moveToSurvivors(from, giverShare, record?.holders ?? []));
    return;
  }
  const to = taker === "applicant" ? applicant : partyOf(draft.recipient);
  const share = taker === "applicant" ? giverShare : readShare(draft.share);
  if (to === undefined) errors.add("to");
  if (share === undefined) errors.add("share");
  if (to !== undefined && share !== undefined) change.push(...moveShare(from, to, share, nameOf(draft.recipient)));
  for (const recipient of taker === "named" ? draft.otherRecipients : []) {
    const recipientParty = partyOf(recipient.person);
    const recipientShare = readShare(recipient.share);
    if (recipientParty !== undefined && recipientShare !== undefined)
      change.push(...moveShare(from, recipientParty, recipientShare, nameOf(recipient.person)));
    else if (`${recipient.person.code}${recipient.person.name}${recipient.share}`.trim() !== "") errors.add("alsoTo");
  }
}

function readEntry({ form, draft, rules, record, applicant, change, errors, addEntry, partyOf }: ChangeBuilder): void {
  const { entryKind, entryHolder } = draft;
  const rule = rules.entries[entryKind];
  if (rule === undefined || !form.addableKinds.includes(entryKind)) return;
  const hasNamedHolder = entryHolder.code.trim() !== "" || (mayNameTaker(form.rule) && rule.burdens);
  // A lender or beneficiary is named explicitly. A claim belongs to the applicant. An official's entry has no holder
  // unless one is named.
  const isHeldByApplicant = rule.own || (form.isForParties && rule.unless !== "order");
  const defaultParty = isHeldByApplicant ? applicant : undefined;
  const party = hasNamedHolder && !rule.own ? partyOf(entryHolder) : defaultParty;
  const needsHolder = rule.ranked || rule.unless === "holder" || rule.reserves !== undefined;
  if ((party === undefined && (hasNamedHolder || needsHolder)) || (!hasNamedHolder && rule.burdens))
    errors.add("whose");
  const money = rule.ranked && draft.amount.trim() !== "" ? parseMoney(draft.amount, draft.currency) : undefined;
  if (typeof money === "string") errors.add("amount");
  if (form.isRequest && tidyText(draft.entryText) === "") errors.add("request");
  const name = tidyText(entryHolder.name);
  const entry = {
    kind: entryKind,
    ...(party !== undefined && { party }),
    ...(typeof money === "object" && money),
    ...(draft.entryExpiry !== "" && rule.reserves === undefined && { until: toExpiryTime(draft.entryExpiry) }),
  };
  const isInRecord = [...(record?.holders ?? []), ...(record?.entries ?? [])].some((right) => right.party === party);
  change.push(
    ...addEntry(
      entry,
      { name: (!isByName(party ?? "") && name) || undefined, text: tidyText(draft.entryText) || undefined },
      isInRecord,
    ),
  );
}

/**
 * The end of the entered day in the agency's time zone. Without one, pages use the reader's zone and documents UTC, so
 * the earlier end makes both show the same day.
 */
export function toExpiryTime(day: string): number {
  return Math.min(endOfDay(day, timeZone), endOfDay(day, timeZone ?? "UTC"));
}

const nameOf = ({ name }: PersonInput): string | undefined => tidyText(name) || undefined;
