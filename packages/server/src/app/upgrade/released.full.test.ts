// The data folder of each released version opens whole, and its log goes on.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeHex, sha256, verify, withStatusProof } from "@attestry/core";
import { createNotaryClient, createRegisterClient, createVaultClient } from "@attestry/core/client";
import { type ReleasedFormat, releasedFormats, unpackReleased } from "../../../../files/test-kit/released.ts";
import { eventually } from "../../../../ledger/test-kit/chain.ts";
import { startMailServer } from "../../../../notary/test-kit/mail.ts";
import { noPdfText, officeAt, paper, textOf } from "../../../../registers/test-kit/counter.ts";
import { findingsOf } from "../../../test-kit/backup.ts";
import { postJson, startTestServer, temporaryFolder, trustIn } from "../../../test-kit/notary.ts";

interface Content {
  readonly verdicts: Readonly<Record<string, string>>;
  /** A file that is in the vault, under a hold. */
  readonly held: string;
  /** Set if it has registers. */
  readonly publicUrl?: string;
}

const contents: Readonly<Record<ReleasedFormat, Content>> = {
  1: { verdicts: { "deed-1.txt": "superseded", "deed-2.txt": "revoked", "deed-3.txt": "verified" }, held: "clip.bin" },
  2: {
    verdicts: { "deed-2.txt": "revoked", "deed-3.txt": "verified" },
    held: "held.txt",
    publicUrl: "http://localhost:18737",
  },
  3: {
    verdicts: { "deed-1.txt": "verified", "deed-2.txt": "revoked" },
    held: "held.txt",
    publicUrl: "http://localhost:18738",
  },
  4: {
    verdicts: { "deed-1.txt": "verified", "deed-2.txt": "revoked" },
    held: "held.txt",
    publicUrl: "http://localhost:18738",
  },
  5: {
    verdicts: { "deed-1.txt": "verified", "deed-2.txt": "revoked" },
    held: "held.txt",
    publicUrl: "http://localhost:18738",
  },
  6: {
    verdicts: { "deed-1.txt": "verified", "deed-2.txt": "revoked" },
    held: "held.txt",
    publicUrl: "http://localhost:18738",
  },
  7: {
    verdicts: { "deed-1.txt": "verified", "deed-2.txt": "revoked" },
    held: "held.txt",
    publicUrl: "http://localhost:18738",
  },
  8: {
    verdicts: { "deed-1.txt": "verified", "deed-2.txt": "revoked" },
    held: "held.txt",
    publicUrl: "http://localhost:18738",
  },
};

for (const format of releasedFormats)
  test(`a data folder of format ${format} keeps its verdicts, records and titles`, async (t) => {
    const { verdicts, held, publicUrl } = contents[format];
    const folder = temporaryFolder(t);
    const data = unpackReleased(format, folder);
    const read = (name: string): Uint8Array => new Uint8Array(readFileSync(join(folder, "files", name)));
    assert.deepEqual(await findingsOf({ data }), [], "before the upgrade");

    const server = await startTestServer(t, { data, ...(publicUrl && { publicUrl }) });
    const trust = trustIn(server.notary);
    const contact = { url: server.url, token: server.token };
    const [notary, vault] = [createNotaryClient(contact), createVaultClient(contact)];
    for (const [name, expected] of Object.entries(verdicts)) {
      const digest = sha256(read(name));
      const [{ index } = assert.fail(name)] = (await notary.find({ digest })).entries.filter(
        ({ relation }) => !relation,
      );
      const kept = await verify({ proof: read(`${name}.proof`), digest, trust });
      assert.ok(["verified", expected].includes(kept.verdict), `the kept proof of ${name} is ${kept.verdict}`);
      const proof = withStatusProof(await notary.proofFile(index), await notary.statusProof(index));
      const { verdict, checks } = await verify({ proof, digest, trust });
      assert.equal(verdict, expected, `${name}: ${JSON.stringify(checks.filter(({ status }) => status !== "pass"))}`);
    }
    const hash = encodeHex(sha256(read(held)));
    assert.deepEqual(Buffer.concat(await Array.fromAsync(await vault.read(hash, "a test"))), Buffer.from(read(held)));
    await assert.rejects(vault.erase(hash, "order 1", "a test"), /legal hold/);
    if (publicUrl !== undefined)
      assert.equal((await createRegisterClient(contact).record("land", "4711")).holders[0]?.name, "B. Diaz");

    const id = await vault.beginUpload({ size: 1 });
    await vault.append(id, 0, Uint8Array.of(1));
    await vault.commit(id, await server.issuer.statement({ digest: sha256(Uint8Array.of(1)) }), "filing");
    await server.close();
    assert.deepEqual(await findingsOf({ data }), [], "after the upgrade");
  });

