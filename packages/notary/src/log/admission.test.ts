// Admission on a shared database knows at once what another notary has enrolled or revoked.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { isAttestryError } from "@attestry/core";
import { createIssuer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { filesIn } from "../../test-kit/storage.ts";
import { createAdmission, type StatementSource, withIssuerRefresh } from "./admission.ts";
import { createIssuers } from "./issuers/issuers.ts";
import { openIssuerStore } from "./issuers/sql-issuer-store.ts";
import { checkOwnStatement } from "./signatures/check-statement.ts";

const now = (): number => Math.floor(Date.now() / 1000);

/** Two notaries' issuers in one store. The one that admits looks for changes only when it is asked to. */
async function openNotaries(t: TestContext) {
  const store = await openIssuerStore(filesIn(temporaryFolder(t)));
  t.after(() => store.close());
  const looks = { count: 0 };
  const watch = (reload: () => Promise<void>) => (): Promise<void> => {
    looks.count++;
    return reload();
  };
  const [other, issuers] = [await createIssuers(store, now), await createIssuers({ ...store, watch }, now)];
  const checkPool = { addKey() {}, check: async (all: readonly Uint8Array[]) => all.map(checkOwnStatement) };
  const admission = createAdmission({ issuers, now, checkPool, checkEntitled: () => undefined });
  const { admit } = withIssuerRefresh(admission, issuers);
  const issuer = createIssuer();
  const statement = await issuer.statement();
  async function submit(source?: StatementSource): Promise<unknown> {
    const [result = assert.fail()] = await admit([statement], source);
    return "error" in result ? isAttestryError(result.error) && result.error.code : "admitted";
  }
  return { other, looks, submit, id: (await other.addKey(issuer.signer.publicKey)).id };
}

for (const [name, source] of [
  ["an issuer's statement", {}],
  ["one that is signed here for a program", { isSignedHere: true }],
] as const)
  test(`${name} is refused as soon as another notary has revoked its key`, async (t) => {
    const { other, submit, id } = await openNotaries(t);
    assert.equal(await submit(source), "admitted");
    await other.revoke(id, "stolen");
    assert.equal(await submit(source), "POLICY_ISSUER_REVOKED");
  });

test("requests that come together share a query, and the notary's own events make none", async (t) => {
  const { looks, submit } = await openNotaries(t);
  await Promise.all(Array.from({ length: 20 }, () => submit()));
  const { count } = looks;
  assert.ok(count <= 2, `${count} queries`);
  assert.deepEqual([await submit({ isOwnEvent: true }), looks.count], ["admitted", count]);
});
