/** Neither a server that impersonates the notary nor a mirror that omits entries can cause a wrong verdict. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { encodeBase64Url, encodeHex, keyThumbprint, leafHash, parseProofFile, type Trust } from "@attestry/core";
import {
  createNotaryClient,
  type JudgeResult,
  judge,
  reachNotary,
  reachNotaryForMany,
  type StatementQuery,
} from "@attestry/core/client";
import { mirrorLog } from "@attestry/core/mirror";
import { loadMirrorWriter } from "../../../core/src/client/mirror/mirror-writer.ts";
import { encodeNumbers, headsKeys, indexKeys } from "../../../core/src/client/mirror-layout.ts";
import { createIssuer, startTestServer, trustIn } from "../../../server/test-kit/notary.ts";
import { fetchFrom, type MemoryStore, memoryStore, mirrorUrl } from "../../test-kit/mirror.ts";

/** Answers in the notary's place, unless it returns undefined. `ask` gets the notary's own answer. */
type Lie = (path: string, ask: () => Promise<Response>) => Promise<Response | undefined> | undefined;

async function ask(url: string, send: typeof fetch, question: StatementQuery, trust: Trust, reach = reachNotary) {
  return judge(question, { trust, pins: { list: () => [], add() {} }, reach: () => reach({ url, fetch: send }) });
}

/** The outcome, or "unchecked" if the proof is valid but it is unknown whether it was revoked. */
function told({ outcome, report }: JudgeResult): string {
  const isOpen = report?.checks.some(({ name, status }) => name === "later" && status === "unknown");
  return isOpen && outcome === "verified" ? "unchecked" : outcome;
}

/** Starts a notary with a good entry, a revoked one, and entries from before and after the theft of an issuer's key. */
async function startScene(t: TestContext) {
  let ahead = 0;
  const server = await startTestServer(t, { clock: () => Date.now() + ahead });
  const admin = createNotaryClient({ url: server.url, token: server.token });
  const robbed = createIssuer();
  await server.notary.issuers.addKey(robbed.signer.publicKey);
  async function enter(by = server.issuer, claims = {}) {
    const index = (await server.batch([await by.statement(claims)])).entries[0]?.get("index") as number;
    const proof = await server.notary.proofFile(index);
    const { digest, entry } = parseProofFile(proof).statement;
    return { index, digest, proof, leaf: leafHash(entry) };
  }
  const [good, revoked, before] = [await enter(), await enter(), await enter(robbed)];
  const since = new Date();
  ahead = 2000;
  const after = await enter(robbed);
  await enter(server.issuer, {
    digest: revoked.digest,
    relation: { kind: "revokes", target: revoked.leaf, reason: "error" },
  });
  const again = await enter(server.issuer, { digest: revoked.digest, subject: "again" });
  await admin.revokeIssuer(encodeBase64Url(keyThumbprint(robbed.signer.publicKey)), "theft", since);
  return { server, admin, trust: trustIn(server.notary), good, revoked, before, after, again };
}

