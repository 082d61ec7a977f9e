/** The county's recorder: a register started from its template, with an old index and a morning at the counter. */
import { randomInt } from "node:crypto";
import { writeFileSync } from "node:fs";
import { buffer } from "node:stream/consumers";
import { createCounterClient, createRegisterClient, type NewInstrument, type OldRecord } from "@attestry/core/client";
import PDFDocument from "pdfkit";
import type { DemoContext } from "../stage/demo-context.ts";
import { residentNameOf } from "./county-people.ts";
import { type Parcel, parcels } from "./county-survey.ts";

const registerName = "instruments";
const bankName = "LARKSPUR SAVINGS";

/** As an index writes a name: ALVAREZ, MARIA. */
const toIndexName = (resident: number): string =>
  residentNameOf(resident).toUpperCase().split(" ").reverse().join(", ");

interface Instrument {
  readonly kind: "deed" | "mortgage" | "release";
  readonly grantor: string;
  readonly grantee: string;
  readonly parcel: Parcel;
}

const verbs = { deed: "conveys", mortgage: "mortgages", release: "releases" } as const;

const indexLinesOf = ({ grantor, grantee, parcel }: Instrument): NewInstrument["lines"] =>
  Object.entries({ grantor, grantee, parcel: parcel.number }).map(([role, name]) => ({ role, name }));

function renderPdf({ kind, grantor, grantee, parcel }: Instrument): Promise<Uint8Array> {
  const doc = new PDFDocument({ size: "LETTER" }).font("Times-Roman");
  doc.fontSize(22).text(kind.toUpperCase(), 72, 90).fontSize(12).text("Larkspur County (invented for a demo)");
  doc.text(`${grantor} ${verbs[kind]} to ${grantee} the land at ${parcel.address}, parcel ${parcel.number}.`, 72, 160);
  doc.text("The grantor's account: 0000-1234-5678", 72, 240).text(`Signed: ${grantor}`, 72, 300);
  doc.end();
  return buffer(doc);
}

export interface SampleScan {
  /** A PDF. */
  readonly bytes: Uint8Array;
  readonly grantor: string;
  readonly grantee: string;
  readonly parcel: string;
}

/** A deed for the counter. Each is another file, since the counter records no file twice. */
export async function createSampleScan(): Promise<SampleScan> {
  const parcel = parcels[randomInt(parcels.length)] as Parcel;
  const [grantor, grantee] = [toIndexName(parcels.indexOf(parcel)), toIndexName(parcels.length + randomInt(400))];
  return {
    bytes: await renderPdf({ kind: "deed", grantor, grantee, parcel }),
    grantor,
    grantee,
    parcel: parcel.number,
  };
}

export async function fillRecorder(context: DemoContext): Promise<void> {
  const client = createRegisterClient(context.getAdminConnection());
  const counter = createCounterClient(registerName, context.getAdminConnection());
  const { rules = "", profile } = (await client.templates()).find(({ name }) => name === registerName) ?? {};
  await client.proposeRules(registerName, rules, profile);
  const deedAt = (index: number): Instrument => ({
    kind: "deed",
    grantor: toIndexName(2 * index),
    grantee: toIndexName(2 * index + 1),
    parcel: parcels[index] as Parcel,
  });
  const records = Array.from(
    { length: 20 },
    (_, index): OldRecord => ({
      number: `${2000 + index}-000${100 + 7 * index}`,
      holders: [],
      entries: indexLinesOf(deedAt(index)).map(({ role, name }) => ({ kind: role, name })),
      fields: { kind: "deed", recorded: `${2000 + index}-05-1${index % 10}` },
    }),
  );
  await client.importRecords(registerName, { records });

  async function recordInstrument(instrument: Instrument, overrides: Partial<NewInstrument> = {}): Promise<string> {
    const { scan } = await counter.storeScan(await renderPdf(instrument));
    return (
      await counter.record({ scan, values: { kind: instrument.kind }, lines: indexLinesOf(instrument), ...overrides })
    ).number;
  }

  const { grantee: buyer, parcel } = deedAt(20);
  await recordInstrument(deedAt(20));
  const accountNumberArea = { page: 1, left: 0.1, top: 0.295, width: 0.5, height: 0.03 };
  const mortgage = await recordInstrument(
    { kind: "mortgage", grantor: buyer, grantee: bankName, parcel },
    { hidden: [accountNumberArea] },
  );
  await counter.reject({ reason: "The description of the land is missing.", request: "demo" });
  await recordInstrument({ kind: "release", grantor: bankName, grantee: buyer, parcel }, { refers: [mortgage] });
  writeFileSync(context.resolvePath("files/deed-to-record.pdf"), await renderPdf(deedAt(21)));
}
