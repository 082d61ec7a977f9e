/** Tests what a monitor finds when it checks real notaries, and logs that misbehave. */
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { type TestContext, test } from "node:test";
import {
  concatBytes,
  encodeEntryBundle,
  encodeProofFile,
  encodeUtf8,
  keyThumbprint,
  leafHash,
  parseProofFile,
  parseStatement,
  thumbprintUri,
  withTreeEvidence,
} from "@attestry/core";
import { type MonitorOptions, type MonitorPass, monitorLog } from "@attestry/core/monitor";
import { parsePolicy } from "@attestry/core/tlog";
import { startWitness } from "@attestry/server";
import { testLog, testWitness } from "../../../core/test-kit/log.ts";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { beginSuccessor } from "../../../server/src/app/backup/successor.ts";
import { replaceLogKeys } from "../../../server/src/app/keys/replace-log-keys.ts";
import {
  createIssuer,
  now,
  startTestServer,
  type TestServer,
  temporaryFolder,
  trustIn,
} from "../../../server/test-kit/notary.ts";

const found = ({ observed }: MonitorPass): string[] => observed.findings.map(({ level, kind }) => `${level} ${kind}`);
const said = ({ observed }: MonitorPass): string => observed.findings.map(({ message }) => message).join("\n");
const look = ({ url }: { url: string }, options: Partial<MonitorOptions> = {}): Promise<MonitorPass> =>
  monitorLog({ url, ...options });

async function grow(server: TestServer, count: number): Promise<TestServer> {
  await server.batch(await Promise.all(Array.from({ length: count }, () => server.issuer.statement())));
  return server;
}

/** Stops the notary, and copies its folder. */
async function copyOf(t: TestContext, server: TestServer): Promise<string> {
  await server.close();
  const copy = temporaryFolder(t);
  cpSync(server.data, copy, { recursive: true });
  return copy;
}

/** Passes on the notary's answers, and changes those for the matching paths. */
function changing(path: RegExp, change: (bytes: Uint8Array) => Uint8Array | Response): typeof fetch {
  return async (url, init) => {
    const answer = await fetch(url, init);
    const changed = path.test(String(url)) ? change(await answer.bytes()) : answer;
    return changed instanceof Response ? changed : new Response(changed as BodyInit);
  };
}

const flip = (bytes: Uint8Array): Uint8Array => bytes.with(-1, (bytes.at(-1) ?? 0) ^ 1);
const away = (): Response => new Response("", { status: 503 });

