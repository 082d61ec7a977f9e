import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { isAttestryError, leafHash, parseStatement, type StatementClaims, sha256, signStatement } from "@attestry/core";
import { createNotaryClient, type RegisterOptions } from "@attestry/core/client";
import { manifestContentType } from "@attestry/core/manifest";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import {
  createIssuer,
  now,
  postCose,
  postJson,
  randomDigest,
  startTestServer,
  temporaryFolder,
} from "../../../../server/test-kit/notary.ts";
import { loadNotaryIssuer } from "../../access/notary-issuer.ts";
import { successionKind } from "../../log/log-succession.ts";
import { createNotary } from "../create-notary.ts";

async function start(t: TestContext) {
  const server = await startTestServer(t);
  const client = createNotaryClient({ url: server.url });
  /** One request. Each result is "new", "known" or the code of the refusal. */
  const send = async (statements: readonly Uint8Array[], options?: RegisterOptions): Promise<string[]> =>
    (await client.register(statements, options)).map((result) => {
      if ("error" in result) return result.error.code;
      return result.isNew ? "new" : "known";
    });
  const sign = server.issuer.statement;
  const attempt = async (claims: Partial<StatementClaims>, options?: RegisterOptions): Promise<string | undefined> =>
    (await send([await sign(claims)], options))[0];
  async function add(claims: Partial<StatementClaims> = {}): Promise<Uint8Array> {
    const statement = await sign(claims);
    assert.deepEqual(await send([statement]), ["new"]);
    return statement;
  }
  return { server, send, sign, attempt, add };
}

function ending(kind: "revokes" | "supersedes", statement: Uint8Array): Partial<StatementClaims> {
  const { entry, subject, digest } = parseStatement(statement);
  const relation = { kind, target: leafHash(entry), reason: "a mistake" };
  return { subject, relation, digest: kind === "revokes" ? digest : randomDigest() };
}

test("withdrawn content is refused for its issuer alone, on both routes, until a request revives it", async (t) => {
  const { server, send, sign, attempt, add } = await start(t);
  const other = createIssuer();
  await server.notary.issuers.addKey(other.signer.publicKey);

  for (const kind of ["revokes", "supersedes"] as const) {
    const digest = randomDigest();
    const first = await add({ digest });
    await add(ending(kind, first));

    assert.equal(await attempt({ digest }), "POLICY_WITHDRAWN");
    assert.equal(await attempt({ digest }, { addPage: true }), "POLICY_WITHDRAWN");
    assert.equal(await attempt({ original: digest }), "POLICY_WITHDRAWN", "a sealed copy");
    assert.equal(await attempt({ digest, contentType: manifestContentType }), "POLICY_WITHDRAWN", "as a manifest");
    assert.equal(await attempt({ ...ending("supersedes", await add()), digest }), "POLICY_WITHDRAWN", "a replacement");
    assert.equal((await server.fetch("/entries", postCose(await sign({ digest })))).status, 409);
    assert.deepEqual(await send([first, await other.statement({ digest })]), ["known", "new"]);

    assert.equal((await server.fetch("/entries?revive=true", postCose(await sign({ digest })))).status, 201);
    assert.equal(await attempt({ digest }), "new");
  }
});

test("a second file under a record number must be a declared page or a replacement", async (t) => {
  const { server, send, sign, attempt, add } = await start(t);
  const [subject, page1, page2] = ["bill 7", randomDigest(), randomDigest()];
  const page = (digest = randomDigest()) => sign({ subject, digest });
  assert.deepEqual(await send([await page(page1), await page(page2)]), ["new", "new"]);

  assert.equal(await attempt({ subject }), "POLICY_NUMBER_TAKEN");
  assert.equal(await attempt({ subject }, { revive: true }), "POLICY_NUMBER_TAKEN");
  const { digest: ofOtherRecord } = parseStatement(await add());
  assert.equal(await attempt({ subject, digest: ofOtherRecord }), "POLICY_NUMBER_TAKEN", "filed under a wrong number");
  assert.deepEqual(await send([await page(page1), await page()]), ["new", "POLICY_NUMBER_TAKEN"], "page 2 is swapped");
  assert.deepEqual(await send([await page(page1), await page(page2), await page()]), ["new", "new", "new"]);
  assert.equal(await attempt({ subject }, { addPage: true }), "new");
  assert.equal(await attempt({ subject, original: page1 }), "new", "a sealed copy");
  assert.equal(await attempt({ subject, contentType: manifestContentType }), "new");

  const other = createIssuer();
  await server.notary.issuers.addKey(other.signer.publicKey);
  assert.deepEqual(await send([await other.statement({ subject })]), ["new"]);

  const replacement = await add(ending("supersedes", await add({ subject: "bill 8" })));
  assert.equal(await attempt({ subject: "bill 8" }), "POLICY_NUMBER_TAKEN");
  await add(ending("revokes", replacement));
  assert.equal(await attempt({ subject: "bill 8" }), "new", "the number has nothing in force");
});

