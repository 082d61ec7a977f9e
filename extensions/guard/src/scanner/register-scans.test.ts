import assert from "node:assert/strict";
import { before, describe, type TestContext, test } from "node:test";
import { AttestryError } from "@attestry/core";
import type { EntrySummary } from "@attestry/core/client";
import { hashDocument } from "@attestry/core/row";
import { createSuiteScope } from "../../../../packages/files/test-kit/suite-scope.ts";
import { createSampleGuard, editState, type SampleGuard } from "../../test-kit/sample-guard.ts";
import { findNewestLoggedHash, readLoggedScan, registerScans, signScan } from "./register-scans.ts";
import { readScan } from "./state/stored-scans.ts";

describe("a guard with three scans", () => {
  let guard: SampleGuard;
  const scope = createSuiteScope();
  before(async () => {
    guard = await createSampleGuard(scope);
    for (let scans = 0; scans < 3; scans++) await guard.scan();
  });
  const register = (issuer = guard.notary.issuer) => registerScans(guard.state, issuer);
  const logged = (number?: number) => readLoggedScan(guard.state, guard.notary.client, number);
  const entry = (index: number): EntrySummary => guard.notary.entries[index] ?? assert.fail();
  const hashes = (): string[] => guard.notary.entries.map(({ hash }) => hash);
  /** Until the test ends, the log has only its first entries, and then the further ones. */
  function editLog(t: TestContext, kept: number, ...further: EntrySummary[]): void {
    const { entries } = guard.notary;
    const removed = entries.splice(kept, Number.POSITIVE_INFINITY, ...further);
    t.after(() => entries.splice(kept, Number.POSITIVE_INFINITY, ...removed));
  }
  const foreign = "f".repeat(64);

  test("finds its newest scan behind entries of another type, issuer or guard", async (t) => {
    const others = [{ contentType: "text/plain" }, { issuer: "stranger" }, { subject: "another guard" }];
    editLog(t, 3, ...others.map((other) => ({ ...entry(2), hash: foreign, ...other })));
    assert.equal(await findNewestLoggedHash(guard.notary.issuer, "county"), entry(2).hash);
  });

  test("finds no scan in a log that has only other entries of its subject", async (t) => {
    editLog(t, 0, { ...entry(0), contentType: "text/plain" });
    assert.equal(await findNewestLoggedHash(guard.notary.issuer, "county"), undefined);
  });

  test("takes an empty page for the end of the log", async (t) => {
    t.mock.method(guard.notary.client, "find", async () => ({ entries: [], next: "0" }), { times: 1 });
    assert.equal(await findNewestLoggedHash(guard.notary.issuer, "county"), undefined);
  });

  test("registers nothing again that the log has", async (t) => {
    const { mock } = t.mock.method(guard.notary.client, "register");
    assert.equal((await register())?.number, 3);
    assert.equal(mock.callCount(), 0);
  });

  for (const kept of [0, 1, 2])
    test(`registers the scans after the first ${kept} again, in order, if the log lost them`, async (t) => {
      const all = hashes();
      editLog(t, kept);
      await register();
      assert.deepEqual(hashes(), all);
    });

  test("learns the entry of a scan whose registration was not answered", async (t) => {
    editState(t, guard.state, "UPDATE scans SET entry = NULL WHERE number = 3");
    assert.equal((await register())?.entry, 2);
  });

  test("refuses to go on from an older copy of its state", async (t) => {
    for (const kept of [2, 0]) {
      if (kept === 2) editState(t, guard.state);
      guard.state.db.exec(`DELETE FROM scans WHERE number > ${kept}`);
      await assert.rejects(register(), { code: "VERIFY_AUDIT", message: /the log has a newer scan/ });
    }
    assert.equal(hashes().length, 3);
  });

  test("refuses to register a chain in which a scan was replaced by another signed one", async (t) => {
    editState(t, guard.state);
    editLog(t, 1);
    const { texts, time } = readScan(guard.state, 2);
    const document = texts.document.replace(time, "2001-01-01T00:00:00.000Z");
    const statement = await signScan(guard.notary.issuer, "county", hashDocument(document));
    guard.state.db.prepare("UPDATE scans SET document = ?, statement = ? WHERE number = 2").run(document, statement);
    await assert.rejects(register(), { code: "VERIFY_AUDIT", message: /scan 2 was replaced/ });
    assert.equal(hashes().length, 1);
  });

  test("refuses the key of another issuer", async (t) => {
    const { mock } = t.mock.method(guard.notary.client, "register");
    const stranger = { ...guard.notary.issuer, issuer: "stranger" };
    await assert.rejects(register(stranger), { code: "USAGE", message: /signed by clerk, not by stranger/ });
    assert.equal(mock.callCount(), 0);
  });

  test("passes on the notary's refusal, with advice if there is some, and notes no entry", async (t) => {
    editState(t, guard.state, "UPDATE scans SET entry = NULL WHERE number = 3");
    editLog(t, 2);
    const [error, explained] = [new AttestryError("POLICY_FORBIDDEN"), new AttestryError("USAGE", "Enroll the key.")];
    const { mock } = t.mock.method(guard.notary.client, "register", async () => [{ error }]);
    await assert.rejects(register(), error);
    await assert.rejects(register({ ...guard.notary.issuer, explainRefusal: () => explained }), explained);
    mock.mockImplementation(async () => []);
    await assert.rejects(register(), /gave no answer/);
    assert.equal(readScan(guard.state, 3).entry, undefined);
  });

  test("proves from the newest scan, or from any that is named", async () => {
    for (const number of [undefined, 1, 3]) assert.equal((await logged(number)).entry, (number ?? 3) - 1);
    for (const number of [0, 4]) await assert.rejects(logged(number), { code: "USAGE", message: /The newest is 3/ });
  });

  test("proves from no scan that is still to be registered", async (t) => {
    editState(t, guard.state, "UPDATE scans SET entry = NULL WHERE number > 1");
    editLog(t, 1);
    assert.equal((await logged()).number, 1);
    await assert.rejects(logged(2), { code: "USAGE", message: /The newest is 1/ });
  });

  test("proves from an older copy of its state only a scan that is named", async (t) => {
    editState(t, guard.state, "DELETE FROM scans WHERE number = 3");
    await assert.rejects(logged(), { code: "VERIFY_AUDIT" });
    assert.equal((await logged(2)).number, 2);
  });

  for (const member of ["hash", "issuer"] as const)
    test(`proves from no scan whose entry has another ${member}`, async (t) => {
      t.mock.property(entry(0), member, foreign);
      await assert.rejects(logged(1), { code: "VERIFY_AUDIT", message: /scan 1 is not the log's/ });
    });

  for (const noted of [0, 9])
    test(`proves from a scan to which another copy of the notary gave entry ${noted}`, async (t) => {
      editState(t, guard.state, `UPDATE scans SET entry = ${noted} WHERE number = 2`);
      assert.equal((await logged(2)).entry, 1);
    });

  test("advises a scan, and no new beginning, if a restored log lacks the scan that is named", async (t) => {
    editLog(t, 1);
    await assert.rejects(logged(2), { code: "USAGE", message: /lacks scan 2.*attestry guard scan county/ });
  });

  test("proves from no earlier scan that has lost its entry", async (t) => {
    editState(t, guard.state, "UPDATE scans SET entry = NULL WHERE number = 1");
    await assert.rejects(logged(1), { code: "VERIFY_AUDIT" });
  });
});

test("nothing is proved before the first scan", async (t) => {
  const { state, notary } = await createSampleGuard(t);
  for (const number of [undefined, 1])
    await assert.rejects(readLoggedScan(state, notary.client, number), {
      code: "USAGE",
      message: /No scan is registered/,
    });
});

test("an issuer's certificate goes with each scan", async (t) => {
  const guard = await createSampleGuard(t);
  const certificate = Buffer.from("the clerk's certificate");
  Object.assign(guard.notary.issuer, { chain: [certificate] });
  await guard.scan();
  assert.ok(Buffer.from(await guard.notary.client.proofFile(0)).includes(certificate));
});