test("a growing log is followed across tile boundaries; each entry is reported once, and altered data is detected", async (t) => {
  const server = await startTestServer(t);
  const issuers = [server.issuer.name];
  let pass = await look(server, { issuers });
  const told: number[] = [];
  for (const count of [1, 255, 0, 1, 260]) {
    if (count > 0) await grow(server, count);
    do {
      pass = await look(server, { state: pass.state, issuers, mostListed: 100 });
      assert.deepEqual([pass.verdict, found(pass)], ["consistent", []], said(pass));
      assert.ok(pass.observed.entries.length <= 256);
      told.push(...pass.observed.entries.map(({ index }) => index));
    } while (pass.hasMore);
  }
  assert.deepEqual(told, [...Array(517).keys()]);

  for (const [path, change, finding, next] of [
    [/tile\/entries\/001$/, flip, "alarm tile", 256],
    [/tile\/0\/000$/, flip, "alarm tile", 0],
    [/tile\/1\//, flip, "alarm tile", undefined],
    [
      /checkpoint$/,
      (bytes: Uint8Array) => encodeUtf8(Buffer.from(bytes).toString().replace("\n517\n", "\n518\n")),
      "alarm checkpoint",
      undefined,
    ],
    [/tile\/entries\/001$/, away, "unknown unreachable", 256],
    [/proof$/, away, "unknown unreachable", 0],
    [/checkpoint$/, () => encodeUtf8("<html>Sign in to the network"), "unknown unreachable", undefined],
    [/anchors/, () => encodeUtf8('{"anchors":7}'), "unknown anchor", 517],
  ] as const) {
    const ended = await look(server, { fetch: changing(path, change) });
    assert.deepEqual([found(ended), ended.state?.next], [[finding], next], `${path}: ${said(ended)}`);
  }

  // An entry and a tile that match each other must still match the checkpoint.
  const others = Array<Uint8Array>(256).fill(parseStatement(await server.issuer.statement()).entry);
  const swapped = changing(/tile\/(0|entries)\/000$/, ({ length }) =>
    length === 8192 ? concatBytes(...others.map((one) => leafHash(one))) : encodeEntryBundle(others),
  );
  assert.deepEqual(found(await look(server, { fetch: swapped })), ["alarm tile"]);
  const stopped = await look(server, { signal: AbortSignal.abort() });
  assert.deepEqual([stopped.verdict, stopped.hasMore], ["incomplete", false]);
});

test("an old copy, a fork, a history that the witness disagrees with, and a successor are reported", async (t) => {
  const first = await grow(await startTestServer(t), 2);
  const early = await look(first);
  const [data, forSuccessor] = [await copyOf(t, first), await copyOf(t, first)];
  const witness = await startWitness({ data: temporaryFolder(t), port: 0, logs: first.notary.verifierKeys });
  t.after(() => witness.close());
  const verifierKeys = witness.witness.verifierKeys.map(({ text }) => text);
  const real = await grow(
    await startTestServer(t, { data: first.data, witnesses: [{ url: witness.url, verifierKeys }] }),
    2,
  );
  await eventually(
    async () => real.notary.status.witnesses[0]?.lastSize,
    (size) => size === 4,
  );
  const policy = parsePolicy(`witness w ${verifierKeys[0]} ${witness.url}\nquorum w`);
  const { state, verdict, observed } = await look(real, { state: early.state, policy });
  assert.deepEqual([verdict, observed.extends, observed.cosigned.map(({ size }) => size)], ["consistent", 2, [4]]);
  const absent = parsePolicy(`witness a ${testWitness("a", 1).verifierKey.text}\nquorum a`);
  assert.deepEqual(found(await look(real, { state, policy: absent })), ["unknown cosignature"]);
  const forged = changing(/log\/checkpoint$/, (bytes) => bytes.with(-500, bytes.at(-500) === 65 ? 66 : 65));
  assert.deepEqual(found(await look(real, { state, fetch: forged })), ["alarm cosignature"]);

  const copy = await startTestServer(t, { data });
  for (const [more, finding] of [
    [1, "alarm rollback"],
    [1, "alarm fork"],
    [1, "alarm fork"],
  ] as const) {
    const pass = await look(await grow(copy, more), { state });
    assert.deepEqual([found(pass), pass.state], [[finding], state]);
    assert.deepEqual(pass.observed.findings[0]?.evidence, [state?.checkpoint, pass.observed.checkpoint]);
  }
  assert.equal((await look(copy, { state: early.state })).verdict, "consistent");
  assert.match(
    said(await look(copy, { state: early.state, policy })),
    /^The checkpoint at the witness .* two histories/,
  );

  await beginSuccessor({ data: forSuccessor }, "successor.example.gov", undefined);
  const successor = await startTestServer(t, { data: forSuccessor });
  const ended = await look(successor, { state });
  assert.deepEqual([found(ended), ended.state], [["alarm succession"], state]);
  assert.match(
    said(ended),
    /It has the old log's keys\. Entries 2 to 3 of the old log, which this monitor has seen, did not/,
  );
  assert.match(said(await look(successor, { state: early.state })), /It has all entries/);
  const fresh = await look(successor);
  assert.deepEqual([fresh.verdict, found(fresh)], ["consistent", ["notice succession"]]);
  assert.deepEqual(found(await look(real, { state: fresh.state })), ["alarm another_log"]);
});

test("a planned change of keys is followed; after a theft only a new trust file helps, and the old keys never return", async (t) => {
  const first = await grow(await startTestServer(t), 1);
  const { data } = first;
  const trust = trustIn(first.notary);
  const { state } = await look(first);
  const old = await startTestServer(t, { data: await copyOf(t, first) });
  await replaceLogKeys({ data });
  const second = await grow(await startTestServer(t, { data }), 1);
  const changed = await look(second, { state, trust });
  assert.deepEqual(
    [changed.verdict, found(changed), changed.observed.read],
    ["consistent", ["notice key_change"], { from: 1, to: 3, signatures: 2 }],
  );
  assert.deepEqual(found(await look(second, { state: changed.state })), []);
  assert.match(said(await look(old, { state: changed.state, trust })), /keys that were replaced/);

  const thief = await startTestServer(t, { data: await copyOf(t, second) });
  await replaceLogKeys({ data, stolenSince: new Date() });
  const third = await startTestServer(t, { data });
  const stolen = await look(third, { state: changed.state });
  assert.match(said(stolen), /may have been stolen/);
  for (const pass of [stolen, await look(thief, { state: stolen.state }), await look(third, { trust })])
    assert.deepEqual(found(pass), ["alarm keys"]);
  const confirmed = await look(third, { state: stolen.state, trust: trustIn(third.notary) });
  assert.deepEqual([found(confirmed), confirmed.observed.extends], [["notice key_change"], 3]);
  assert.equal((await look(third)).observed.read?.signatures, 4);
});

test("entries and anchors that an honest notary would not have are reported", async () => {
  const log = testLog("log.example.gov", now());
  const [clerk, stranger, hidden] = [createIssuer(), createIssuer(), createIssuer()];
  const issuer = "https://clerk.example.gov";
  const statements = [
    await clerk.statement({ issuer }),
    flip(await clerk.statement({ issuer })),
    await stranger.statement({ issuer }),
    await stranger.statement({ issuer: clerk.name }),
    await hidden.statement({ issuer: "https://CLERK.example.gov/" }),
  ];
  for (const statement of statements) log.append(statement);
  const entries = statements.map((one) => parseStatement(one).entry);
  const checkpoint = await log.checkpoint();
  const rootHash = Buffer.from(Buffer.from(checkpoint).toString().split("\n")[2] ?? "", "base64").toString("hex");
  const anchor = { place: "chain", kind: "ledger", state: "final", size: 5, rootHash };
  const last = parseProofFile(await log.proof(4, { evidence: {} }));
  const [{ verifierKeys = [], receiptKeys = [] } = {}] = log.trust.logs;
  const answers: Record<string, object> = {
    "/v1/status": {
      origin: log.origin,
      treeSize: 5,
      verifierKeys: verifierKeys.map(({ text }) => text),
      receiptKey: receiptKeys.map(thumbprintUri)[0],
    },
    "/v1/anchors": { anchors: [{ ...anchor, size: 4 }, anchor, { ...anchor, place: "tsa", kind: "authority" }] },
    "/log/checkpoint": checkpoint,
    "/log/tile/0/000.p/5": concatBytes(...entries.map((one) => leafHash(one))),
    "/log/tile/entries/000.p/5": encodeEntryBundle(entries),
    "/v1/entries/0/proof": await log.proof(0),
    "/v1/entries/2/proof": await log.proof(2),
    "/v1/entries/4/proof": encodeProofFile({
      ...last,
      receipts: last.receipts.map((one) => withTreeEvidence(one, { anchors: [Uint8Array.of(1)] })),
    }),
  };
  const pass = await monitorLog({
    url: "https://log.example.gov",
    async fetch(url) {
      const answer = answers[(url as URL).pathname];
      return answer instanceof Uint8Array ? new Response(answer as BodyInit) : Response.json(answer);
    },
    trust: { ...log.trust, issuers: [{ issuer, keys: [keyThumbprint(clerk.signer.publicKey)] }] },
    issuers: [issuer],
  });
  assert.deepEqual(
    found(pass),
    ["alarm anchor", "alarm anchor", "unknown anchor", "alarm entry", "alarm issuer", "alarm issuer", "unknown entry"],
    said(pass),
  );
  assert.deepEqual(
    pass.observed.entries.map(({ index, isNewKey }) => `${index} ${isNewKey}`),
    ["0 true", "1 false", "2 true", "4 false"],
  );
  assert.deepEqual([pass.observed.read?.signatures, pass.state?.unchecked], [3, 1]);
});
