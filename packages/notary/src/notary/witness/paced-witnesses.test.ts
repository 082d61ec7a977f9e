import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { encodeNote, encodeUtf8, parseAddCheckpoint, parseNote, parseTrustFile, verify } from "@attestry/core";
import { draftTrustFile, formatTrustFile } from "@attestry/core/internal/trust-draft";
import { pino } from "pino";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { randomDigest, startTestServer, type TestServer, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import type { WitnessOption } from "../notary.ts";
import { describeStatus } from "../routes/status-routes.ts";
import { createPaceStore } from "./pace-store.ts";
import { startPacedWitnesses } from "./paced-witnesses.ts";
import { startWitness } from "./start-witness.ts";
import { createWitnessClient } from "./witness-client.ts";
import { requestCosignatureOnce } from "./witness-requests.ts";

const logger = pino({ level: "silent" });
const minute = 60_000;

async function addWitness(t: TestContext, { notary }: TestServer, name: string): Promise<WitnessOption> {
  const { url, witness, close } = await startWitness({
    data: temporaryFolder(t),
    logs: notary.verifierKeys,
    port: 0,
    name,
  });
  t.after(close);
  return { url, verifierKeys: witness.verifierKeys.map(({ text }) => text) };
}

test("a witness with a pace gets one request in each interval, across restarts, and its Retry-After is obeyed", async (t) => {
  const server = await startTestServer(t);
  await server.batch([await server.issuer.statement()]);
  const { head } = server.notary.status;
  const start = Date.parse("2030-01-01T00:00:00Z");
  t.mock.timers.enable({ apis: ["Date"], now: start });
  const answers = [
    new Response("0\n", { status: 409 }),
    new Response("", { status: 429, headers: { "retry-after": "3600" } }),
    new Response("", { status: 503, headers: { "retry-after": "Tue, 01 Jan 2030 02:00:00 GMT" } }),
    new Response("", { status: 403, headers: { "retry-after": "soon" } }),
  ];
  const requestMinutes: number[] = [];
  const fetch = async (): Promise<Response> => {
    requestMinutes.push((Date.now() - start) / minute);
    return answers.shift() ?? new Response("", { status: 500 });
  };
  const paceStore = createPaceStore(temporaryFolder(t), undefined);
  for (let elapsed = 0; elapsed <= 135; elapsed += 5, t.mock.timers.tick(5 * minute))
    for (const isSender of [false, true, true]) {
      const countBefore = requestMinutes.length;
      const restarted = startPacedWitnesses({
        targets: [{ url: "http://127.0.0.1:1", keys: [], fetch, intervalMs: 10 * minute }],
        paceStore,
        isSender: () => isSender,
        getHead: () => head,
        consistencyPath: async () => [],
        save: async () => {},
        onRefusal: async () => {},
        logger,
      });
      await restarted.run();
      await restarted.close();
      if (!isSender) assert.equal(requestMinutes.length, countBefore, "only the leader sends");
    }
  assert.deepEqual(requestMinutes, [0, 10, 70, 120, 130]);
});

test("a required witness's Retry-After is obeyed too", async (t) => {
  const server = await startTestServer(t);
  await server.batch([await server.issuer.statement()]);
  const requestTimes: number[] = [];
  const fetch = async (): Promise<Response> => {
    requestTimes.push(performance.now());
    return new Response("", { status: 429, headers: { "retry-after": "1" } });
  };
  const client = createWitnessClient({
    targets: [{ url: "http://127.0.0.1:1", keys: [], fetch }],
    quorum: 1,
    consistencyPath: async () => [],
    save: async () => {},
    retryDelayMs: 1,
    logger,
  });
  t.after(client.close);
  client.publish(server.notary.status.head);
  await waitUntil(async () => requestTimes.length > 1);
  const [first = 0, second = 0] = requestTimes;
  assert.ok(second - first > 990, `asked again after ${second - first} ms`);
});

test("a slow witness holds up nothing, confirms later, and never stands in for a required one", async (t) => {
  const server = await startTestServer(t, { witnessWait: 600_000 });
  const { notary } = server;
  const [slow, required] = [await addWitness(t, server, "slow.example"), await addWitness(t, server, "near.example")];
  let gate = Promise.withResolvers<void>();
  const heldFetch: WitnessOption["fetch"] = (url, init) => gate.promise.then(() => fetch(url, init));
  const paced = { ...slow, intervalMs: 20, fetch: heldFetch };
  async function register(): Promise<{ index: number; digest: Uint8Array }> {
    const digest = randomDigest();
    const { entries } = await server.batch([await server.issuer.statement({ digest })]);
    return { index: Number(entries[0]?.get("index")), digest };
  }
  async function judge({ index, digest }: { index: number; digest: Uint8Array }, proof?: Uint8Array) {
    const trust = parseTrustFile(
      formatTrustFile(await draftTrustFile(describeStatus(notary), await notary.readTrustSources())),
    );
    const report = await verify({ proof: proof ?? (await notary.proofFile(index)), digest, trust });
    const witnessCheck = report.checks.find(({ name }) => name === "witnesses");
    return { status: witnessCheck?.status, detail: witnessCheck?.detail ?? "" };
  }
  const caughtUp = (): Promise<unknown> =>
    waitUntil(async () => notary.status.witnesses.every(({ lastSize }) => lastSize === notary.status.head.size));

  await notary.replaceWitnesses([paced]);
  const first = await register();
  assert.equal((await judge(first)).status, "pass");
  gate.resolve();
  await caughtUp();
  assert.match((await judge(first)).detail, /slow\.example/);

  const slowOnlyProof = await notary.proofFile(first.index);
  await register();
  await caughtUp();
  gate = Promise.withResolvers();
  await notary.replaceWitnesses([required, paced]);
  assert.equal((await judge(first, slowOnlyProof)).status, "unknown");
  assert.equal((await judge(first)).status, "pass", "a new proof of an old entry has today's quorum");
  const second = await register();
  const third = await register();
  assert.equal((await judge(second)).status, "pass");
  gate.resolve();
  await caughtUp();
  await notary.replaceWitnesses([required, paced]); // the required witness cosigns the same head again
  await caughtUp();
  for (const { index } of [second, third])
    assert.match(Buffer.from(await notary.proofFile(index)).toString("latin1"), /slow\.example/);
});

test("a request to a witness has only the log's signatures", async (t) => {
  const server = await startTestServer(t);
  await server.batch([await server.issuer.statement()]);
  const { head } = server.notary.status;
  const note = parseNote(head.note);
  const cosignatures = note.signatures.map((line) => ({ ...line, name: "partner.example/witness" }));
  const cosigned = encodeUtf8(encodeNote({ ...note, signatures: [...note.signatures, ...cosignatures] }));
  let sent: Uint8Array = new Uint8Array();
  async function fetch(_url: string, { body }: RequestInit): Promise<Response> {
    sent = await new Response(body).bytes();
    return new Response("0\n", { status: 409 });
  }
  const options = { consistencyPath: async () => [], signal: t.signal };
  await requestCosignatureOnce({ url: server.url, keys: [], fetch }, { ...head, note: cosigned }, 0, options);
  assert.deepEqual(parseAddCheckpoint(sent).checkpoint, note);
});
