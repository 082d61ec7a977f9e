import assert from "node:assert/strict";
import { test } from "node:test";
import { readCredential } from "@attestry/core/credential";
import { postJson, startTestServer } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople, populate } from "../../test-kit/county.ts";
import { clientOf } from "../../test-kit/register.ts";
import { createWallet } from "../../test-kit/wallet.ts";
import { preAuthorizedGrant } from "./wallet-metadata.ts";

test("a wallet follows the specifications to a credential", async (t) => {
  const server = await startTestServer(t);
  const [county, people] = [countyAt(server), createPeople()];
  await populate(county, people);
  const born = { "date-of-birth": `${new Date().getUTCFullYear() - 19}-06-15` };
  await county.apply({ about: ["births", "B1", "correct-identity"], set: born }, people.mother, people.senior);
  await county.apply({ about: ["births", "B1", "certify"] }, people.mother, people.clerk);
  const getJson = async (path: string, init?: RequestInit) => (await server.fetch(path, init)).json();

  await t.test("a nonce needs no body, whatever the content type", async () => {
    for (const type of ["application/json", "application/x-www-form-urlencoded", "application/jwt", "none"])
      for (const body of ["", "{}"]) {
        const answer = await getJson("/wallet/nonce", { method: "POST", headers: { "content-type": type }, body });
        assert.equal(typeof answer.c_nonce, "string", `${type} ${body}`);
      }
  });

  await t.test("authorization details give an identifier, which gives a credential with fixed age claims", async () => {
    const { offer } = await clientOf(server, people.mother).walletOffer("births", "B1");
    const grant = JSON.parse(new URL(offer).searchParams.get("credential_offer") ?? "").grants[preAuthorizedGrant];
    const exchange = (details: unknown) => {
      const form = { grant_type: preAuthorizedGrant, ...grant, authorization_details: JSON.stringify(details) };
      return getJson("/wallet/token", { method: "POST", body: new URLSearchParams(form) });
    };
    const detail = { type: "openid_credential", credential_configuration_id: "births" };
    for (const wrong of [detail, [], [{ ...detail, type: "x" }], [{ ...detail, credential_configuration_id: "land" }]])
      assert.equal((await exchange(wrong)).error, "invalid_authorization_details");
    const granted = await exchange([detail]);
    const [identifier] = granted.authorization_details[0].credential_identifiers;
    assert.deepEqual(granted.authorization_details, [{ ...detail, credential_identifiers: [identifier] }]);

    const proofs = { jwt: [await createWallet().prove(server.url, "births")] };
    const request = (names: object) =>
      getJson("/wallet/credential", postJson({ ...names, proofs }, granted.access_token));
    for (const [names, error] of [
      [{}, "invalid_credential_request"],
      [{ credential_identifier: identifier, credential_configuration_id: "births" }, "invalid_credential_request"],
      [{ credential_identifier: "births/B2" }, "unknown_credential_identifier"],
      [{ credential_configuration_id: "land" }, "unknown_credential_configuration"],
    ] as const)
      assert.equal((await request(names)).error, error, JSON.stringify(names));
    const { credentials } = await request({ credential_identifier: identifier });
    const { claims } = await readCredential(credentials[0].credential);
    assert.deepEqual(
      Object.fromEntries(
        claims.filter(({ name }) => /^age| before /.test(name)).map(({ name, value }) => [name, value]),
      ),
      { age_over_18: true, age_over_21: false },
    );
  });

  await t.test("both kinds of metadata name the age claims, where a register has them", async () => {
    const offered = (await getJson("/.well-known/openid-credential-issuer")).credential_configurations_supported;
    const agesIn = ({ claims }: { claims: { path: string[] }[] }) =>
      claims.map(({ path }) => path.join(".")).filter((path) => path.includes("age_over"));
    for (const metadata of [offered.births.credential_metadata, await getJson("/wallet/types/births")])
      assert.deepEqual(agesIn(metadata), ["claims.age_over_18", "claims.age_over_21"]);
    assert.deepEqual(agesIn(offered.land.credential_metadata), []);
  });

  await t.test("the current status list is not passed off as that of an earlier time", async () => {
    assert.equal((await server.fetch("/wallet/status/0")).status, 200);
    const response = await server.fetch("/wallet/status/0?time=1686925000");
    assert.equal(response.status, 501);
    assert.match((await response.json()).detail, /without "time"/);
  });
});