test("the answers of a server that claims to be the notary count only if signed by the log, or proved", async (t) => {
  const { server, admin, trust, good, revoked, before, after } = await startScene(t);
  const through =
    (lie: Lie): typeof fetch =>
    async (url, init) =>
      (await lie(new URL(String(url)).pathname, () => fetch(url, init))) ?? fetch(url, init);
  /** Returns a forged body with the headers of the notary's real answer. */
  const forge = async (real: () => Promise<Response>, body: Uint8Array | object): Promise<Response> => {
    const { headers } = await real();
    return new Response(body instanceof Uint8Array ? (body as BodyInit) : JSON.stringify(body), { headers });
  };
  const outcome = async (lie: Lie, question: StatementQuery): Promise<string> => {
    const one = told(await ask(server.url, through(lie), question, trust));
    assert.equal(told(await ask(server.url, through(lie), question, trust, reachNotaryForMany)), one);
    return one;
  };
  const outcomes = (lie: Lie): Promise<string[]> =>
    Promise.all([good, revoked, before, after].map((question) => outcome(lie, question)));
  const truth = ["verified", "revoked", "verified", "issuer_revoked"];

  const { size } = server.notary.status.head;
  assert.deepEqual(await outcomes(() => undefined), truth);
  assert.equal(server.notary.status.head.size, size, "signed answers need no root in the log");
  assert.equal((await ask(server.url, fetch, { digest: good.digest }, trust)).isSearchUnsigned, undefined);

  // Answers without a signature, like those of a notary behind a proxy that drops unknown headers.
  const unsigned: Lie = async (_path, real) => {
    const response = await real();
    const headers = { "content-type": response.headers.get("content-type") ?? "" };
    return new Response(response.body, { status: response.status, headers });
  };
  assert.deepEqual(await outcomes(unsigned), truth);

  const hidesRevocation: Lie = (path, real) => {
    const state = { index: revoked.index, leafHash: encodeHex(revoked.leaf), hasLater: false };
    if (path === "/v1/entry-states") return forge(real, { entries: [state] });
    return path.endsWith(`/${revoked.index}/proof`) ? forge(real, revoked.proof) : undefined;
  };
  assert.equal(await outcome(hidesRevocation, revoked), "incomplete");
  const goodStatus = await admin.statusProof(good.index);
  for (const status of [
    new Response("", { status: 404 }),
    new Response("junk"),
    new Response(goodStatus as BodyInit),
  ]) {
    const lie: Lie = (path, real) =>
      path.endsWith(`/${revoked.index}/status`) ? Promise.resolve(status.clone()) : hidesRevocation(path, real);
    assert.equal(await outcome(lie, revoked), "unchecked");
  }

  const listing =
    (issuers: readonly object[]): Lie =>
    (path, real) =>
      path === "/v1/issuers" ? forge(real, { issuers }) : undefined;
  assert.equal(await outcome(listing([]), after), "unchecked");
  const allRevoked = (await admin.listIssuers()).map((one) => ({ ...one, revokedAt: "2001-01-01T00:00:00Z" }));
  assert.deepEqual(await outcomes(listing(allRevoked)), ["incomplete", "revoked", "incomplete", "incomplete"]);

  const findsNothing: Lie = (path, real) => (path === "/v1/entries" ? forge(real, { entries: [] }) : undefined);
  const hidden = await ask(server.url, through(findsNothing), { digest: good.digest }, trust);
  assert.deepEqual([hidden.outcome, hidden.isSearchUnsigned], ["not_found", true]);

  const denied = async (status: number, question: StatementQuery): Promise<unknown[]> => {
    const init = { status, headers: { "content-type": "application/problem+json" } };
    const lie: Lie = async (path) => (path.endsWith("/proof") ? Response.json({ code: "NOT_FOUND" }, init) : undefined);
    const answer = await ask(server.url, through(lie), question, trust);
    return [told(answer), answer.isSearchUnsigned];
  };
  assert.deepEqual(await denied(404, { record: good.index }), ["not_found", true]);
  assert.deepEqual(await denied(410, { record: good.index }), ["unreachable", undefined]);
  assert.deepEqual(await denied(404, revoked), ["unchecked", undefined]);

  await t.test("replayed answers, and answers that another log signed, count as unsigned", async (t) => {
    const recorded = new Map<string, Response>();
    const records: Lie = async (path, real) => {
      recorded.set(path, await real());
      return recorded.get(path)?.clone();
    };
    const replays: Lie = async (path, real) => recorded.get(path)?.clone() ?? records(path, real);
    const search = (lie: Lie): Promise<JudgeResult> => ask(server.url, through(lie), { digest: good.digest }, trust);
    assert.equal((await search(records)).isSearchUnsigned, undefined);
    const replayed = await search(replays);
    assert.deepEqual([replayed.isSearchUnsigned, typeof replayed.report?.currentAsOf], [true, "number"]);
    const other = await startTestServer(t);
    const send: typeof fetch = (url, init) =>
      fetch(String(url).includes("/v1/entries?") ? String(url).replace(server.url, other.url) : url, init);
    assert.equal((await ask(server.url, send, { digest: good.digest }, trust)).isSearchUnsigned, true);
    t.mock.timers.enable({ apis: ["Date"], now: Date.now() + 400_000 });
    assert.equal(told(await search(replays)), "unchecked", "only a mirror, whose age is shown, may be old");
  });
});

test("the verdict does not hide that a mirror omitted an entry or the entry's first head", async (t) => {
  const { server, trust, revoked, before, after, again } = await startScene(t);
  const store = memoryStore();
  const { size } = await mirrorLog({ url: server.url, store });
  const answer = (files: MemoryStore, question: StatementQuery) => ask(mirrorUrl, fetchFrom(files), question, trust);
  async function changed(tree: "index" | "heads", key: Uint8Array, numbers: number[]): Promise<MemoryStore> {
    const files = memoryStore(store.files);
    const writer = await loadMirrorWriter(files);
    await writer.begin(3600);
    await writer.commit({ [tree]: new Map([[encodeHex(key), () => encodeNumbers(numbers)]]) });
    const status = JSON.parse(Buffer.from(files.files.get("v1/status") as Uint8Array).toString());
    const mirror = { ...status.mirror, ...writer.progress.roots };
    await files.put("v1/status", Buffer.from(JSON.stringify({ ...status, mirror })));
    return files;
  }

  const { digest } = revoked;
  const later = await answer(await changed("index", indexKeys.file(digest), [again.index]), { digest });
  assert.deepEqual([later.report?.entry?.index, later.isSearchUnsigned], [again.index, true]);
  const none = await answer(await changed("index", indexKeys.file(digest), []), { digest });
  assert.deepEqual([none.outcome, none.isSearchUnsigned], ["not_found", true]);

  const onlyNewestHead = await changed("heads", headsKeys.spans(0), [0, size]);
  const outcomes = (files: MemoryStore): Promise<string[]> =>
    Promise.all(
      [{ digest: before.digest }, { digest: after.digest }, after].map((one) => answer(files, one).then(told)),
    );
  assert.deepEqual(await outcomes(store), ["verified", "issuer_revoked", "issuer_revoked"]);
  assert.deepEqual(await outcomes(onlyNewestHead), ["incomplete", "incomplete", "issuer_revoked"]);
  assert.equal((await answer(onlyNewestHead, before)).outcome, "verified");
});
