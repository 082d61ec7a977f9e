// A rehearsal beside an office with a partner, a register on a shared chain and webhooks; then a real disaster.
import assert from "node:assert/strict";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { createPairingClient, createRegisterClient } from "@attestry/core/client";
import { type Change, encodeStep, parseRules } from "@attestry/core/register";
import { deployContract } from "@attestry/ledger/evm";
import { eventually, fundedAccount, startChain } from "../../../../../ledger/test-kit/chain.ts";
import { evmLedger } from "../../../../../notary/src/notary/anchoring/evm/evm-ledger.ts";
import { serve } from "../../../../../notary/test-kit/tsa.ts";
import { createPerson, fillOffices, hashOf } from "../../../../../registers/test-kit/register.ts";
import { addApiClient, randomHash } from "../../../../test-kit/http/programs.ts";
import { type TestServer, temporaryFolder } from "../../../../test-kit/notary.ts";
import { pairOffices, startOffice } from "../../../../test-kit/pairing.ts";
import { startRestored } from "../../../../test-kit/reopening.ts";
import { backUp } from "../backup.ts";

async function startReceiver(t: TestContext): Promise<{ url: string; bodies: string[] }> {
  const bodies: string[] = [];
  const url = await serve(t, async (request, response) => {
    const body = await text(request);
    bodies.push(body);
    response.end(JSON.parse(body).challenge ?? "");
  });
  return { url, bodies };
}

/** The paths that are posted to that server from now on. */
function recordPosts(t: TestContext, { url }: TestServer): string[] {
  const paths: string[] = [];
  function onRequest(message: unknown): void {
    const { request } = message as { request: IncomingMessage };
    if (request.method !== "GET" && request.socket.localPort === Number(new URL(url).port))
      paths.push(String(request.url));
  }
  subscribe("http.server.request.start", onRequest);
  t.after(() => unsubscribe("http.server.request.start", onRequest));
  return paths;
}

test("a rehearsal reaches no partner, chain or webhook, and a copy that takes over reaches them all", async (t) => {
  const chain = await startChain();
  t.after(() => chain.close());
  const account = await fundedAccount(chain, "county");
  const { contract } = await deployContract({ url: chain.url, chainId: chain.chainId, account });
  const location = temporaryFolder(t);
  const createSettings = () => ({
    agency: { name: "Alder County" },
    alertNetworks: ["127.0.0.1"],
    registers: ["land"],
    ledgerRegisters: ["land"],
    anchoring: [evmLedger({ url: chain.url, contract, account, finality: 0, everyMs: 1000 })],
    backups: { location },
    heartbeatTimes: { intervalMs: 2000, silenceMs: 3_600_000 },
  });
  const partner = await startOffice(t, "State Archives", { witnessWait: 1 });
  const office = await startOffice(t, "Alder County", createSettings());
  const pairingId = await pairOffices(partner, office);
  await eventually(
    async () => parseRules((await createRegisterClient({ url: office.url }).rules("land")).text).ledger,
    Boolean,
  );
  const { anybody, registrar, officer, senior } = await fillOffices(office);
  const holders = [{ name: "A. Moreau", share: [1, 1] as const }];
  await registrar.importRecords("land", { records: ["1", "2", "3"].map((number) => ({ number, holders })) });
  const [follower, receiver] = [await startReceiver(t), await startReceiver(t)];
  await anybody.follow("land", follower.url);
  const program = await addApiClient(office, "Permit system");
  await program.post("webhook", { url: receiver.url });

  /** Makes a step for the chain and the follower, and an event for the program. Returns a wait for their arrival. */
  async function work(server: TestServer, record: string): Promise<() => Promise<void>> {
    const [client, owner] = [createRegisterClient({ url: server.url }), createPerson()];
    const { version, holders } = await client.record("land", record);
    const change: Change[] = [
      { verb: "move", from: { party: holders[0]?.party ?? "" }, to: { party: owner.party }, share: [1, 1] },
    ];
    const about = {
      register: "land",
      record,
      version,
      rules: (await client.rules("land")).hash,
      applicant: owner.party,
    };
    const step = encodeStep({
      ...about,
      name: "identify",
      change,
      instruments: [randomHash()],
      at: { number: 0, time: 0 },
    });
    const lodged = await client.apply("land", step, []);
    for (const { sign } of [owner, officer, senior])
      await client.approve("land", lodged.application, await sign(hashOf(lodged)));
    const sha256 = randomHash();
    const { entry } = await program.post("notarize", { sha256 }, undefined, server);
    const revoked = await program.post("revoke", { entry, reason: "error" }, undefined, server);
    assert.ok(revoked["http"] < 300, revoked["detail"]);
    const awaitBody = (bodies: string[], ...parts: string[]) =>
      eventually(
        () => bodies,
        (all) => all.some((body) => parts.every((part) => body.includes(part))),
      );
    return async () => {
      await eventually(
        () => client.application("land", lodged.application),
        ({ state }) => state === "registered",
      );
      await awaitBody(follower.bodies, '"registered"', `"record":"${record}"`);
      for (const type of ["entry.revoked", "entry.anchored"]) await awaitBody(receiver.bodies, type, sha256);
    };
  }
  await (await work(office, "1"))();
  await backUp({ data: office.data, location });
  await eventually(
    () => office.notary.status,
    ({ head, witnesses, anchoring }) =>
      witnesses[0]?.lastSize === head.size && anchoring?.places[0]?.newestFinal?.size === head.size,
  );

  const posts = recordPosts(t, partner);
  const readOutside = async () => [
    await chain.control("eth_blockNumber"),
    ...posts,
    ...follower.bodies,
    ...receiver.bodies,
  ];
  const before = await readOutside();
  const rehearsal = await startRestored(t, location, createSettings());
  await eventually(
    () => rehearsal.client.review(),
    ({ takeover }) => takeover === "rehearsal",
  );
  await rehearsal.client.decide();
  await rehearsal.client.confirm("all");
  await work(rehearsal, "2");
  await createPairingClient({ url: rehearsal.url, token: rehearsal.token }).end(pairingId);
  await pause(5000); // only time can show that nothing is sent
  assert.deepEqual(await readOutside(), before);
  assert.equal((await partner.newest()).state, "active");
  await rehearsal.close();

  await office.close();
  const copy = await startRestored(t, location, { ...createSettings(), port: Number(new URL(office.url).port) });
  await copy.client.decide();
  await copy.client.confirm("all");
  await copy.client.takeOver();
  await (await work(copy, "2"))();
  const pairings = createPairingClient({ url: copy.url, token: copy.token });
  await partner.client.invite(true);
  await pairings.accept((await partner.newest()).invitation ?? "", true);
  const { id, code = "", missingEntries } = await partner.newest();
  await partner.client.confirm(id, code, missingEntries);
  await pairings.confirm(id, code);
  await eventually(
    () => pairings.list(),
    (list) => list.pairings.at(-1)?.state === "active",
  );
  assert.notDeepEqual(posts, []);
});
