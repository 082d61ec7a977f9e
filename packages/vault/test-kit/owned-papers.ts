/** Gives a notary a register's paper in each state. It uses only routes that version 0.5.0 has too. */
import assert from "node:assert/strict";
import { encodeHex, sha256 } from "@attestry/core";
import { createVaultClient, type NewInstrument } from "@attestry/core/client";
import { testPdf } from "../../core/test-kit/pdf.ts";
import { officeAt, secretArea } from "../../registers/test-kit/counter.ts";
import { createPeople, type People } from "../../registers/test-kit/county.ts";
import { openCourt, type TestCourt } from "../../registers/test-kit/court.ts";
import { appointVitalOfficials, daysAgo, vitalOfficeAt } from "../../registers/test-kit/vital.ts";
import type { TestServer } from "../../server/test-kit/notary.ts";

export type PaperState = "open" | "withheld" | "shielded" | "unrecorded" | "order" | "sealed" | "adopted" | "expunged";

export interface OwnedPapers {
  readonly ids: Readonly<Record<PaperState, string>>;
  readonly people: People;
  readonly court: TestCourt;
}

export const ownedPapersRegisters: readonly string[] = ["instruments", "births", "court-orders"];

/** @param prepare gets each paper as soon as it is stored, before a seal, an adoption or an expungement */
export async function storeOwnedPapers(
  server: TestServer,
  prepare: (id: string) => Promise<unknown>,
  people: People = createPeople(),
): Promise<OwnedPapers> {
  const { url, token } = server;
  async function idAfter(storing: Promise<unknown>): Promise<string> {
    await storing;
    const { id } = (await createVaultClient({ url, token }).find({ limit: 1 })).objects[0] ?? assert.fail();
    await prepare(id);
    return id;
  }
  const counter = officeAt(url, token);
  const record = (kind: string, more?: Partial<NewInstrument>): Promise<string> =>
    idAfter(counter.record(testPdf(kind), kind, "OAK, BEN", "DIAZ, ANA", more));
  const vital = vitalOfficeAt(server, people);
  const court = await openCourt(server, undefined, token);
  await appointVitalOfficials(vital, people);
  await vital.admin.importRecords("births", {
    records: [{ number: "B1", holders: [], fields: { name: "Zelda Quist", "date-of-birth": daysAgo(30) } }],
  });
  const decree = testPdf("Decree for Zelda Quist");
  const { application } = await vital.apply(
    { about: ["births", "B1", "adopt"], set: { name: "Ana Diaz" }, instrument: encodeHex(sha256(decree)) },
    people.judge,
    people.senior,
  );
  const ids = {
    open: await record("deed"),
    withheld: await record("military-discharge"),
    shielded: await record("mortgage", { hidden: [secretArea] }),
    unrecorded: await idAfter(counter.clerk.storeScan(testPdf("Draft"))),
    order: await idAfter(court.enter("PO-1")),
    sealed: await idAfter(court.enter("PO-2")),
    expunged: await idAfter(court.enter("PO-3")),
    adopted: await idAfter(vital.admin.addDocument("births", application, decree, "decree.pdf")),
  };
  assert.equal((await vital.approve("births", application, people.officer)).state, "registered");
  await court.take("PO-2", "seal-record", { change: [{ verb: "add", kind: "seal" }] });
  await court.take("PO-3", "set-aside");
  await court.take("PO-3", "expunge", { change: [{ verb: "add", kind: "expungement" }] }, court.judge, court.clerk);
  return { ids, people, court };
}

/** Blacks out an area of the first page. Returns the copy's id. */
export async function redactPaper({ url, token }: Pick<TestServer, "url" | "token">, id: string): Promise<string> {
  const response = await fetch(`${url}/v1/objects/${id}/redactions`, {
    method: "POST",
    headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
    body: JSON.stringify({ purpose: "for counsel", pages: { areas: [{ ...secretArea, reason: "address" }] } }),
  });
  const lastLine = (await response.text()).trim().split("\n").at(-1) ?? "";
  return JSON.parse(lastLine).release ?? assert.fail(lastLine);
}
