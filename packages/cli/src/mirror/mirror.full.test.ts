/** Mirrors of real notaries: their answers, their growth, and that they never cause a wrong verdict. */

import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { type TestContext, test } from "node:test";
import {
  encodeBase64Url,
  encodeHex,
  encodeUtf8,
  keyThumbprint,
  leafHash,
  parseProofFile,
  parseVerifierKey,
  type StatementClaims,
  sha256,
  type Trust,
} from "@attestry/core";
import {
  createNotaryClient,
  createRegisterClient,
  createVaultClient,
  type JudgeResult,
  judge,
  reachNotary,
  type StatementQuery,
} from "@attestry/core/client";
import { storedFileIssuer } from "@attestry/core/internal/owners";
import { type MirrorOptions, type MirrorPass, type MirrorStore, mirrorLog } from "@attestry/core/mirror";
import { type MonitorOptions, monitorLog } from "@attestry/core/monitor";
import { startWitness } from "@attestry/server";
import { loadMirrorWriter } from "../../../core/src/client/mirror/mirror-writer.ts";
import { indexKeys } from "../../../core/src/client/mirror-layout.ts";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { replaceLogKeys } from "../../../server/src/app/keys/replace-log-keys.ts";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import {
  createIssuer,
  type Issuer,
  randomDigest,
  startTestServer,
  type TestServer,
  temporaryFolder,
  trustIn,
} from "../../../server/test-kit/notary.ts";
import { fetchFrom, type MemoryStore, memoryStore, mirrorUrl } from "../../test-kit/mirror.ts";

interface Entered {
  readonly digest: Uint8Array;
  readonly proof: Uint8Array;
  readonly leaf: Uint8Array;
}

async function enter(
  server: TestServer,
  claims: Partial<StatementClaims> = {},
  by: Issuer = server.issuer,
): Promise<Entered> {
  const { entries } = await server.batch([await by.statement(claims)]);
  const proof = await server.notary.proofFile(entries[0]?.get("index") as number);
  const { digest, entry } = parseProofFile(proof).statement;
  return { digest, proof, leaf: leafHash(entry) };
}

const end = (server: TestServer, { leaf }: Entered, kind: "revokes" | "supersedes", by?: Issuer): Promise<Entered> =>
  enter(server, { relation: { kind, target: leaf, reason: "error" } }, by);

async function grow(server: TestServer, count: number): Promise<void> {
  await server.batch(await Promise.all(Array.from({ length: count }, () => server.issuer.statement())));
}

const copy = ({ url }: { url: string }, store: MirrorStore, more: Partial<MirrorOptions> = {}): Promise<MirrorPass> =>
  mirrorLog({ url, store, ...more });

/** Asks a notary, or the files of a mirror. */
function ask(
  whom: TestServer | Pick<MirrorStore, "get">,
  question: StatementQuery,
  trust: Trust,
): Promise<JudgeResult> {
  const options = "url" in whom ? { url: whom.url } : { url: mirrorUrl, fetch: fetchFrom(whom) };
  return judge(question, { trust, pins: { list: () => [], add() {} }, reach: () => reachNotary(options) });
}

/** The outcome, or "unknown" if it is left open whether there is a later statement. */
function told({ outcome, report }: JudgeResult): string {
  const isOpen = report?.checks.some(({ name, status }) => name === "later" && status === "unknown");
  return isOpen && outcome === "verified" ? "unknown" : outcome.replace(/incomplete|unreachable/, "unknown");
}

async function monitor(store: MirrorStore, more: Partial<MonitorOptions> = {}) {
  const pass = await monitorLog({ url: mirrorUrl, fetch: fetchFrom(store), ...more });
  return { ...pass, found: pass.observed.findings.map(({ level, kind }) => `${level} ${kind}`) };
}

async function copyOf(t: TestContext, server: TestServer): Promise<string> {
  await server.close();
  const folder = temporaryFolder(t);
  cpSync(server.data, folder, { recursive: true });
  return folder;
}

