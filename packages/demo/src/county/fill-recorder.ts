/** The county's recorder: a register started from its template, with fees, an old index and a morning at the counter. */
import { randomInt, randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { createCounterClient, createRegisterClient, type NewInstrument } from "@attestry/core/client";
import type { DemoContext } from "../stage/demo-context.ts";
import { appointOfficers } from "./county-offices.ts";
import { accountNumberArea, renderPaper } from "./county-papers.ts";
import { characterNames, residentNameOf } from "./county-people.ts";
import { type Parcel, parcels } from "./county-survey.ts";
import { eleanorsHouse, firstOwnerNameOf } from "./fill-land.ts";
import { importOrThrow } from "./import-or-throw.ts";
import { bankIndexName, describeInstrument, type Instrument, indexLinesOf, toIndexName } from "./instruments.ts";
import { oldInstruments, toOldRecord } from "./old-index.ts";
import { signIn } from "./passkeys.ts";
import { storePaper } from "./store-paper.ts";
import { waitForMail } from "./wait-for-mail.ts";

const register = "instruments";

/** Fifty cents for each $500 of the price, or part of that. */
const transferTax = {
  label: { en: "Transfer tax", es: "Impuesto de transferencia" },
  for: ["record"],
  when: { kind: ["deed"] },
  amount: 0,
  rate: { unit: 50_000, rounding: "up", brackets: [{ amount: 50 }] },
  waivedBy: ["gift", "government"],
};
const exemptions = {
  gift: { en: "A gift", es: "Una donación" },
  government: { en: "To or from a government", es: "A favor o de parte de un gobierno" },
};

export async function setUpRecorder(context: DemoContext): Promise<void> {
  const client = createRegisterClient(context.getAdminConnection());
  const { rules = "", profile = "" } = (await client.templates()).find(({ name }) => name === register) ?? {};
  const { fees, ...others } = JSON.parse(profile) as { readonly fees: { readonly items: readonly unknown[] } };
  const ownFees = { ...fees, items: [...fees.items, transferTax], exemptions };
  await client.proposeRules(register, rules, JSON.stringify({ ...others, fees: ownFees }));
  await appointOfficers(context, register);
  await importOrThrow(context, register, oldInstruments.map(toOldRecord));
  writeFileSync(context.resolvePath("files/deed-to-record.pdf"), (await createSampleScan()).bytes);
}

/** An import takes no images, so the scans of old deeds go into the vault, each under its instrument's number. */
export async function storeOldScans(context: DemoContext): Promise<void> {
  const connection = context.getAdminConnection();
  for (const instrument of oldInstruments.filter(({ kind }) => kind === "deed").slice(0, 3)) {
    const { number, day } = instrument;
    const paper = { ...describeInstrument(instrument), date: new Date(`${day}T18:00:00Z`) };
    const filing = { subject: number, fileName: `deed-${number}.pdf`, purpose: "Scanning the old books" };
    await storePaper(context, connection, "recorder", paper, filing);
  }
}

/** Eleanor Whitfield asks for alerts on her name, and gets one: somebody records a deed that she never signed. */
export async function sendFraudAlert(context: DemoContext): Promise<void> {
  const address = "eleanor.whitfield@example.org";
  const client = createRegisterClient({ url: context.getAdminConnection().url });
  await client.followName(register, address, characterNames.eleanor);
  await client.confirmMail(await waitForMail(context, address, /#confirm=(\S+)/));
  const [grantor, grantee] = [toIndexName(characterNames.eleanor), toIndexName(characterNames.insider)];
  const gift = { exemptions: [{ name: "gift", reason: "No money was paid." }] };
  await (await openCounter(context)).record({ kind: "deed", grantor, grantee, parcel: eleanorsHouse }, gift);
  await waitForMail(context, address, /(\/records\/)/);
}

interface Counter {
  /** Returns the instrument's number. */
  record(instrument: Instrument, details?: Partial<NewInstrument>): Promise<string>;
  reject(reason: string): Promise<unknown>;
}

async function openCounter(context: DemoContext): Promise<Counter> {
  const counter = createCounterClient(register, await signIn(context, "deputy"));
  return {
    async record(instrument, details) {
      const { kind, dollars } = instrument;
      const { scan } = await counter.storeScan(await renderPaper(describeInstrument(instrument)));
      const price = kind === "deed" && dollars !== undefined && { price: 100 * dollars };
      return (await counter.record({ scan, values: { kind }, lines: indexLinesOf(instrument), ...price, ...details }))
        .number;
    },
    reject: (reason) => counter.reject({ reason, request: randomUUID() }),
  };
}

/** What the counter has taken in by ten in the morning. */
export async function recordMorning(context: DemoContext): Promise<void> {
  const counter = await openCounter(context);
  const sale = { ...createSale(), dollars: 264_500 };
  const { grantor: seller, grantee: buyer, parcel } = sale;
  await counter.record(sale);
  await counter.record(
    { kind: "mortgage", grantor: buyer, grantee: bankIndexName, parcel, dollars: 211_000 },
    { hidden: [accountNumberArea] },
  );
  await counter.reject("The description of the land is missing.");
  await counter.record({ kind: "release", grantor: bankIndexName, grantee: seller, parcel });
  await counter.record({ ...createSale(), kind: "lien", grantee: "QUARRY ROOFING LLC", dollars: 8400 });
  await counter.record({ ...createSale(), kind: "easement", grantee: "PRAIRIE ELECTRIC COOPERATIVE" });
}

/** The county goes on living, so a demo that is started on a later day has its morning too. */
export async function recordMorningIfMissing(context: DemoContext): Promise<void> {
  const { counts } = await createRegisterClient(context.getAdminConnection()).counts(register);
  if (counts.length === 0) await recordMorning(context);
}

export function createSale(): Instrument {
  const parcel = parcels.filter(({ address }) => address.endsWith("Hill Road"))[randomInt(25)] as Parcel;
  const grantee = toIndexName(residentNameOf(parcels.length + randomInt(400)));
  return { kind: "deed", grantor: toIndexName(firstOwnerNameOf(parcel)), grantee, parcel };
}

export interface SampleScan {
  /** A PDF. */
  readonly bytes: Uint8Array;
  readonly grantor: string;
  readonly grantee: string;
  readonly parcel: string;
  /** The price, which the counter asks for to work out the transfer tax. */
  readonly dollars: number;
}

/** A deed for the counter. Each is another file, since the counter records no file twice. */
export async function createSampleScan(): Promise<SampleScan> {
  const deed = { ...createSale(), dollars: 1000 * randomInt(180, 340) };
  const { grantor, grantee, parcel, dollars } = deed;
  return { bytes: await renderPaper(describeInstrument(deed)), grantor, grantee, parcel: parcel.number, dollars };
}
