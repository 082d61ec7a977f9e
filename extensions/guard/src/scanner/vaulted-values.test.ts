import assert from "node:assert/strict";
import { before, describe, test } from "node:test";
import { AttestryError, encodeUtf8 } from "@attestry/core";
import { createSuiteScope } from "../../../../packages/files/test-kit/suite-scope.ts";
import { moveToMemoryVault } from "../../test-kit/moved-values.ts";
import { createSampleGuard, type SampleGuard } from "../../test-kit/sample-guard.ts";
import { readStoredValues } from "./vaulted-values.ts";

describe("an earlier value in the vault", () => {
  let guard: SampleGuard;
  const scope = createSuiteScope();
  before(async () => {
    guard = await createSampleGuard(scope, { keep: true });
    await guard.scan();
    await guard.scan("UPDATE deeds SET owner = 'Cy Reed' WHERE id = 1");
    moveToMemoryVault(guard);
  });
  const stored = () => guard.notary.objects[0] ?? assert.fail("nothing is in the vault");
  const read = (text: string) => readStoredValues(text, () => guard.notary.vault, "a title search");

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
