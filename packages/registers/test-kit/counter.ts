/** A recorder's office, started from the template of instruments. */
import { execFileSync, spawnSync } from "node:child_process";
import {
  type CounterAnswer,
  type CounterClient,
  createAccessClient,
  createCounterClient,
  createRegisterClient,
  type NewInstrument,
  type RegisterClient,
} from "@attestry/core/client";
import PDFDocument from "pdfkit";
import { finishDocument } from "../../notary/src/pdf/pdf-document.ts";

export const noPdfText: string | false =
  spawnSync("pdftotext", ["-v"]).error !== undefined && "needs pdftotext: apt-get install poppler-utils";

export const textOf = (pdf: Uint8Array): string =>
  String(execFileSync("pdftotext", ["-layout", "-", "-"], { input: pdf }));

/** Where `paper` writes its secret. */
export const secretArea = { page: 1, left: 0.1, top: 0.24, width: 0.8, height: 0.05 } as const;

/** A PDF. The same texts give the same bytes. */
export function paper(title: string, secret = "", pages = 1): Promise<Uint8Array> {
  const doc = new PDFDocument({ info: { CreationDate: new Date(0), Subject: secret } });
  doc.fontSize(20).text(title, 72, 72).fontSize(12).text(secret, 72, 200);
  for (let page = 2; page <= pages; page++) doc.addPage().text(`${title}, continued`);
  return finishDocument(doc);
}

/** Each page has 50 lines of about 80 letters. */
export function createTextPdf(pages: number): Promise<Uint8Array> {
  const document = new PDFDocument({ autoFirstPage: false }).font("Times-Roman").fontSize(11);
  const line = "The grantor conveys to the grantee lot 7 of block 12 in the Riverside Addition, with all rights.\n";
  for (let page = 0; page < pages; page++) document.addPage().text(line.repeat(50));
  return finishDocument(document);
}

export interface Office {
  readonly clerk: CounterClient;
  readonly stranger: CounterClient;
  readonly staff: RegisterClient;
  readonly anybody: RegisterClient;
  record(
    file: Uint8Array,
    kind: string,
    grantor: string,
    grantee: string,
    more?: Partial<NewInstrument>,
  ): Promise<CounterAnswer>;
}

/** Starts the register, under another name if one is given. Returns the token of a registrar. */
export async function startInstruments(
  admin: { readonly url: string; readonly token: string },
  name = "instruments",
): Promise<string> {
  const { url, token } = admin;
  const client = createRegisterClient({ url, token });
  const { rules = "", profile = "" } = (await client.templates()).find((one) => one.name === "instruments") ?? {};
  const named = (text: string): string => JSON.stringify({ ...JSON.parse(text), register: name });
  await client.proposeRules(name, named(rules), named(profile));
  return (await createAccessClient({ url, token }).addToken({ name: "Cleo Clerk", roles: ["registrar"] }))
    .token as string;
}

export function officeAt(url: string, token: string, register = "instruments"): Office {
  const clerk = createCounterClient(register, { url, token });
  return {
    clerk,
    stranger: createCounterClient(register, { url }),
    staff: createRegisterClient({ url, token }),
    anybody: createRegisterClient({ url }),
    async record(file, kind, grantor, grantee, more) {
      const lines = Object.entries({ grantor, grantee }).map(([role, name]) => ({ role, name }));
      return clerk.record({ scan: (await clerk.storeScan(file)).scan, values: { kind }, lines, ...more });
    },
  };
}
