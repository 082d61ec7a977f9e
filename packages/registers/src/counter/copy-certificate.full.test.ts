/** The certificate of a copy's entry. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { leafHash, openSealedPdf, parseProofFile, sealPdf, sha256 } from "@attestry/core";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { noPdfText, officeAt, startInstruments, textOf } from "../../test-kit/counter.ts";

test("a copy's certificate says that it is a copy, and falls with its sealed original", {
  skip: noPdfText,
}, async (t) => {
  const server = await startTestServer(t);
  const office = officeAt(server.url, await startInstruments(server));
  const permit = testPdf("Permit");
  const claims = { subject: "permit 7", digest: sha256(permit) };
  const { entries } = await server.batch([await server.issuer.statement(claims)]);
  const proof = await server.notary.proofFile(Number(entries[0]?.get("index")));
  const { number } = await office.record(sealPdf(permit, proof), "deed", "WREN", "LARK");
  const copy = openSealedPdf(await office.clerk.paper(number, "stamped-copy")) ?? assert.fail();
  const path = `/v1/entries/${parseProofFile(copy.proof).receipts[0]?.index}/certificate.pdf`;
  const readCertificate = async () => textOf(await (await server.fetch(path)).bytes()).replaceAll(/\s+/g, " ");

  const before = await readCertificate();
  assert.match(before, /On record/);
  assert.match(before, new RegExp(`The maker of a copy of instrument ${number}\\. It did not write`));

  const relation = {
    kind: "revokes",
    target: leafHash(parseProofFile(proof).statement.entry),
    reason: "void",
  } as const;
  await server.batch([await server.issuer.statement({ ...claims, relation })]);
  const after = await readCertificate();
  assert.match(after, /Its original is no longer in force/);
  assert.doesNotMatch(after, /In force|On record/);
});

test("the certificate of a struck lien's copy says that it is void", { skip: noPdfText }, async (t) => {
  const server = await startTestServer(t);
  const { record, clerk } = officeAt(server.url, await startInstruments(server));
  const { number } = await record(testPdf("Lien"), "lien", "PINE", "ACME");
  await clerk.correct(number, { version: 1, note: "Struck", voidedBy: "77", refersOutside: true });
  const copy = openSealedPdf(await clerk.paper(number, "stamped-copy")) ?? assert.fail();
  const path = `/v1/entries/${parseProofFile(copy.proof).receipts[0]?.index}/certificate.pdf`;
  const text = textOf(await (await server.fetch(path)).bytes());
  assert.match(text, /VOID by the court order recorded as 77/);
  assert.doesNotMatch(text, /In force|On record/);
});
