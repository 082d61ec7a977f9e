/** A register's credential is verified by the part that the notary signed, whichever claims its holder discloses. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { credentialContentType, discloseOnly, issueCredential, signedPart } from "@attestry/core/credential";
import { createIssuer, startTestServer } from "../../../server/test-kit/notary.ts";
import { register } from "../../test-kit/records.ts";
import { judge } from "./judge.ts";

const content = {
  register: "births",
  record: "B17",
  version: 1,
  issuer: "https://notary.example",
  issuedAt: 1_780_000_000,
  claims: [
    { name: "name", value: "Ana Díaz" },
    { name: "born before 2008", value: true },
  ],
};

test("a credential's disclosed fields verify, and a credential from another signer does not", async (t) => {
  const server = await startTestServer(t);
  const judged = async (text: string) => {
    const hash = encodeHex(sha256(new TextEncoder().encode(text)));
    return judge({ notary: server.url, trust: { pins: [] }, hash, file: new Blob([text]) });
  };
  const whole = await issueCredential(content, server.issuer.signer);
  const claims = { subject: "register:births/B17", contentType: credentialContentType };
  const registerAsKeeper = async (text: string) =>
    server.notary.register([await server.issuer.statement({ ...claims, digest: sha256(signedPart(text)) })], {
      isSignedHere: true,
    });
  await registerAsKeeper(whole);
  const shown = await judged(await discloseOnly(whole, ["born before 2008"]));
  assert.deepEqual([shown.outcome, shown.credential?.claims], ["verified", content.claims.slice(1)]);
  assert.equal(shown.credential?.hidden, 1);

  const changed = await judged(whole.replace(/~(\w)/, (_, letter) => `~${letter === "W" ? "X" : "W"}`));
  assert.deepEqual([changed.outcome === "verified", changed.credential], [false, undefined]);

  const foreign = await issueCredential(content, createIssuer().signer);
  await register(server, { content: signedPart(foreign) });
  const { outcome, credential } = await judged(foreign);
  assert.deepEqual([outcome, credential], ["invalid", undefined]);
});
