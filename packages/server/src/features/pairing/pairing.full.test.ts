// What happens to a pairing later: outages, an edited database, a restore, new keys, and several notaries.
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import {
  createFrontier,
  createNoteSigner,
  encodeAddCheckpoint,
  encodeCheckpoint,
  encodeUtf8,
  leafHash,
  proveConsistency,
  signatureType,
  signNote,
} from "@attestry/core";
import { loadTileTree } from "@attestry/core/internal/tile-tree";
import { saveUnconfirmedRestores } from "../../../../platform/src/folder/unconfirmed-restores.ts";
import { createFileSigner } from "../../../../platform/src/keys/file-signer.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { confirmRestore, findingsOf } from "../../../test-kit/backup.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { type Office, pairOffices, startOffice } from "../../../test-kit/pairing.ts";
import { edit } from "../../../test-kit/tampering.ts";
import { replaceLogKeys } from "../../app/keys/replace-log-keys.ts";

const postgres = postgresForTests();
const register = async (office: Office): Promise<unknown> => office.batch([await office.issuer.statement()]);

/** Asks for a cosignature of the county's newest head, under the keys that the county knows. */
function askToCosign(county: Office, witnessUrl: string): Promise<void> {
  const verifierKeys = county.notary.status.witnesses[0]?.verifierKeys ?? [];
  return county.notary.probeWitness({ url: `${witnessUrl}/witness`, verifierKeys }, AbortSignal.timeout(60_000));
}

test("an archive vouches for its counties without asking them, and each side notices the other's silence", async (t) => {
  const archive = await startOffice(t, "State Archives");
  const [alder, birch] = [await startOffice(t, "Alder County"), await startOffice(t, "Birch County")];
  for (const county of [alder, birch]) await pairOffices(archive, county, false);
  assert.deepEqual(await archive.findings(), ["witness-missing", "partner-working", "partner-working"]);

  const impostor = await startOffice(t, "Cedar County", { origin: alder.notary.origin });
  await assert.rejects(pairOffices(archive, impostor, false), { code: "CONFLICT_EXISTS" });
  await birch.close();
  assert.deepEqual(await archive.findings(), ["witness-missing", "partner-working", "partner-silent"]);
  await archive.close();
  const alone = await alder.restart({ witnessWait: 1 });
  assert.deepEqual(await alone.findings(), ["witness-silent", "partner-working"]);
  assert.equal((await alone.newest()).witnessCondition, "silent");
  assert.deepEqual(await findingsOf({ data: archive.data }), []);
});

test("a memory that was set back or deleted is never used, and an edited table ends no pairing", async (t) => {
  let archive = await startOffice(t, "State Archives");
  const county = await startOffice(t, "Alder County");
  await pairOffices(archive, county, false);
  const path = join(archive.data, "access.db");
  const readRow = () => {
    using database = new DatabaseSync(path, { timeout: 10_000 });
    return database.prepare("SELECT version, note, cosigned_at, seal FROM witnessed_logs").get() ?? {};
  };
  function writeRow(row: ReturnType<typeof readRow>): void {
    using database = new DatabaseSync(path, { timeout: 10_000 });
    database
      .prepare("UPDATE witnessed_logs SET version = :version, note = :note, cosigned_at = :cosigned_at, seal = :seal")
      .run(row);
  }
  const oldRow = readRow();
  await register(county);
  const newRow = readRow();
  writeRow(oldRow);
  await assert.rejects(askToCosign(county, archive.url), /status 503/);
  archive = await archive.restart();
  await assert.rejects(askToCosign(county, archive.url), /status 503/);
  assert.deepEqual(await archive.findings(), ["witness-missing", "partner-memory-lost"]);
  writeRow({ ...oldRow, version: 1000 });
  await assert.rejects(askToCosign(county, archive.url), /status 503/);
  writeRow(newRow);
  await askToCosign(county, archive.url);

  edit(path, "DELETE FROM witnessed_logs");
  await assert.rejects(askToCosign(county, archive.url), /status 503/);
  const impatient = await county.restart({ witnessWait: 1 });
  await assert.rejects(pairOffices(archive, impatient, false), { code: "UNAVAILABLE_LOG" });
  await archive.client.replaceWitnessKeys();
  await pairOffices(archive, impatient, false);
  await askToCosign(impatient, archive.url);

  const edited = await impatient.restart({}, () => edit(join(county.data, "access.db"), "DELETE FROM pairings"));
  assert.equal(edited.notary.status.witnesses.length, 1);
});

