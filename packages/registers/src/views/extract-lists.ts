/** What a paper lists of other records. It is passed on, so it has only what the public may see. */
import type { LaterInstrument, RegisterRecord } from "@attestry/core/client";
import { anonymousViewer } from "../records/audience/viewer.ts";
import type { ExtractLists } from "../records/extracts/issue-extract.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { listLaterInstruments } from "./later-instruments.ts";
import { listParcelIndexes } from "./parcel-instruments.ts";
import { createRegisterView } from "./register-view.ts";

export async function listPublicLaterInstruments(
  context: ReadContext,
  register: string,
  number: string,
): Promise<LaterInstrument[]> {
  const record = await context.reader.readRecord(register, number);
  return record ? listLaterInstruments(context, createRegisterView(context, register, anonymousViewer), record) : [];
}

export async function readExtractLists(context: ReadContext, record: RegisterRecord): Promise<ExtractLists> {
  const { register, number } = record;
  if (context.ruleBook.current(register).rules.kind !== "recorder")
    return { parcelIndexes: await listParcelIndexes(context, record) };
  return { parcelIndexes: [], laterInstruments: await listPublicLaterInstruments(context, register, number) };
}
