/** A stopped notary with rows in every table, and every earlier version of each row. */

import assert from "node:assert/strict";
import { KeyObject } from "node:crypto";
import { once } from "node:events";
import { rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import type { TestContext } from "node:test";
import {
  encodeBase64Url,
  encodeCoseKey,
  encodeHex,
  parseCustodyEvent,
  parseVerifierKey,
  sha256,
  signStatement,
  type Trust,
  verify,
  withStatusProof,
} from "@attestry/core";
import {
  type ApplicationState,
  createAccessClient,
  createDeviceClient,
  createRegisterDataClient,
  createVaultClient,
} from "@attestry/core/client";
import { type Change, changeHash, encodeStep, orderHash } from "@attestry/core/register";
import { type AnchorRecord, openSqliteAnchorStore } from "@attestry/ledger";
import { issue, pem } from "../../../core/test-kit/certificates.ts";
import { wellReport } from "../../../evidence/test-kit/device-report.ts";
import { loadNotaryIssuer } from "../../../notary/src/access/notary-issuer.ts";
import { encodeMarker, readNotaryMarker } from "../../../notary/src/access/notary-marker.ts";
import { createNotary } from "../../../notary/src/notary/create-notary.ts";
import { startWitness } from "../../../notary/src/notary/witness/start-witness.ts";
import { createBrowser } from "../../../notary/test-kit/access/browser.ts";
import { storedAnchor } from "../../../notary/test-kit/anchoring.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { createMarkerWriter } from "../../../platform/src/keys/marker-file.ts";
import { countyAt } from "../../../registers/test-kit/county.ts";
import {
  answer,
  createPerson,
  hashOf,
  type Person,
  type RegisterStage,
  startRegister,
} from "../../../registers/test-kit/register.ts";
import type { ServerOptions } from "../../src/app/server.ts";
import type { Stored } from "../backup.ts";
import { randomContent } from "../http/vault.ts";
import { claimsOf, createIssuer, postJson, signerOf, type TestServer, temporaryFolder, trustIn } from "../notary.ts";
import { fillCollections } from "./fill.ts";
import { openAllTables, type Row, type Value } from "./tables.ts";

export interface Place {
  readonly data: string;
  /** On PostgreSQL: the address for its owner, and for a superuser. */
  readonly database?: { readonly owner: string; readonly superuser: string } | undefined;
}

interface Registers
  extends Readonly<Record<"owner" | "officer" | "thief", Person>>,
    Readonly<Record<"charge" | "frozen" | "pending" | "objected", ApplicationState>> {
  readonly waiting: readonly ApplicationState[];
  /** The hashes of an outdated and of a current extract. */
  readonly extracts: readonly string[];
}

type Vault = Readonly<Record<"held" | "free" | "erased", Stored>>;

/** Three tokens, an enrollment code that was used, and the cookies of two sessions. */
type Secrets = Readonly<Record<"camera" | "chief" | "former" | "used" | "ended" | "session", string>>;

export interface Scene extends Place {
  /** The options to restart the notary with. Its clock is frozen. */
  readonly options: Partial<ServerOptions>;
  readonly witnessKeys: readonly string[];
  readonly trust: Trust;
  readonly earlier: ReadonlyMap<string, readonly Row[]>;
  readonly registers: Registers;
  readonly vault: Vault;
  readonly access: Secrets;
  /** Three notarized files: an ordinary one, a revoked one, and one signed with a certificate. */
  readonly files: readonly { readonly index: number; readonly digest: Uint8Array }[];
}

export async function makeScene(t: TestContext, database: Place["database"]): Promise<Scene> {
  const data = temporaryFolder(t);
  // Backdated, since an audit waits for actions from the last few seconds.
  const time = Math.floor(Date.now() / 1000) - 60;
  const options = { clock: () => time * 1000, publicUrl: "http://localhost:1", alertNetworks: ["127.0.0.1"] };
  const where = { data, ...options, ...(database && { database: database.owner }) };
  const first = await createNotary(where);
  await first.close();
  const witness = await startWitness({ data: temporaryFolder(t), logs: first.verifierKeys, port: 0 });
  t.after(witness.close);
  const witnessKeys = witness.witness.verifierKeys.map(({ text }) => text);
  const witnesses = [{ url: witness.url, verifierKeys: witnessKeys }];
  const stage = await startRegister(t, { ...where, witnesses, witnessWait: 60_000 });
  const { server } = stage;
  const { notary } = server;
  await using tables = await openAllTables(data, database?.superuser);
  const versions = new Map<string, Map<string, Row>>();
  const { register } = notary;
  t.mock.method(notary, "register", async (statements: readonly Uint8Array[]) => {
    for (const [name, rows] of await tables.read()) {
      const known = versions.get(name) ?? new Map<string, Row>();
      versions.set(name, known);
      for (const row of rows) known.set(Object.values(row).map(textOf).join("\0"), row);
    }
    return register(statements);
  });
  const anchors = [await storedAnchor({ ...notary.status.head, origin: notary.origin })];
  const registers = await fillRegisters(t, stage);
  anchors.push(await storedAnchor({ ...notary.status.head, origin: notary.origin }, time));
  const vault = await fillVault(server, time);
  const access = await fillAccess(server);
  await fillCollections(server, tables);
  await notary.peers?.notes.write("device spare", { at: time, report: wellReport });
  const { files, root } = await fillLog(server, time);
  await checkStatusProof(server, files[0], witnessKeys);
  await stopWithAnchors(server, anchors, time);
  rmSync(join(data, "reserve"), { force: true }); // not worth copying
  const earlier = new Map([...versions].map(([name, rows]) => [name, [...rows.values()]]));
  // A pending erasure is what a crash leaves until the content is gone, and the notary completes it.
  const isErasure = ({ event }: Row): boolean => parseCustodyEvent(event as Uint8Array).action === "erased";
  earlier.set("vault_custody", earlier.get("vault_custody")?.filter((row) => !isErasure(row)) ?? []);
  const trust = { ...trustIn(notary), issuerRoots: [root] };
  return { data, database, options, witnessKeys, trust, earlier, registers, vault, access, files };
}

/** Stores the anchors and their number, as a notary with a ledger does. */
async function stopWithAnchors(server: TestServer, anchors: readonly AnchorRecord[], time: number): Promise<void> {
  const folder = dataFolder(server.data);
  const issuer = await loadNotaryIssuer({ notary: server.notary, path: folder.custodyKey, now: () => time });
  await server.close();
  const store = openSqliteAnchorStore(server.data);
  for (const anchor of anchors) await store.put(anchor);
  await store.close();
  const location = { path: folder.mark, keys: [issuer.publicKey] };
  const mark = (await readNotaryMarker(location)) ?? assert.fail();
  const counts = new Map(anchors.map(({ ledger }) => [ledger, anchors.length]));
  await createMarkerWriter(location, issuer.seal)(encodeMarker({ ...mark, anchors: counts }));
}

const textOf = (value: Value): string => (Buffer.isBuffer(value) ? value.toString("latin1") : String(value));

/** Verifies a status proof of the file. Requesting that proof also registers a root of the map in the log. */
async function checkStatusProof(
  { notary }: TestServer,
  file: Scene["files"][number] | undefined,
  witnessKeys: readonly string[],
): Promise<void> {
  const { index, digest } = file ?? assert.fail();
  const proof = withStatusProof(await notary.proofFile(index), await notary.statusProof(index, 10));
  const trust = { ...trustIn(notary), witnesses: witnessKeys.map(parseVerifierKey), quorum: 1 };
  const { verdict, currentAsOf } = await verify({ proof, digest, trust });
  assert.deepEqual([verdict, currentAsOf], ["verified", notary.status.head.time]);
}

const contactOf = ({ url, token }: TestServer): { url: string; token: string } => ({ url, token });

export const sale = (from: Person, to: Person): Change[] => [
  { verb: "move", from: { party: from.party }, to: { party: to.party }, share: [1, 1] },
];

/** Title 1 is mortgaged, 2 frozen, 3 about to be sold, 4 sold against an objection, 5 and 6 are to be merged. */
async function fillRegisters(t: TestContext, stage: RegisterStage): Promise<Registers> {
  const { server, anybody, registrar, administrator, apply, officer, judge } = stage;
  const owner = createPerson();
  const buyer = createPerson();
  const bank = createPerson();
  const thief = createPerson();
  const titles = ["1", "2", "3", "4", "5", "6"].map((number) => ({
    number,
    holders: [{ name: "A. Moreau", key: owner.party, share: [1, 1] as const }],
    parcels: [{ number: `P${number}` }],
    fields: { place: `Mill Lane ${number}`, price: `${number}0,000` },
  }));
  await registrar.importRecords("land", { records: titles });
  const births = ["B1", "B2"].map((number) => ({ number, holders: [], fields: { name: `Child ${number}` } }));
  await registrar.importRecords("births", { records: births });
  const follower = await listen(t);
  for (const record of ["3", "4"]) await anybody.follow("land", `${follower}/${record}0`, record);
  const outdated = await registrar.extract("land", "1");
  const mortgage: Change[] = [{ verb: "add", kind: "mortgage", party: bank.party, amount: 100 }];
  const charge = await apply({ record: "1", name: "charge", change: mortgage }, owner, bank, officer);
  assert.equal(charge.state, "registered");
  const current = await registrar.extract("land", "1");

  const freeze: Change[] = [{ verb: "add", kind: "freeze" }];
  const order = { number: "17", register: "land", records: ["2"], changes: [changeHash(freeze)], lifts: [] };
  const about = { register: "land", rules: "0".repeat(64), record: "2", version: 0, name: "freeze", change: freeze };
  const by = { instruments: ["2".repeat(64)], applicant: judge.party, at: { number: 0, time: 0 } };
  const steps = [{ step: encodeStep({ ...about, ...by }) }];
  await anybody.order("land", { order, approvals: [await judge.sign(orderHash(order))], steps });
  const transfer = { name: "transfer", change: sale(owner, buyer) };
  const frozen = await apply({ record: "2", ...transfer }, owner, buyer, officer);
  const pending = await apply({ record: "3", ...transfer }, owner, officer);
  const objected = await apply({ record: "4", ...transfer }, owner, buyer);
  await anybody.object("land", objected.application, await answer(owner, "objection", hashOf(objected), "misled"));
  await stage.approve(objected, officer);
  const holders = [{ party: owner.party, share: [1, 1] as const }];
  const merge: Change[] = [
    { verb: "close" },
    { verb: "close", record: "6", version: 1 },
    { verb: "open", record: "7", holders, parcels: [{ number: "P7" }] },
  ];
  const merging = await apply({ record: "5", name: "merge", change: merge }, owner);
  const named = await countyAt(server).apply(
    { about: ["land", "1", "transfer"], change: sale(owner, buyer), set: { price: "95,000" } },
    owner,
  );
  // Nobody follows this title. A follower with two alerts would make some edits a mere change of their order.
  await registrar.ask("land", named.application, "the survey");
  const waiting: ApplicationState[] = [frozen, pending, objected, merging, named];
  for (const { state, message } of waiting) assert.equal(state, "waiting", message);
  assert.ok((await administrator.proposeOfficials("land", { officer: [thief.party] })).proposal);
  const erasure = { order: "3".repeat(64), reason: "by order", fields: ["price"] };
  await createRegisterDataClient(contactOf(server)).erase("land", "4", erasure);
  const extracts = [outdated, current].map(({ pdf }) => encodeHex(sha256(pdf)));
  return { owner, officer, thief, charge, frozen, pending, objected, waiting, extracts };
}

/** A follower's server, which answers the challenge and nothing else, so that deliveries stay in their table. */
async function listen(t: TestContext): Promise<string> {
  const server = createServer(async (request, response) => {
    const { challenge } = (await json(request)) as { challenge?: string };
    response.writeHead(challenge === undefined ? 503 : 200).end(challenge);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function fillVault(server: TestServer, issuedAt: number): Promise<Vault> {
  const vault = createVaultClient(contactOf(server));
  await vault.setRecordClass({ name: "brief", retention: 0 });
  async function store(name: string): Promise<Stored> {
    const content = randomContent(100);
    const id = await vault.beginUpload({ size: content.length, recordClass: "brief", contentType: "text/plain" });
    await vault.labelUpload(id, { file: { name } });
    await vault.append(id, 0, content);
    const statement = await server.issuer.statement({ digest: sha256(content), subject: name, issuedAt });
    await vault.commit(id, statement, "filing");
    return { id, content };
  }
  const upload = await vault.beginUpload({ size: 200 });
  await vault.append(upload, 0, randomContent(50));
  const held = await store("held");
  const free = await store("free");
  const erased = await store("erased");
  await vault.hold(held.id, "order 1", "a lawsuit");
  await vault.erase(erased.id, "order 2", "its time is over");
  return { held, free, erased };
}

async function fillAccess(server: TestServer): Promise<Secrets> {
  const access = createAccessClient(contactOf(server));
  const devices = createDeviceClient(contactOf(server));
  const { code: used } = await devices.invite("camera");
  const camera = await devices.enrol(used, createIssuer().signer.publicKey);
  await devices.invite("spare");
  const chief = await access.addToken({ name: "chief", roles: ["administrator"] });
  const former = await access.addToken({ name: "former", roles: ["administrator"] });
  await access.revokeToken(former.id);
  async function signIn(): Promise<string> {
    const browser = createBrowser();
    await browser.fetch(server.url + (await access.makePortalLink()));
    return [...browser.cookies(server.url)].map(([name, { value }]) => `${name}=${value}`).join("; ");
  }
  const ended = await signIn();
  for (const { id } of await access.listSessions()) await access.endSession(id);
  const tokens = { camera: camera.token, chief: String(chief.token), former: String(former.token) };
  return { ...tokens, used, ended, session: await signIn() };
}

async function fillLog(server: TestServer, issuedAt: number) {
  const post = async (path: string, body: object): Promise<string> => {
    const response = await server.fetch(path, postJson(body, server.token));
    assert.equal(response.status, 200, await response.clone().text());
    return ((await response.json()) as { id: string }).id;
  };
  const key = encodeBase64Url(encodeCoseKey(createIssuer().signer.publicKey));
  await post(`/v1/issuers/${await post("/v1/issuers", { key, issuer: "former" })}/revoke`, { reason: "stolen" });
  const valid = { notBefore: issuedAt - 3600, notAfter: issuedAt + 86_400 };
  const root = await issue({ subject: "CN=Root", ca: {}, ...valid });
  const leaf = await issue({ subject: "CN=Clerk", by: root, ...valid });
  await post("/v1/issuers", { certificateRoot: pem(root.der) });
  const clerk = signerOf(KeyObject.from(leaf.keys.privateKey as never));
  const own = (): ReturnType<typeof claimsOf> => claimsOf(server.issuer.name, { issuedAt });
  const claims = [own(), own(), claimsOf("Clerk", { issuedAt })];
  const statements = claims.map((one, at) =>
    at < 2 ? signStatement(one, server.issuer.signer) : signStatement(one, clerk, { chain: [leaf.der] }),
  );
  const { outcomes } = await server.notary.register(await Promise.all(statements));
  const entries = outcomes.map((one) => ("error" in one ? assert.fail(String(one.error)) : one));
  const relation = { kind: "revokes", target: entries[1]?.leafHash as Uint8Array, reason: "a mistake" } as const;
  await server.notary.register([await server.issuer.statement({ subject: "record 17", issuedAt, relation })]);
  const files = claims.map(({ digest }, at) => ({ digest, index: entries[at]?.index as number }));
  return { files, root: root.der };
}