test("a restored office cosigns again only under new keys, and the old keys stay trusted", async (t) => {
  let archive = await startOffice(t, "State Archives");
  const county = await startOffice(t, "Alder County", { witnessWait: 1 });
  await pairOffices(archive, county, false);
  const oldKeys = county.notary.status.witnesses[0]?.verifierKeys;
  const restore = { id: "1", backupTime: new Date().toISOString(), erased: [] };
  archive = await archive.restart({}, () => saveUnconfirmedRestores(archive.data, [restore]));
  await assert.rejects(askToCosign(county, archive.url), /status 503/);
  await confirmRestore(archive);
  await assert.rejects(askToCosign(county, archive.url), /status 503/);
  assert.deepEqual(await archive.findings(), ["witness-missing", "partner-outdated"]);

  await archive.client.invite(false);
  const { id, invitation = "" } = await archive.newest();
  await county.client.accept(invitation, true);
  await county.client.confirm(id, (await county.newest()).code ?? "");
  assert.deepEqual(county.notary.status.witnesses[0]?.verifierKeys, oldKeys, "required until the new keys cosign");
  assert.equal((await county.newest()).witnessCondition, undefined);

  await pairOffices(archive, county, false);
  assert.notDeepEqual(county.notary.status.witnesses[0]?.verifierKeys, oldKeys);
  assert.deepEqual(county.notary.status.formerWitnessKeys, oldKeys);
  assert.deepEqual(await archive.findings(), ["witness-missing", "partner-working"]);
});

test("a partner follows a change of the log's keys", async (t) => {
  const archive = await startOffice(t, "State Archives");
  let county = await startOffice(t, "Alder County");
  await pairOffices(archive, county, false);
  const oldKeys = county.notary.verifierKeys;
  county = await county.restart({}, () => replaceLogKeys({ data: county.data }));
  assert.notDeepEqual(county.notary.verifierKeys, oldKeys);
  await register(county);
  await waitUntil(() => county.notary.status.witnesses[0]?.lastSize === county.notary.status.head.size);
  assert.deepEqual(await archive.findings(), ["witness-missing", "partner-working"]);
});

test("two notaries of a database are one witness, and never cosign two histories", {
  skip: postgres.skip,
}, async (t) => {
  const database = await (await postgres.server()).createDatabase();
  const first = await startOffice(t, "State Archives", { database });
  const data = temporaryFolder(t);
  cpSync(first.data, data, { recursive: true, filter: (path) => !path.endsWith("lock") });
  const second = await startOffice(t, "State Archives", { database, data });
  const county = await startOffice(t, "Alder County");
  await pairOffices(first, county);
  await waitUntil(() => second.notary.status.witnesses.length === 1);
  await askToCosign(county, second.url);

  // The county's own key signs two continuations of the cosigned tree, and each goes to another notary.
  const { head } = county.notary.status;
  const signer = await createFileSigner(join(county.data, "keys", "log-ed25519.pem"));
  const { origin } = county.notary;
  const tree = await loadTileTree(
    ({ path }) => county.fetch(path).then((response) => response.bytes()),
    head,
    (message) => new Error(message),
  );
  const leafHashes = (await tree.entriesFrom(0)).map((entry) => leafHash(entry));
  async function createRequest(lastLeaf: string): Promise<Uint8Array> {
    const nodes = new Map<string, Uint8Array>();
    const frontier = createFrontier();
    for (const hash of [...leafHashes, leafHash(encodeUtf8(lastLeaf))])
      frontier.append(hash, (level, index, node) => nodes.set(`${level}/${index}`, node));
    const size = head.size + 1;
    const text = encodeCheckpoint({ origin, size, rootHash: frontier.root(), extensions: [] });
    const checkpoint = await signNote(text, [createNoteSigner(origin, signer, signatureType.ed25519)]);
    const path = proveConsistency(head.size, size, (level, index) => nodes.get(`${level}/${index}`) as Uint8Array);
    return encodeAddCheckpoint({ oldSize: head.size, path, checkpoint });
  }
  const bodies = await Array.fromAsync({ length: 12 }, (_, index) => createRequest(`history ${index}`));
  const answers = await Promise.all(
    bodies.map((body, index) =>
      (index % 2 ? first : second).fetch("/witness/add-checkpoint", { method: "POST", body: body as BodyInit }),
    ),
  );
  assert.deepEqual(answers.map(({ status }) => status).sort(), [200, ...Array(11).fill(409)]);
});
