/** A court whose judge and clerk take steps on orders, and an officer who checks their papers. */
import assert from "node:assert/strict";
import { encodeHex, sha256 } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { type JudgedContent, judgeContent, reachNotary } from "@attestry/core/client/judge";
import { contentOf } from "@attestry/core/internal/judge";
import { findAddresses } from "../../core/src/document/pdf/find-addresses.ts";
import type { TestServer } from "../../server/test-kit/notary.ts";
import { paper } from "./counter.ts";
import { countyAt, opening, type Request } from "./county.ts";
import { clientOf, createPerson, type Person, tokenWith } from "./register.ts";

export const register = "court-orders";

export const caption = {
  court: "District Court of Kent County",
  "case-number": "26-PO-0117",
  petitioner: "Marisol Quenby",
  respondent: "Dale Thorvald",
  judge: "Hon. Ana Ruiz",
  "order-type": "protective order",
} as const;

type StepDetails = Pick<Request, "set" | "change"> & { readonly document?: Uint8Array };

export interface TestCourt {
  readonly judge: Person;
  readonly clerk: Person;
  /** Registers the step, with a document that the office stores. Resolves to that document. */
  take(number: string, step: string, details?: StepDetails, ...signers: Person[]): Promise<Uint8Array>;
  enter(number: string, set?: Request["set"]): Promise<Uint8Array>;
  issueCopy(number: string): Promise<Uint8Array>;
}

/** @param people the judge and the clerk, if they are in office already */
export async function openCourt(
  server: TestServer,
  people?: Pick<TestCourt, "judge" | "clerk">,
  registrarToken?: string,
): Promise<TestCourt> {
  const { judge, clerk } = people ?? { judge: createPerson(), clerk: createPerson() };
  const county = countyAt(server);
  if (people === undefined)
    await county.admin.proposeOfficials(register, { judge: [judge.party], clerk: [clerk.party] });
  const registrar = createRegisterClient({
    url: server.url,
    token: registrarToken ?? (await tokenWith(server, "registrar")),
  });
  const take: TestCourt["take"] = async (number, step, { document, ...details } = {}, first = judge, ...others) => {
    const content = document ?? (await paper(`${step} ${number} ${crypto.randomUUID()}`));
    const request = { about: [register, number, step], instrument: encodeHex(sha256(content)), ...details } as const;
    const { state, message, application } = await county.apply(request, first, ...others);
    assert.equal(state, "registered", `${step}: ${message}`);
    if (step !== "expunge") await clientOf(server, first).addDocument(register, application, content, "order.pdf");
    return content;
  };
  return {
    judge,
    clerk,
    take,
    enter: (number, set) => take(number, "enter", { change: [opening], set: { ...caption, ...set } }),
    issueCopy: (number) => registrar.orderCopy(register, number),
  };
}

/** The address in the QR code of a certified copy. */
export function codeAddressOf(copy: Uint8Array): URL {
  const [link] = findAddresses(copy);
  assert.ok(link);
  return new URL(link.address);
}

/** Judges a file, or the code of a copy, as somebody without an account. */
export async function judgeAsOfficer(
  server: Pick<TestServer, "url">,
  exhibit: Uint8Array | URL,
  proof?: Uint8Array,
): Promise<JudgedContent> {
  const connection = await reachNotary({ url: server.url });
  const context = { pins: { list: () => [], add() {} }, reach: async () => connection };
  if (exhibit instanceof Uint8Array)
    return judgeContent({ digest: sha256(exhibit), content: contentOf(exhibit), proof }, context);
  return judgeContent({ copy: { register, record: "", order: exhibit.searchParams.get("order") ?? "" } }, context);
}
