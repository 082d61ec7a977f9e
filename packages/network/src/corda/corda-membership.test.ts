/** Members joining and leaving, without nodes. For real nodes see scripts/corda.full.test.ts. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { acceptMember, joinNetwork, removeMember, renewMember, replaceNode, writeInvitation } from "../membership.ts";
import { writeMembershipRequest } from "../membership-requests.ts";
import { createNetwork, loadNetworkFolder } from "../network-operations.ts";
import { buildMember, findPlannedNode, withNodes } from "../network-plan.ts";
import { readStatus } from "../network-status.ts";
import { createPlan } from "../read-plan.ts";
import { readBridgeToken } from "./bridge-process.ts";
import { parseCertificate } from "./corda-certificates.ts";
import { type CordaCard, readCards } from "./member-cards.ts";
import { createMemberKeys, replaceKeys } from "./member-keys.ts";
import { sendTestAnchor } from "./send-test-anchor.ts";

const cardsIn = async (path: string): Promise<CordaCard[]> => readCards(await loadNetworkFolder(path));

/** County and court have founded the network, and the police have asked to join. */
async function setUp(t: TestContext): Promise<Record<"home" | "founders" | "police" | "request", string>> {
  const home = mkdtempSync(join(tmpdir(), "attestry-corda-"));
  t.after(() => rmSync(home, { recursive: true }));
  const [founders, police] = [join(home, "founders"), join(home, "police")];
  const [invitation, request] = [join(home, "invitation.json"), join(home, "request.json")];
  await createNetwork(founders, createPlan({ kind: "corda", members: ["county", "court"] }));
  await writeInvitation(founders, invitation);
  await joinNetwork({ invitation, path: police, member: "police", nodes: 1, request });
  return { home, founders, police, request };
}

test("a newcomer gets the members' network map, and each member's secrets stay in its key folder", async (t) => {
  const { home, founders, police, request } = await setUp(t);
  await acceptMember(founders, request);
  assert.equal((await cardsIn(police)).length, 3);
  assert.deepEqual(await cardsIn(founders), await cardsIn(police));
  const files = readdirSync(home, { recursive: true, withFileTypes: true })
    .filter((one) => one.isFile())
    .map(({ parentPath, name }) => ({ folder: parentPath, text: readFileSync(join(parentPath, name), "utf8") }));
  for (const own of [join(founders, "keys", "county"), join(police, "keys", "police")]) {
    const secrets = files.flatMap(
      ({ folder, text }) => (folder === own && text.match(/(?<="(key|token|password)":")[^"]+/g)) || [],
    );
    assert.ok(secrets.length >= 7);
    for (const { folder, text } of files)
      assert.ok(folder === own || !secrets.some((one) => text.includes(one)), folder);
  }
});

test("renewing keeps a node's key, and replacing changes it", async (t) => {
  const { founders, police, request } = await setUp(t);
  const accepted = async () => {
    await acceptMember(founders, request);
    return parseCertificate((await cardsIn(founders))[2]?.nodes[0]?.certificate ?? "");
  };
  const first = await accepted();
  t.mock.timers.enable({ apis: ["Date"], now: Date.now() + 86_400_000 });
  await renewMember(police, "police", request);
  const renewed = await accepted();
  assert.ok(renewed.publicKey.equals(first.publicKey) && renewed.validToDate > first.validToDate);
  await replaceNode(police, "police-1", request);
  assert.ok(!(await accepted()).publicKey.equals(first.publicKey));
});

test("a card with a second notary, another notary's key or an address that its node did not sign is refused", async (t) => {
  const { founders, police, request } = await setUp(t);
  const [county, , own] = await cardsIn(police);
  assert.ok(county && own);
  const refuses = async (from: string, to: string, card: CordaCard): Promise<void> => {
    const before = await cardsIn(to);
    await writeMembershipRequest(
      await loadNetworkFolder(from),
      buildMember({ member: card.member, nodes: 1 }),
      { card },
      request,
    );
    await assert.rejects(acceptMember(to, request), { code: "USAGE_FILE" });
    assert.deepEqual(await cardsIn(to), before);
  };
  await refuses(founders, police, await replaceKeys(founders, county, "notary"));
  await refuses(police, founders, { ...own, nodes: own.nodes.map((node) => ({ ...node, port: node.port + 1 })) });
  await refuses(
    police,
    founders,
    await createMemberKeys(police, buildMember({ member: "police", nodes: 1 }), [], true),
  );
});

test("a member can leave unless it runs Corda's notary; the members who must also remove it are named", async (t) => {
  const { police } = await setUp(t);
  await assert.rejects(removeMember(police, "county"), { code: "USAGE", message: /runs the network's only notary/ });
  assert.match(String((await removeMember(police, "court")).next), /These members do the same: county\.$/);
  assert.deepEqual(
    (await cardsIn(police)).map(({ member }) => member),
    ["county", "police"],
  );
});

test("status warns of certificates that expire soon", async (t) => {
  const { founders } = await setUp(t);
  t.mock.timers.enable({ apis: ["Date"], now: Date.now() + 3600 * 86_400_000 });
  assert.match(String((await readStatus(founders))[0]?.problem), /valid until .* attestry network renew/);
});

test("on real machines status is healthy only after a test anchor through the bridge in the plan", async (t) => {
  const { founders } = await setUp(t);
  const token = await readBridgeToken(await loadNetworkFolder(founders), "county");
  const sent: { readonly key: string; readonly size: number; readonly root: string }[] = [];
  let notarises = false;
  const bridge = createServer(async (request, response) => {
    if (request.headers.authorization !== `Bearer ${token}`) return void response.writeHead(401).end("{}");
    if (request.method === "POST") sent.push((await json(request)) as (typeof sent)[number]);
    const party = { name: "county", key: "key" };
    const newest = notarises ? sent.at(-1) : undefined;
    response.end(JSON.stringify({ notary: party, members: [party], quorum: 1, time: 1, transactions: [], newest }));
  }).listen(0, "127.0.0.1");
  t.after(() => bridge.close());
  await once(bridge, "listening");
  const send = async (rpc?: string, patienceMs?: number): Promise<boolean> => {
    const { plan } = await loadNetworkFolder(founders);
    const placed = withNodes(plan, (node) => ({
      ...node,
      host: `${node.name}.invalid`,
      rpc: node.name === "county-1" ? rpc : undefined,
    }));
    return sendTestAnchor({ path: founders, plan: placed }, findPlannedNode(placed, "county-1"), patienceMs);
  };
  await assert.rejects(send(), { code: "USAGE_FILE", message: /where this machine reaches its bridge/ });
  const url = `http://127.0.0.1:${(bridge.address() as AddressInfo).port}`;
  await assert.rejects(send(url, 50), { code: "UNAVAILABLE_LEDGER", message: /Check that Corda's notary/ });
  notarises = true;
  assert.equal(await send(url), true);
  assert.deepEqual([sent.length, sent[1]?.key], [2, sent[0]?.key], "an earlier anchor of the same log does not count");
});

test("a network with test keys can still be read, but accepts no new members", async (t) => {
  const { founders, request } = await setUp(t);
  rmSync(join(founders, "members"), { recursive: true });
  assert.match(String((await readStatus(founders))[0]?.problem), /^It does not run/);
  await assert.rejects(writeInvitation(founders, request), { code: "USAGE", message: /test keys/ });
});
