import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { test } from "node:test";
import { encodeHex, encodeUtf8, parseTrustFile, sha256, verify } from "@attestry/core";
import { createAccessClient } from "@attestry/core/client";
import { encodeInvitation, parseInvitation } from "../../../../notary/src/notary/witness/pairing/pairing-protocol.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { postJson, randomDigest, temporaryFolder } from "../../../test-kit/notary.ts";
import { type Office, pairOffices, startOffice } from "../../../test-kit/pairing.ts";

const readTrust = async ({ url, token }: Office) =>
  parseTrustFile((await createAccessClient({ url, token }).checklist()).trustFile);

test("two offices pair, confirm each other's proofs, and those proofs outlast the end", async (t) => {
  let alder = await startOffice(t, "Alder County", { witnessWait: 1 });
  const birch = await startOffice(t, "Birch County");
  const id = await pairOffices(alder, birch);
  alder = await alder.restart();
  const digest = randomDigest();
  const { entries } = await alder.batch([await alder.issuer.statement({ digest })]);
  await waitUntil(() => alder.notary.status.witnesses[0]?.lastSize === alder.notary.status.head.size);
  const proof = await alder.notary.proofFile(Number(entries[0]?.get("index")));
  const isConfirmed = async (): Promise<boolean | undefined> =>
    (await verify({ proof, digest, trust: await readTrust(alder) })).notAfter?.independent;
  assert.equal((await readTrust(alder)).quorum, 1);
  assert.equal((await readTrust(alder)).runBy?.[0]?.organization, "Birch County");
  assert.equal((await (await alder.fetch("/v1/status")).json()).witnesses[0].organization, "Birch County");
  assert.equal(await isConfirmed(), true);
  assert.deepEqual(await birch.findings(), ["witness-cosigns", "partner-working"]);
  const { origin } = alder.notary;
  const query = new URLSearchParams({ log: origin });
  for (const path of [`?${query}`, `/?${query}`, `/${encodeHex(sha256(encodeUtf8(origin)))}/checkpoint`])
    assert.equal((await birch.fetch(`/witness${path}`)).status, 200, path);

  const stranger = await alder.fetch(`/witness/pairings/${id}/end`, postJson({ secret: "0".repeat(64) }));
  assert.equal(stranger.status, 404);
  assert.equal((await alder.fetch(`/v1/pairings/${id}/end`, postJson({}))).status, 401);
  await birch.client.end(id);
  await waitUntil(() => alder.notary.status.witnesses.length === 0);
  assert.deepEqual(await alder.findings(), ["witness-missing", "partner-ended"]);
  // Of several notaries, only the one that has run the checks has compared so far.
  await waitUntil(async () => (await alder.newest()).comparison === "agrees");
  assert.equal((await readTrust(alder)).quorum, 0);
  assert.equal(await isConfirmed(), true);
  const formerWitness = { url: `${birch.url}/witness`, verifierKeys: alder.notary.status.formerWitnessKeys };
  await assert.rejects(alder.notary.probeWitness(formerWitness, t.signal), /status 404/);
  await alder.client.withdraw(id);
  assert.equal(await isConfirmed(), false);
});