test("the counter of 0.3.0 compares names as today, withholds a military discharge, and keeps its alerts", async (t) => {
  const data = unpackReleased(4, temporaryFolder(t));
  const smtp = await startMailServer(t);
  smtp.configure(data, { alerts: true });
  const server = await startTestServer(t, { data, publicUrl: "http://localhost:18738" });
  const { anybody, staff, stranger, record } = officeAt(server.url, server.token);
  const find = async (text: string, client = anybody): Promise<string[]> => {
    const { records } = await eventually(
      () => client.lookUp("instruments", text),
      ({ incomplete }) => !incomplete,
    );
    return records.map(({ number }) => number);
  };
  assert.deepEqual(await find("Rona McDonald"), ["2026-000001"]);
  assert.deepEqual(await find("Acme Holdings LLC"), ["1999-3"]);
  assert.deepEqual([await find("1-55-2"), await find("2-55-1")], [["1999-3"], []]);
  assert.deepEqual([await find("Zabriskie"), await find("Zabriskie", staff)], [[], ["2026-000002"]]);
  assert.deepEqual([await find("Quill"), await find("Quill", staff)], [[], ["1968-17"]]);
  assert.doesNotMatch(JSON.stringify(await anybody.record("instruments", "1968-17")), /QUILL/);
  assert.ok((await stranger.paper("2026-000002", "certified-copy")).length > 0);

  const { number } = await record(await paper("Deed"), "deed", "DOE, JANE A", "FIRST BANK");
  await smtp.mailTo("jane@example.org", new RegExp(number));
  await server.close();
  assert.deepEqual(await findingsOf({ data }), []);
});

test("a case of 0.4.0 is listed, and is found by its number with its exhibit", async (t) => {
  const data = unpackReleased(5, temporaryFolder(t));
  const { url, token } = await startTestServer(t, { data, publicUrl: "http://localhost:18738" });
  const get = async (path: string) =>
    (await fetch(url + path, { headers: { authorization: `Bearer ${token}` } })).json();
  for (const path of ["/v1/cases", "/v1/cases?number=2026-1187"])
    assert.partialDeepStrictEqual(await get(path), {
      cases: [{ number: "2026-1187", notes: { title: "Open matter" } }],
    });
  assert.equal((await get("/v1/objects?case=2026-1187")).objects.length, 1);
});

test("a deed that 0.5.0 was fed is certified with its own day, and waits for a choice to be public", {
  skip: noPdfText,
}, async (t) => {
  const data = unpackReleased(6, temporaryFolder(t));
  const { url, token } = await startTestServer(t, {
    data,
    publicUrl: "http://localhost:18738",
    timeZone: "America/Chicago",
  });
  const { stranger, clerk } = officeAt(url, token);
  await assert.rejects(stranger.paper("101", "certified-copy"), /is not published/);

  const text = textOf(await clerk.paper("101", "certified-copy"));
  assert.match(text, /Received\s+January 5, 2026(?! at)/);
});

test("a feed of 0.6.0 that publishes only proofs keeps its records from the public", async (t) => {
  const data = unpackReleased(7, temporaryFolder(t));
  const { url, token } = await startTestServer(t, { data, publicUrl: "http://localhost:18738" });
  const { anybody, staff } = officeAt(url, token);

  assert.equal((await staff.record("instruments", "101")).number, "101");
  await assert.rejects(anybody.record("instruments", "101"), { code: "NOT_FOUND" });
});

test("a certificate of 0.7.0 is revoked with its entry", async (t) => {
  const folder = temporaryFolder(t);
  const server = await startTestServer(t, { data: unpackReleased(8, folder), publicUrl: "http://localhost:18738" });
  const pdf = readFileSync(join(folder, "files/deed-2-certificate.pdf"), "base64");

  const answer = await (await server.fetch("/v1/verify/pdf", postJson({ pdf }))).json();
  assert.partialDeepStrictEqual(answer, { isReliable: false, verdict: "revoked" });
});
