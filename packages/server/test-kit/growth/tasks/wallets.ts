/** Licenses whose holders put them into their wallets. */
import assert from "node:assert/strict";
import { sign } from "node:crypto";
import { preAuthorizedGrant } from "../../../../registers/src/wallets/wallet-metadata.ts";
import { exchange } from "../../../../registers/test-kit/probes.ts";
import { clientOf, createPerson } from "../../../../registers/test-kit/register.ts";
import { createWallet } from "../../../../registers/test-kit/wallet.ts";
import type { Json } from "../../http/programs.ts";
import { now } from "../../notary.ts";
import { uncounted } from "../count-reads.ts";
import type { GrowingOffice, Work } from "../growing-office.ts";

const encodePart = (part: object): string => Buffer.from(JSON.stringify(part)).toString("base64url");

function proveNewKey(issuerUrl: string, nonce: string): string {
  const { privateKey, jwk } = createWallet();
  const header = { typ: "openid4vci-proof+jwt", alg: "ES256", jwk };
  const content = `${encodePart(header)}.${encodePart({ aud: issuerUrl, iat: now(), nonce })}`;
  const signature = sign("sha256", Buffer.from(content), { key: privateKey, dsaEncoding: "ieee-p1363" });
  return `${content}.${signature.toString("base64url")}`;
}

export async function prepareWalletWork({ server, counter, get, newName, newNumber }: GrowingOffice): Promise<Work> {
  let holderCount = 0;
  async function issueCredential(): Promise<string> {
    const holder = createPerson();
    const number = `L${newNumber()}`;
    const fields = { name: newName(), "valid-until": "2999-01-01" };
    const records = [{ number, holders: [], entries: [{ kind: "entitled", key: holder.party }], fields }];
    await uncounted(() => counter.staff.importRecords("licenses", { records }));
    // Each holder has an address of their own, since one address may make only a few requests of a wallet.
    const localAddress = `127.0.1.${(holderCount++ % 250) + 1}`;
    async function post(path: string, headers: Record<string, string>, body?: string): Promise<Json> {
      const answer = await exchange(`${server.url}/wallet/${path}`, { method: "POST", headers, localAddress }, body);
      assert.equal(answer.status, 200, String(answer.body));
      return JSON.parse(String(answer.body));
    }
    const { offer } = await clientOf(server, holder).walletOffer("licenses", number);
    const { grants, credential_issuer } = JSON.parse(new URL(offer).searchParams.get("credential_offer") ?? "");
    const form = new URLSearchParams({ grant_type: preAuthorizedGrant, ...grants[preAuthorizedGrant] });
    const granted = await post("token", { "content-type": "application/x-www-form-urlencoded" }, String(form));
    const proofs = { jwt: [proveNewKey(credential_issuer, (await post("nonce", {})).c_nonce)] };
    const { credentials } = await post(
      "credential",
      { "content-type": "application/json", authorization: `Bearer ${granted.access_token}` },
      JSON.stringify({ credential_configuration_id: "licenses", proofs }),
    );
    return credentials[0].credential;
  }
  const [, claims = ""] = (await issueCredential()).split(".");
  const statusList = new URL(JSON.parse(String(Buffer.from(claims, "base64url"))).status.status_list.uri);
  return {
    filling: { "put a license into a wallet": issueCredential },
    others: { "read a status list": () => get(statusList.pathname) },
  };
}