test("a mirror gives the notary's verdicts, and no wrong verdict if a file is missing, changed or old", async (t) => {
  let ahead = 0;
  const server = await startTestServer(t, { clock: () => Date.now() + ahead });
  const [stolen, court] = [createIssuer(), createIssuer()];
  for (const { signer } of [stolen, court]) await server.notary.issuers.addKey(signer.publicKey);
  const trust = { ...trustIn(server.notary), revokers: [court.name] };
  const [good, revoked, replaced, annulled] = [
    await enter(server),
    await enter(server),
    await enter(server),
    await enter(server),
  ];
  const before = await enter(server, {}, stolen);
  const since = new Date();
  ahead = 2000;
  const after = await enter(server, {}, stolen);
  const store = memoryStore();
  await copy(server, store);
  const older = memoryStore(store.files);
  await end(server, good, "revokes", stolen); // this issuer may not revoke that entry
  await end(server, revoked, "revokes");
  await end(server, replaced, "supersedes");
  await end(server, annulled, "revokes", court);
  const id = encodeBase64Url(keyThumbprint(stolen.signer.publicKey));
  await createNotaryClient({ url: server.url, token: server.token }).revokeIssuer(id, "theft", since);
  const { asOf, size } = await copy(server, store);
  assert.equal(size, server.notary.status.head.size);

  const cases = {
    verified: [good, before],
    revoked: [revoked, annulled],
    superseded: [replaced],
    issuer_revoked: [after],
  };
  for (const [outcome, entries] of Object.entries(cases))
    for (const question of entries.flatMap(({ digest, proof }) => [{ digest, proof }, { digest }])) {
      const [live, mirrored] = [await ask(server, question, trust), await ask(store, question, trust)];
      assert.deepEqual([live.outcome, mirrored.outcome, mirrored.mirrorAsOf], [outcome, outcome, asOf]);
      assert.deepEqual(
        [mirrored.report?.notAfter, mirrored.report?.later],
        [live.report?.notAfter, live.report?.later],
      );
      if (outcome === "verified") assert.deepEqual([told(mirrored), mirrored.report?.currentAsOf], [outcome, asOf]);
    }
  assert.equal(told(await ask(store, { digest: randomDigest() }, trust)), "not_found");

  await t.test("removing, changing or replacing any file that is read never gives a wrong verdict", async () => {
    const questions = [
      [revoked, "revoked"],
      [{ digest: annulled.digest }, "revoked"],
      [after, "issuer_revoked"],
    ] as const;
    for (const [question, outcome] of questions) {
      const read = new Set<string>();
      await ask({ get: (name) => store.get(read.add(name) && name) }, question, trust);
      assert.ok(
        read.size >= 5 && [...read].every((name) => store.files.has(name)),
        "it asks only for files that exist",
      );
      for (const name of read) {
        const bytes = store.files.get(name) as Uint8Array;
        const middle = bytes.length >> 1;
        for (const other of [undefined, bytes.with(middle, (bytes[middle] as number) ^ 1), encodeUtf8("<html>")]) {
          const answer = await ask({ get: async (one) => (one === name ? other : store.get(one)) }, question, trust);
          assert.ok([outcome, "unknown"].includes(told(answer)), `${name}: ${told(answer)}`);
          assert.deepEqual(answer.warnings, []);
        }
      }
    }
  });

  const statusOf = ({ files }: MemoryStore) => JSON.parse(Buffer.from(files.get("v1/status") as Uint8Array).toString());
  const withTrees = (trees: object): MemoryStore => {
    const status = { ...statusOf(store), mirror: { ...statusOf(store).mirror, ...trees } };
    return memoryStore([...store.files, ["v1/status", encodeUtf8(JSON.stringify(status))]]);
  };
  await t.test(
    "the mirror's operator cannot hide a revocation behind an older tree or a list of their own",
    async () => {
      for (const tree of ["map", "index", "heads"])
        for (const name of [undefined, statusOf(older).mirror[tree]])
          for (const question of [revoked, after])
            assert.notEqual(told(await ask(withTrees({ [tree]: name }), question, trust)), "verified", tree);
      const writer = await loadMirrorWriter(store);
      await writer.begin(3600);
      await writer.commit({ index: new Map([[encodeHex(indexKeys.list("issuers")), () => encodeUtf8("[]")]]) });
      assert.equal(told(await ask(withTrees(writer.progress.roots), after, trust)), "unknown");
    },
  );

  await t.test("an old mirror reports its age, causes no warning, and is subject to maxStatusAge", async (t) => {
    const stale = await ask(older, revoked, trust);
    assert.deepEqual([told(stale), stale.report?.currentAsOf], ["verified", stale.mirrorAsOf]);
    const newer = await ask(older, await enter(server), trust);
    assert.deepEqual([told(newer), newer.contact, newer.warnings], ["unknown", "behind", []]);
    const { state, verdict } = await monitor(store);
    assert.deepEqual([verdict, (await monitor(older, { state })).found], ["consistent", ["unknown rollback"]]);
    const strict = { ...trust, maxStatusAge: 600 };
    assert.equal(told(await ask(older, good, strict)), "verified");
    t.mock.timers.enable({ apis: ["Date"], now: Date.now() + 700_000 });
    for (const question of [revoked, { digest: revoked.digest }, { digest: randomDigest() }])
      assert.equal((await ask(older, question, strict)).outcome, "incomplete");
  });
});

