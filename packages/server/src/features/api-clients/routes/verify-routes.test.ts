// What a verdict costs the notary, and that saving work leaves no verdict outdated.
import assert from "node:assert/strict";
import crypto, { KeyObject } from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import { test } from "node:test";
import { localPrincipal, type Principal } from "../../../../../notary/src/access/roles.ts";
import { openBareFeatures } from "../../../../test-kit/bare-features.ts";
import { type Json, randomHash } from "../../../../test-kit/http/programs.ts";
import { createApp } from "../../../app/app.ts";

const permits: Principal = { name: "Permits", kind: "token", id: "permits", roles: new Set(["issuer"]) };

test("a verdict fetches the proof once, signs no checkpoint again, and checks each checkpoint once", async (t) => {
  const { access, apiClients, notary } = await openBareFeatures(t);
  await apiClients.keys.ensureKey(localPrincipal, permits.name);
  const paths: string[] = [];
  const app = await createApp({
    notary,
    apiClients,
    access: { ...access, identify: async () => permits },
    admit: ({ url }) => void paths.push(url.replace(/\?.*|[0-9a-f]{64}/, "")),
  });
  t.after(() => app.close());
  const post = async (path: string, body: object): Promise<Json> =>
    (await app.inject({ method: "POST", url: `/v1/${path}`, body })).json<Json>();

  const spies = { made: t.mock.method(crypto, "sign"), checked: t.mock.method(crypto, "verify") };
  syncBuiltinESMExports();
  t.after(() => {
    t.mock.restoreAll();
    syncBuiltinESMExports();
  });
  function countPostQuantum({ mock }: (typeof spies)["made" | "checked"]): number {
    const keys = mock.calls.map(({ arguments: [, , key] }) => (key instanceof KeyObject ? key : Object(key).key));
    mock.resetCalls();
    return keys.filter((key) => key?.asymmetricKeyType === "ml-dsa-44").length;
  }
  async function measure(body: object): Promise<object> {
    paths.length = 0;
    const { verdict } = await post("verify", body);
    return {
      verdict,
      reads: paths.slice(1),
      made: countPostQuantum(spies.made),
      checked: countPostQuantum(spies.checked),
    };
  }

  const sha256 = randomHash();
  const { entry, proof } = await post("notarize", { sha256 });
  assert.ok(countPostQuantum(spies.made) > 0);
  countPostQuantum(spies.checked);
  const proofPath = `/v1/entries/${entry}/proof`;
  const earlierRevocations = "/v1/entries";
  const cost = { verdict: "verified", made: 0, checked: 1 };
  assert.deepEqual(await measure({ sha256 }), {
    ...cost,
    reads: ["/v1/status", "/v1/entries", proofPath, "/v1/issuers", earlierRevocations, "/v1/papers/"],
  });
  assert.deepEqual(await measure({ sha256, proof }), {
    ...cost,
    reads: ["/v1/status", "/v1/issuers", proofPath, earlierRevocations, "/v1/papers/"],
  });

  await post("revoke", { entry, reason: "error" });
  for (const body of [{ sha256 }, { sha256, proof }]) assert.equal((await post("verify", body)).verdict, "revoked");
});
