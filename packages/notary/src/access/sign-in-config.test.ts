import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { isAttestryError } from "@attestry/core";
import { refusal, startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { parseSignInConfig, readSignInConfig } from "./sign-in-config.ts";

const entra = {
  id: "entra",
  label: "Agency account",
  issuer: "https://login.microsoftonline.us/tenant/v2.0",
  clientId: "0f0f",
  clientSecretFile: "entra.secret",
  roleClaim: "roles",
  roles: { "Attestry.Admin": ["administrator"] },
};

const parse = (...providers: object[]): Promise<unknown> =>
  parseSignInConfig(JSON.stringify({ providers }), "portal.json");

test("a configuration is read completely; without one there is no provider", async (t) => {
  assert.deepEqual(await parse(entra), { providers: [entra] });
  assert.deepEqual(await parse({ ...entra, issuer: "http://127.0.0.1:3000" }), {
    providers: [{ ...entra, issuer: "http://127.0.0.1:3000" }],
  });
  assert.deepEqual(await readSignInConfig(join(temporaryFolder(t), "portal.json")), { providers: [] });
});

test("the configurations in docs/set-up/sign-in.md are accepted", async () => {
  const page = readFileSync(join(import.meta.dirname, "../../../../docs/set-up/sign-in.md"), "utf8");
  const [whole, loginGov, ...more] = [...page.matchAll(/```json\n(.*?)```/gs)].map(([, json]): unknown =>
    JSON.parse(json ?? ""),
  );
  assert.equal(more.length, 0);
  assert.equal((await parseSignInConfig(JSON.stringify(whole), "x")).providers[0]?.id, "entra");
  await parse(loginGov as object);
});

test("invalid or unsafe settings are refused with their position", async () => {
  const wrong: [object, RegExp][] = [
    [{ ...entra, id: "Entra ID" }, /portal\.json: providers\[0\]\.id/],
    [{ ...entra, id: "local" }, /"local" is reserved or used twice/],
    [{ ...entra, id: "logout" }, /"logout" is reserved or used twice/],
    [{ ...entra, issuer: "http://login.example" }, /must be an https address/],
    [{ ...entra, issuer: "http://127.0.0.1.evil.example" }, /must be an https address/],
    [{ ...entra, issuer: "login.example" }, /must be an https address/],
    [{ ...entra, roles: { x: ["root"] } }, /providers\[0\]\.roles/],
    [{ ...entra, roles: { x: [] } }, /providers\[0\]\.roles/],
    [{ ...entra, clientKeyFile: "key.pem" }, /both a clientSecretFile and a clientKeyFile/],
    [{ ...entra, clientSecret: "in clear" }, /providers\[0\]/],
    [{ ...entra, parameters: { state: "x" } }, /cannot set the parameter state/],
    [{ ...entra, parameters: { code_challenge_method: "plain" } }, /cannot set the parameter code_challenge_method/],
    [{ ...entra, parameters: { redirect_uri: "https://evil.example" } }, /cannot set the parameter redirect_uri/],
    [{ ...entra, roleClaim: undefined }, /providers\[0\]/],
  ];
  for (const [provider, place] of wrong) {
    await assert.rejects(
      parse(provider),
      (error) => isAttestryError(error) && error.code === "USAGE" && place.test(error.message),
    );
  }
  await assert.rejects(parse(entra, entra), /"entra" is reserved or used twice/);
  await assert.rejects(parseSignInConfig("{", "portal.json"), /portal\.json: it is not JSON/);
});

test("an issuer that admits every tenant of Microsoft Entra ID is refused, with the cure", async () => {
  for (const issuer of [
    "https://login.microsoftonline.com/common/v2.0",
    "https://login.microsoftonline.com/organizations/v2.0",
    "https://login.microsoftonline.com/Common",
    "https://login.microsoftonline.us/organizations/v2.0",
  ]) {
    const message = /"entra" admits the accounts of every organization\. .*your tenant's ID/;
    await assert.rejects(parse({ ...entra, issuer }), { code: "USAGE", message }, issuer);
  }
  for (const issuer of ["https://login.microsoftonline.com/commonwealth.gov/v2.0", "https://id.example.gov/common"])
    assert.deepEqual(await parse({ ...entra, issuer }), { providers: [{ ...entra, issuer }] });
});

test("a notary does not start if a secret is missing or readable by others", async (t) => {
  const data = temporaryFolder(t);
  writeFileSync(join(data, "portal.json"), JSON.stringify({ providers: [entra] }));
  await assert.rejects(startTestServer(t, { data }), refusal("USAGE_FILE"));
  writeFileSync(join(data, "entra.secret"), "secret", { mode: 0o644 });
  if (process.platform !== "win32") await assert.rejects(startTestServer(t, { data }), refusal("USAGE_FILE"));
  writeFileSync(
    join(data, "portal.json"),
    JSON.stringify({ providers: [{ ...entra, clientSecretFile: undefined, clientKeyFile: "key.pem" }] }),
  );
  writeFileSync(join(data, "key.pem"), "no key", { mode: 0o600 });
  await assert.rejects(startTestServer(t, { data }), refusal("USAGE"));
});
