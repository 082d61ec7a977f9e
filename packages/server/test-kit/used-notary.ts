/** The data folder of a stopped notary that has something in every database. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { encodeBase64Url, encodeCoseKey } from "@attestry/core";
import { openSqliteAnchorStore } from "@attestry/ledger";
import { storedAnchor } from "../../notary/test-kit/anchoring.ts";
import { createPerson, startRegister } from "../../registers/test-kit/register.ts";
import { randomContent, startVaultServer } from "./http/vault.ts";
import { createIssuer } from "./notary.ts";

/** Two titles, two vault objects, two anchors; the issuers and tokens "clerk" and "former", the latter revoked. */
export async function usedNotary(t: TestContext): Promise<string> {
  // Backdated, since an audit waits for actions from the last few seconds.
  const clock = (): number => Date.now() - 30_000;
  const { server: first, ownTitle } = await startRegister(t, { clock });
  const { data, notary } = first;
  const anchors = [];
  for (const title of ["T-1", "T-2"]) {
    await ownTitle(title, createPerson());
    anchors.push(await storedAnchor({ ...notary.status.head, origin: notary.origin }));
  }
  await first.close();
  const store = openSqliteAnchorStore(data);
  for (const anchor of anchors) await store.put(anchor);
  await store.close();

  const server = await startVaultServer(t, { data, clock });
  const post = async (path: string, body: object): Promise<string> => {
    const response = await server.ask("POST", path, { body });
    assert.equal(response.status, 200, await response.clone().text());
    return ((await response.json()) as { id: string }).id;
  };
  for (const name of ["clerk", "former"]) {
    await server.store(randomContent(100), { subject: `deed of ${name}` });
    const key = encodeBase64Url(encodeCoseKey(createIssuer().signer.publicKey));
    const issuer = await post("/v1/issuers", { key, issuer: name });
    const token = await post("/v1/tokens", { name, roles: ["reader"] });
    if (name === "clerk") continue;
    await post(`/v1/issuers/${issuer}/revoke`, { reason: "stolen" });
    await post(`/v1/tokens/${token}/revoke`, {});
  }
  await server.close();
  return data;
}