test("a program's batch may have more pages than a group of statements", async (t) => {
  const { server } = await start(t);
  const post = async (path: string, body: object, token: string) =>
    (await server.fetch(path, postJson(body, token))).json();
  const { token } = await post("/v1/tokens", { name: "Permits", roles: ["issuer"] }, server.token);
  const page = () => ({ sha256: Buffer.from(randomDigest()).toString("hex"), subject: "plan 1" });

  const { results } = await post("/v1/notarize/batch", { files: Array.from({ length: 70 }, page) }, token);
  assert.deepEqual(
    results.filter((result: object) => "error" in result),
    [],
  );

  const refusal = await post("/v1/notarize", page(), token);
  assert.equal(refusal.code, "POLICY_NUMBER_TAKEN");
  assert.match(refusal.detail, /plan 1 has another file in force \(entry \d+\).*addPage/);
  const later = await post("/v1/notarize/batch", { files: [page(), { ...page(), addPage: true }] }, token);
  assert.deepEqual([later.results[0].error.code, typeof later.results[1].entry], ["POLICY_NUMBER_TAKEN", "number"]);
});

test("an entry ends once, also within one request, whatever the request declares", async (t) => {
  const { send, sign, add } = await start(t);
  const cases = [
    ["supersedes", "supersedes", "CONFLICT_EXISTS"],
    ["revokes", "supersedes", "CONFLICT_EXISTS"],
    ["revokes", "revokes", "CONFLICT_EXISTS"],
    ["supersedes", "revokes", "new"],
  ] as const;
  for (const [first, second, expected] of cases) {
    const target = await add();
    const statements = [await sign(ending(first, target)), await sign(ending(second, target))];
    assert.deepEqual(await send(statements, { revive: true, addPage: true }), ["new", expected], `${first}, ${second}`);
  }

  const digest = randomDigest();
  const file = await sign({ digest });
  const statements = [file, await sign(ending("revokes", file)), await sign({ digest })];
  assert.deepEqual(await send(statements), ["new", "new", "POLICY_WITHDRAWN"]);
});

test("requests that arrive together are not each other's pages", async (t) => {
  const { server, sign } = await start(t);
  const statements = await Promise.all(Array.from({ length: 8 }, () => sign({ subject: "bill 9" })));
  const answers = await Promise.all(statements.map((statement) => server.fetch("/entries", postCose(statement))));
  assert.deepEqual(answers.map(({ status }) => status).sort(), [201, ...Array(7).fill(409)]);
});

test("live recordings may have equal bytes, but no recording revives a file", async (t) => {
  const { attempt, add } = await start(t);
  const recording = { size: 2, rootHash: randomDigest() };
  const live = (digest: Uint8Array, time: string) => ({ subject: `cam-7-20270109T${time}Z.ts`, digest, recording });
  const docked = (digest: Uint8Array) => ({ subject: "unit-12/file-0123456789abcdef.mp4", digest, recording });

  const [empty, steady, permit] = [sha256(new Uint8Array()), randomDigest(), randomDigest()];
  for (const claims of [{ digest: empty }, live(steady, "100000"), { digest: permit }])
    await add(ending("revokes", await add(claims)));

  assert.equal(await attempt(docked(empty)), "new");
  assert.equal(await attempt(docked(steady)), "POLICY_WITHDRAWN");
  assert.equal(await attempt(docked(permit)), "POLICY_WITHDRAWN");
  assert.equal(await attempt(live(permit, "110000")), "POLICY_WITHDRAWN");
  assert.equal(await attempt(live(steady, "110000")), "new");
  assert.equal(await attempt(live(randomDigest(), "110000")), "new", "a recording has many entries under one subject");
  const storedProof = { subject: "unit-12/file-0123456789abcdef.mp4.proof", contentType: "application/cose" };
  assert.deepEqual([await attempt(storedProof), await attempt(storedProof)], ["new", "new"], "a file that has grown");
});

test("after a restore, lost statements return in any order, but do not undo what was decided since", async (t) => {
  const data = temporaryFolder(t);
  const { signer, statement: sign } = createIssuer();
  const signBefore = (claims: Partial<StatementClaims>) => sign({ ...claims, issuedAt: now() - 100 });
  const before = await createNotary({ data });
  await before.issuers.addKey(signer.publicKey);
  const own = await loadNotaryIssuer({ notary: before, path: dataFolder(data).custodyKey, now });
  const succession = { issuer: own.name, issuedAt: now() - 50, digest: randomDigest(), ...successionKind };
  await own.submit(await signStatement(succession, own.signer));
  await before.close();
  const notary = await createNotary({ data });
  t.after(() => notary.close());
  async function attempt(statement: Uint8Array): Promise<string> {
    const [outcome] = (await notary.register([statement])).outcomes;
    return outcome && "error" in outcome && isAttestryError(outcome.error) ? outcome.error.code : "accepted";
  }

  const digest = randomDigest();
  const first = await signBefore({ digest });
  const lost = [first, await signBefore(ending("revokes", first)), await signBefore(ending("supersedes", first))];
  for (const statement of lost) assert.equal(await attempt(statement), "accepted");
  assert.equal(await attempt(await sign({ digest })), "POLICY_WITHDRAWN");
  assert.equal(await attempt(await signBefore({ digest })), "accepted", "it was revived before the loss");

  const redone = await sign();
  for (const statement of [redone, await sign(ending("revokes", redone))]) await attempt(statement);
  assert.equal(await attempt(await signBefore({ digest: parseStatement(redone).digest })), "POLICY_WITHDRAWN");
  assert.equal(await attempt(await signBefore(ending("supersedes", redone))), "CONFLICT_EXISTS");
});
