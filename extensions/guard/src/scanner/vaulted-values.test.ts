import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { before, describe, test } from "node:test";
import { AttestryError, decodeUtf8, encodeUtf8 } from "@attestry/core";
import { createSuiteScope } from "../../../../packages/files/test-kit/suite-scope.ts";
import { createSampleGuard, deeds, type SampleGuard } from "../../test-kit/sample-guard.ts";
import { moveToVault, readStoredValues } from "./vaulted-values.ts";

const withVault = { keep: true, vault: "land-records" };
const keptValues = ({ state }: SampleGuard): string[] =>
  state.db
    .prepare("SELECT kept FROM earlier")
    .all()
    .map(({ kept }) => kept as string);

describe("a value that is no longer current", () => {
  let guard: SampleGuard;
  const scope = createSuiteScope();
  before(async () => {
    guard = await createSampleGuard(scope, withVault, `CREATE TABLE agents (name TEXT PRIMARY KEY); ${deeds}`);
    await guard.scan();
    await guard.scan("UPDATE deeds SET owner = 'Cy Reed' WHERE id = 1");
  });
  const stored = () => guard.notary.objects[0] ?? assert.fail("nothing is in the vault");
  const read = (text: string) => readStoredValues(text, guard.notary.issuer.vault, "a title search");

  test("goes to the vault under the record class, and current values do not", () => {
    assert.deepEqual([guard.notary.objects.length, guard.notary.warnings], [1, []]);
    assert.equal(stored().recordClass, "land-records");
    const { salt: _, format: __, ...content } = JSON.parse(decodeUtf8(stored().content));
    assert.deepEqual(content, {
      guard: "county",
      table: "deeds",
      key: "1",
      since: 1,
      until: 2,
      columns: ["id", "owner", "price"],
      values: ["1", "Ada Quill", "100"],
    });
  });

  test("leaves only its object's hash in the state, and in the subject that is logged", () => {
    assert.deepEqual(keptValues(guard), [JSON.stringify({ vault: stored().hash })]);
    assert.match(stored().subject, new RegExp(`county/${stored().hash.slice(0, 16)}$`));
  });

  test("cannot be guessed from that hash without the guard's secret", () => {
    const cells = guard.state.db.prepare("SELECT cells FROM earlier").get()?.["cells"] as Uint8Array;
    const hmac = createHmac("sha256", Buffer.from(guard.state.settings().secret, "hex"));
    assert.equal(JSON.parse(decodeUtf8(stored().content)).salt, hmac.update("kept ").update(cells).digest("hex"));
  });

  test("is read back with the purpose that the vault logs", async () => {
    assert.deepEqual(await read(JSON.stringify({ vault: stored().hash })), ["1", "Ada Quill", "100"]);
    assert.deepEqual(guard.notary.custody, ["read object-0: a title search"]);
  });

  test("is refused if the vault sends other content", async (t) => {
    t.mock.property(stored(), "content", encodeUtf8('{"values":["1","Eve","1"]}'));
    await assert.rejects(read(JSON.stringify({ vault: stored().hash })), { code: "VERIFY_DIGEST" });
  });

  for (const [code, message] of [
    ["POLICY_ERASED", /erased by order/],
    ["NOT_FOUND", /restored from a backup/],
    ["POLICY_FORBIDDEN", /^from the vault$/],
  ] as const)
    test(`is reported as ${code} if the vault answers so`, async (t) => {
      t.mock.method(guard.notary.vault, "read", () => Promise.reject(new AttestryError(code, "from the vault")));
      await assert.rejects(read(JSON.stringify({ vault: stored().hash })), { code, message });
    });
});

test("values in the state, and erased ones, are answered without opening the vault", async () => {
  const read = (text: string) => readStoredValues(text, () => assert.fail("the vault was opened"), "");
  assert.deepEqual(await read('["1",null]'), ["1", null]);
  await assert.rejects(read('{"erased":true}'), { code: "POLICY_ERASED" });
  for (const text of ["[1]", '{"erased":false}', '{"vault":1}', "{}", "["])
    await assert.rejects(read(text), { code: "VERIFY_AUDIT" }, text);
});

test("a guard without a record class keeps earlier values to itself", async (t) => {
  const guard = await createSampleGuard(t, { keep: true });
  await guard.scan();
  await guard.scan("DELETE FROM deeds WHERE id = 1");
  assert.deepEqual([guard.notary.objects, keptValues(guard)], [[], ['["1","Ada Quill","100"]']]);
});

test("values that the vault did not take stay in the state, and all of them move later", async (t) => {
  const rows = "WITH RECURSIVE n(i) AS (SELECT 3 UNION ALL SELECT i + 1 FROM n WHERE i < 20) SELECT i, 'x', i FROM n";
  const guard = await createSampleGuard(t, withVault, `${deeds} INSERT INTO deeds ${rows}`);
  const { issuer, vault, objects, warnings } = guard.notary;
  const unmoved = (): number => keptValues(guard).filter((kept) => kept.startsWith("[")).length;
  await guard.scan();
  const { mock } = t.mock.method(vault, "commit");
  mock.mockImplementationOnce(() => Promise.reject(new AttestryError("UNAVAILABLE_STORAGE")), 1);
  const { removed } = await guard.scan("DELETE FROM deeds");
  assert.equal(removed, 20, "the scan stays valid");
  assert.match(warnings.join(), /could not be moved to the vault/);
  assert.deepEqual([objects.length, unmoved()], [15, 5]);

  await moveToVault(guard.state, issuer, AbortSignal.abort());
  assert.equal(unmoved(), 5, "a guard that is stopping moves nothing");

  await guard.scan(`INSERT INTO deeds ${rows}`);
  await guard.scan("DELETE FROM deeds");
  assert.deepEqual([objects.length, unmoved()], [38, 0]);
});

test("an issuer's certificate goes with each scan and each stored value", async (t) => {
  const guard = await createSampleGuard(t, withVault);
  const { issuer, client, vault } = guard.notary;
  const certificate = Buffer.from("the clerk's certificate");
  Object.assign(issuer, { chain: [certificate] });
  const { mock } = t.mock.method(vault, "commit");
  await guard.scan();
  await guard.scan("DELETE FROM deeds WHERE id = 1");
  for (const statement of [await client.proofFile(1), mock.calls[0]?.arguments[1] ?? assert.fail()])
    assert.ok(Buffer.from(statement).includes(certificate));
});