test("an invitation works once, only as it was made, and only for allowed addresses", async (t) => {
  const [alder, birch] = [await startOffice(t, "Alder County"), await startOffice(t, "Birch County")];
  let cedar = await startOffice(t, "Cedar County", { alertNetworks: [] });
  await alder.client.invite(false);
  const { id, invitation = "" } = await alder.newest();
  await assert.rejects(cedar.client.accept(invitation, true), { code: "POLICY_FORBIDDEN" });
  await assert.rejects(alder.client.accept(invitation, true), { code: "CONFLICT_EXISTS" });
  await assert.rejects(birch.client.accept(invitation, false), { code: "POLICY_AUTHORITY" });
  assert.equal((await alder.newest()).state, "invited");

  await birch.client.accept(invitation, true);
  const { code = "" } = await birch.newest();
  assert.equal((await alder.newest()).code, code);
  cedar = await cedar.restart({ alertNetworks: ["127.0.0.1"] });
  await assert.rejects(cedar.client.accept(invitation, true), { code: "NOT_FOUND" });
  await assert.rejects(alder.client.confirm(id, "1"), { code: "VERIFY_SIGNATURE" });
  await birch.client.confirm(id, code);
  await waitUntil(async () => (await birch.newest()).problem !== undefined);
  assert.deepEqual(await birch.findings(), ["witness-missing", "partner-waiting"], "nothing relies on a half pairing");

  await alder.client.invite(true);
  const altered = encodeInvitation({
    ...parseInvitation((await alder.newest()).invitation ?? ""),
    commitment: "0".repeat(64),
  });
  await assert.rejects(cedar.client.accept(altered, true), { code: "VERIFY_SIGNATURE" });
  assert.deepEqual((await cedar.client.list()).pairings, []);
});

test("a pairing with another log at the same address replaces the one in force", async (t) => {
  const alder = await startOffice(t, "Alder County", { witnessWait: 1 });
  const birch = await startOffice(t, "Birch County");
  await pairOffices(alder, birch);
  async function register() {
    const digest = randomDigest();
    const { entries } = await alder.batch([await alder.issuer.statement({ digest })]);
    await waitUntil(() => alder.notary.status.witnesses.at(-1)?.lastSize === alder.notary.status.head.size);
    return { digest, proof: await alder.notary.proofFile(Number(entries[0]?.get("index"))) };
  }
  const oldRecord = await register();
  const successor = await birch.restart({ data: temporaryFolder(t), origin: "birch.example/2" });
  await pairOffices(alder, successor);
  const trust = await readTrust(alder);
  assert.equal(trust.quorum, 1);
  assert.equal((await alder.client.list()).pairings[0]?.endedBy, "renewal");
  for (const record of [oldRecord, await register()])
    assert.equal((await verify({ ...record, trust })).notAfter?.independent, true);

  const stranger = await successor.restart({
    data: temporaryFolder(t),
    origin: "c.example",
    agency: { name: "Cedar" },
  });
  await assert.rejects(pairOffices(alder, stranger), { code: "CONFLICT_EXISTS" });
});

test("pairing again never ends an alarm about the partner's log", async (t) => {
  const archive = await startOffice(t, "State Archives");
  let county = await startOffice(t, "Alder County", { witnessWait: 1 });
  const oldCopy = temporaryFolder(t);
  county = await county.restart({}, () => cpSync(county.data, oldCopy, { recursive: true }));
  const id = await pairOffices(archive, county, false);
  const refusal = { code: "VERIFY_CONSISTENCY", message: /end that pairing first/ };
  async function confirmAgain(): Promise<unknown> {
    await archive.client.invite(false);
    await county.client.accept((await archive.newest()).invitation ?? "", true);
    const { id: newId, code = "" } = await archive.newest();
    return archive.client.confirm(newId, code);
  }
  county = await county.restart({ data: oldCopy });
  assert.ok((await archive.findings()).includes("partner-shorter"));
  await assert.rejects(confirmAgain(), refusal);

  await county.batch(await Array.fromAsync({ length: 10 }, () => county.issuer.statement({ digest: randomDigest() })));
  assert.ok((await archive.findings()).includes("partner-rewritten"));
  county = await county.restart({ data: temporaryFolder(t), origin: "alder.example/2" });
  await assert.rejects(confirmAgain(), refusal);
  assert.ok((await archive.findings()).includes("partner-rewritten"));
  const { id: refusedId, code = "", missingEntries } = await archive.newest();
  await archive.client.end(id);
  await archive.client.confirm(refusedId, code, missingEntries);
  assert.equal((await archive.newest()).state, "active");
});