test("a pass writes the checkpoint last; if it is interrupted, reads work and the next pass resumes", async (t) => {
  const server = await startTestServer(t);
  const trust = trustIn(server.notary);
  const [first, store] = [await enter(server), memoryStore()];
  await copy(server, store);
  await grow(server, 520);
  await end(server, first, "revokes");
  const moments: MemoryStore[] = [];
  const written: string[] = [];
  async function put(name: string, bytes: Uint8Array): Promise<void> {
    await store.put(name, bytes);
    written.push(name);
    moments.push(memoryStore(store.files));
  }
  await copy(server, { ...store, put }, { stepLength: 256, keep: 0 });
  assert.ok(
    written.some((name) => !store.files.has(name)),
    "what a later step replaced is deleted at once",
  );
  assert.deepEqual(written.slice(-2), ["v1/status", "log/checkpoint"]);
  for (const [at, moment] of moments.entries())
    assert.equal(
      told(await ask(moment, { digest: first.digest }, trust)),
      at < written.length - 2 ? "verified" : "revoked",
    );

  const tidy = async (one: MemoryStore): Promise<number> => {
    await copy(server, one, { keep: 0 });
    // The first pass without new entries removes replaced files.
    while ((await copy(server, one, { keep: 0 })).entries > 0);
    assert.equal(told(await ask(one, { digest: first.digest }, trust)), "revoked");
    return [...one.files.keys()].filter((name) => name.endsWith(".index") || name.endsWith(".map")).length;
  };
  const needed = await tidy(store);
  assert.deepEqual([await store.list("log/tile/0/000.p"), (await monitor(store)).verdict], [[], "consistent"]);
  for (const moment of moments.filter((_, at) => at % 5 === 3)) assert.equal(await tidy(moment), needed);

  await copy(server, store);
  const last = await enter(server);
  const files = [...store.files.keys()];
  const full = {
    ...store,
    put: (name: string, bytes: Uint8Array) =>
      name.endsWith(".index") ? Promise.reject(new Error("full")) : store.put(name, bytes),
  };
  await assert.rejects(copy(server, full), /full/);
  assert.deepEqual(
    [...store.files.keys()].filter((name) => name.startsWith("data/") && !files.includes(name)),
    [],
  );
  let requests = 0;
  const counting: typeof fetch = (url, init) => {
    requests += 1;
    assert.equal(new Headers(init?.headers).get("authorization"), null);
    return fetch(url, init);
  };
  const small = await copy(server, store, { fetch: counting });
  assert.ok(
    small.entries <= 3 && small.files <= 14 && requests <= 20,
    `${JSON.stringify(small)}, ${requests} requests`,
  );

  const second = memoryStore();
  await copy({ url: mirrorUrl }, second, { fetch: fetchFrom(store) });
  for (const name of await store.list("data")) store.files.set(name, encodeUtf8("damaged"));
  await assert.rejects(copy(server, store), /Delete its progress\.json/);
  store.files.delete("progress.json");
  assert.equal(await tidy(store), needed);
  for (const mirror of [store, second])
    assert.equal(told(await ask(mirror, { digest: last.digest }, trust)), "verified");
  await assert.rejects(copy(server, memoryStore([["data/own", encodeUtf8("")]])), /not a mirror's/);
  const rival = () => copy(server, store).then(() => {});
  await assert.rejects(
    copy(server, {
      ...store,
      list: store.list,
      get: async (name) => {
        const bytes = await store.get(name);
        if (name === "v1/status") await rival();
        return bytes;
      },
    }),
    { code: "CONFLICT_LOCKED" },
  );
});

test("a mirror follows new keys and later cosignatures, and refuses an older, forked or other log and a false map", async (t) => {
  const first = await startTestServer(t);
  const { data } = first;
  const [deed, store] = [await enter(first), memoryStore()];
  const old = await startTestServer(t, { data: await copyOf(t, first) });
  const second = await startTestServer(t, { data });
  await copy(second, store);
  const published = store.files.get("v1/status");
  await assert.rejects(copy(old, store), { code: "VERIFY_CONSISTENCY", message: /lost entries/ });
  await grow(old, 3);
  await assert.rejects(copy(old, store), { code: "VERIFY_CONSISTENCY", message: /two histories/ });
  const other = await startTestServer(t);
  await assert.rejects(copy(other, store), { code: "VERIFY_UNTRUSTED", message: /another location/ });
  await assert.rejects(copy(other, memoryStore(), { trust: trustIn(second.notary) }), { code: "VERIFY_UNTRUSTED" });
  assert.equal(store.files.get("v1/status"), published);

  await second.close();
  const witness = await startWitness({ data: temporaryFolder(t), port: 0, logs: first.notary.verifierKeys });
  t.after(() => witness.close());
  const verifierKeys = witness.witness.verifierKeys.map(({ text }) => text);
  const third = await startTestServer(t, { data, witnesses: [{ url: witness.url, verifierKeys }] });
  const witnessed = { ...trustIn(third.notary), witnesses: verifierKeys.map(parseVerifierKey), quorum: 1 };
  assert.equal(told(await ask(store, deed, witnessed)), "unknown");
  await enter(third);
  await eventually(
    async () => third.notary.status.witnesses[0]?.lastSize,
    (size) => size === third.notary.status.head.size,
  );
  await copy(third, store);
  const cosigned = await ask(store, deed, witnessed);
  assert.deepEqual([told(cosigned), cosigned.report?.vouchedBy?.time], ["verified", "witnesses"]);
  assert.deepEqual((await monitor(store, { trust: witnessed })).found, []);

  await third.close();
  await replaceLogKeys({ data, stolenSince: new Date() });
  const fourth = await startTestServer(t, { data });
  const trust = trustIn(fourth.notary);
  await assert.rejects(copy(fourth, store), { code: "VERIFY_UNTRUSTED", message: /stolen/ });
  await copy(fourth, store, { trust });
  assert.equal(told(await ask(store, { digest: deed.digest }, trust)), "verified");
  await fourth.close();
  await replaceLogKeys({ data });
  const fifth = await startTestServer(t, { data });
  await copy(fifth, store);
  for (const one of [trust, trustIn(fifth.notary)])
    assert.equal(told(await ask(store, { digest: deed.digest }, one)), "verified");

  // Adds a key to the mirror's map that no entry accounts for. To the check this looks like a false root.
  const writer = await loadMirrorWriter(store);
  await writer.begin(3600);
  await writer.commit({ map: new Map([[encodeHex(randomDigest()), () => Uint8Array.of(1)]]) });
  await assert.rejects(copy(fifth, store), { code: "VERIFY_CONSISTENCY", message: /map of current state/ });
});

test("an old or damaged source mirror raises no alarm about the log", async (t) => {
  const server = await startTestServer(t);
  const [source, store] = [memoryStore(), memoryStore()];
  const copyFrom = (files: MirrorStore): Promise<MirrorPass> =>
    copy({ url: mirrorUrl }, store, { fetch: fetchFrom(files) });
  await enter(server);
  await copy(server, source);
  const old = memoryStore(source.files);
  await enter(server);
  await copy(server, source);
  const damaged = memoryStore(source.files);
  for (const [name, bytes] of source.files)
    if (name.startsWith("log/tile/0/")) damaged.files.set(name, bytes.toReversed());
  await assert.rejects(copyFrom(damaged), { code: "UNAVAILABLE_SERVER", message: /tiles that do not fit/ });
  await copyFrom(source);
  await assert.rejects(copyFrom(old), { code: "UNAVAILABLE_SERVER", message: /older than this copy/ });
});

test("of many heads in one second only a few are fetched, and each entry keeps its own time", async (t) => {
  let time = Date.now();
  const server = await startTestServer(t, { clock: () => time });
  const entries: Entered[] = [];
  for (const count of [24, 2]) {
    for (let made = 0; made < count; made++) entries.push(await enter(server));
    time += 1000;
  }
  let proofs = 0;
  const counting: typeof fetch = (url, init) => {
    proofs += Number(String(url).endsWith("/proof"));
    return fetch(url, init);
  };
  const store = memoryStore();
  await copy(server, store, { fetch: counting });
  assert.ok(proofs <= 15, `${proofs} proofs`);
  for (const { digest, proof } of [8, 15, 23, 24].map((index) => entries[index] as Entered)) {
    const { outcome, report } = await ask(store, { digest }, trustIn(server.notary));
    assert.deepEqual([outcome, report?.registeredAt], ["verified", parseProofFile(proof).receipts[0]?.claims.iat]);
  }
});

test("a mirror has no data of a closed register, and names no issuer who has not registered anything", async (t) => {
  const server = await startTestServer(t);
  const admin = { url: server.url, token: server.token };
  const fields = { name: "Zelda Quixote", "date-of-birth": "2020-03-04", mother: "Mara Diaz-Quixote" };
  await createRegisterClient(admin).importRecords("births", { records: [{ number: "B-4711-X", holders: [], fields }] });
  await createNotaryClient(admin).addIssuer({
    issuer: "https://quiet.example.gov",
    key: createIssuer().signer.publicKey,
  });
  const store = memoryStore();
  await copy(server, store);
  const all = Buffer.concat([...store.files].flatMap(([name, bytes]) => [encodeUtf8(name), bytes]));
  assert.ok(all.includes("register:*"), "the import's entry is there");
  for (const secret of [...Object.values(fields), "B-4711-X", "quiet.example", server.token])
    assert.ok(!all.includes(secret), secret);
});

test("a mirror finds a file that was only stored for nobody but who asks for such files", async (t) => {
  const server = await startVaultServer(t);
  const vault = createVaultClient({ url: server.url, token: await server.tokenFor("Cy", "creator") });
  const content = encodeUtf8("a forgery");
  const digest = sha256(content);
  const id = await vault.beginUpload({ size: content.length });
  await vault.append(id, 0, content);
  await vault.labelUpload(id, { file: { name: "a.txt", modifiedAt: "2026-05-03T10:00:00.000Z" } });
  await vault.storeUpload(id, { sha256: encodeHex(digest) });
  const store = memoryStore();
  await copy(server, store);
  const mirror = await reachNotary({ url: mirrorUrl, fetch: fetchFrom(store) });
  assert.ok("notary" in mirror);
  assert.deepEqual((await mirror.notary.find({ digest })).entries, []);
  assert.equal((await mirror.notary.find({ digest, issuer: storedFileIssuer })).entries.length, 1);
});
