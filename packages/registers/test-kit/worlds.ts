/** Two notaries that start with the same data, and then differ only in confidential data. */

import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { cpSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { text } from "node:stream/consumers";
import type { TestContext } from "node:test";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { type ApplicationState, createRegisterDataClient } from "@attestry/core/client";
import { type Change, orderHash } from "@attestry/core/register";
import { eventually } from "../../ledger/test-kit/chain.ts";
import { startMailServer } from "../../notary/test-kit/mail.ts";
import type { ServerOptions } from "../../server/src/app/server.ts";
import { startTestServer, type TestServer, temporaryFolder } from "../../server/test-kit/notary.ts";
import { adoption, countyAt, createPeople, opening, type People } from "./county.ts";
import { answer, hashOf, type Person } from "./register.ts";
import { daysAgo } from "./vital.ts";

export const people: People = createPeople();
const { officer, senior, clerk, judge, mother, owner, buyer, otherHospital, otherConveyancer, lender } = people;

/** The secrets in which the two notaries differ. */
export interface Secret {
  readonly isAdopted: boolean;
  readonly name: string;
  readonly reason: string;
  /** The name of a field of the court's orders. */
  readonly field: string;
  /** The number of a confidential order. */
  readonly order: string;
}

/** Two secrets that differ in everything, and whose words' lengths depend on the seed. */
export function drawSecrets(seed: string): [Secret, Secret] {
  const word = (label: string): string => {
    const [length = 0, ...letters] = sha256(encodeUtf8(`${seed} ${label}`));
    return String.fromCharCode(...letters.slice(0, 8 + (length % 12)).map((byte) => 97 + (byte % 26)));
  };
  const draw = (order: string, isAdopted: boolean): Secret => ({
    isAdopted,
    name: `${word(`${order} given`)} ${word(`${order} family`)}`,
    reason: `because ${word(`${order} reason`)}`,
    field: word(`${order} field`),
    order,
  });
  return [draw("JV-17", true), draw("JV-99", false)];
}

export const paperOf = ({ name }: Secret): string => encodeHex(sha256(encodeUtf8(name)));

export interface World {
  readonly server: TestServer;
  /** The hashes that approvers sign, by register and number of the application or order. */
  readonly hashes: Map<string, string>;
  /** The alerts sent to the land register's followers and the alarms sent to staff, once all have arrived. */
  sent(): Promise<string[]>;
}

/** A subscriber's web server. */
async function startFollower(t: TestContext) {
  const bodies: string[] = [];
  const arrivals = new EventEmitter();
  const server = createServer(async (request, response) => {
    const body = await text(request);
    if (!body.includes('"challenge"')) bodies.push(`${Object.keys(request.headers)} ${body}`);
    response.end(body);
    arrivals.emit("body");
  }).listen(0, "127.0.0.1");
  t.after(() => void server.close().closeAllConnections());
  await once(server, "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    async all(count: number): Promise<string[]> {
      while (bodies.length < count) await once(arrivals, "body");
      return bodies;
    },
  };
}

/** Both notaries ("worlds") get the same amount of casework, because the log's size reveals that much anyway. */
export async function diverge(
  t: TestContext,
  base: string,
  options: Partial<ServerOptions>,
  secret: Secret,
): Promise<World> {
  const { isAdopted, name, reason, field, order } = secret;
  const data = temporaryFolder(t);
  cpSync(base, data, { recursive: true });
  const smtp = await startMailServer(t);
  const follower = await startFollower(t);
  smtp.configure(data);
  const noticeTimes = { gatherDelayMs: 1, minIntervalMs: 1, retryDelayMs: 1 };
  const server = await startTestServer(t, { ...options, data, noticeTimes, alertNetworks: ["127.0.0.0/8"] });
  // Rendering is slow, and does not depend on who asks.
  const print = server.notary.certificate;
  const printed = new Map<string, Promise<Uint8Array>>();
  t.mock.method(server.notary, "certificate", (...order: Parameters<typeof print>) => {
    const key = JSON.stringify(order);
    return printed.get(key) ?? printed.set(key, print(...order)).get(key);
  });
  const county = countyAt(server);
  const { admin, anybody } = county;
  await anybody.follow("land", follower.url);
  for (const register of ["births", "court-orders"])
    await assert.rejects(anybody.follow(register, follower.url), { code: "POLICY_FORBIDDEN" });
  const hashes = new Map<string, string>();
  const apply: typeof county.apply = async (request, ...signers) => {
    // A hidden step has a paper of its own, which anybody may hold.
    const isHidden = request.about[0] === "births" || request.about[1].startsWith(order);
    const state = await county.apply({ ...request, ...(isHidden && { instrument: paperOf(secret) }) }, ...signers);
    hashes.set(`${request.about[0]} ${state.application}`, hashOf(state));
    return state;
  };
  const expect = (state: ApplicationState["state"], application: ApplicationState): ApplicationState => {
    assert.equal(application.state, state, application.message);
    return application;
  };

  const rights = (await admin.record("births", "B1")).entries.map(({ id }): Change => ({ verb: "end", entry: id }));
  const changed = isAdopted
    ? ({ about: ["births", "B1", "adopt"], change: rights, set: { name } } as const)
    : ({ about: ["births", "B1", "correct"], set: { note: name } } as const);
  expect("registered", await apply(changed, judge, senior, officer));
  const entitled: Change = { verb: "add", kind: "entitled", party: mother.party };
  const born = isAdopted ? "B3" : "B4";
  expect(
    "registered",
    await apply(
      { about: ["births", born, "declare"], change: [opening, entitled], set: { name, "date-of-birth": daysAgo(30) } },
      mother,
      clerk,
    ),
  );
  const refused = expect("waiting", await apply({ about: ["births", born, "register"] }, clerk));
  await admin.refuse("births", refused.application, reason);
  expect("registered", await apply({ about: ["births", born, "register"] }, clerk, officer));
  const [step, set] = isAdopted ? ["correct-identity", { sex: "female" }] : ["correct", { note: name }];
  expect("waiting", await apply({ about: ["births", born, step], set }, clerk));

  // Earlier rules carried out an adoption by replacing the record. A court then opens the original.
  await admin.importRecords("births", { records: [{ number: "B8", holders: [], fields: { name } }] });
  const replaced = isAdopted
    ? ({ about: ["births", "B8", "replace"], change: adoption } as const)
    : ({ about: ["births", "B8", "correct"], set: { note: name } } as const);
  expect("registered", await apply(replaced, judge, senior, officer));
  const opened = isAdopted ? "open-original" : "correct-identity";
  expect("registered", await apply({ about: ["births", "B1", opened] }, judge));

  // All orders are about the same land, so that a leak would show the confidential orders on a public order's map.
  const outline = '{"type":"Polygon","coordinates":[[[7,46],[7.001,46],[7,46.001],[7,46]]]}';
  const make = (number: string, confidential: string, ...change: Change[]): Promise<ApplicationState> =>
    apply(
      {
        about: ["court-orders", number, "make"],
        change: [opening, ...change],
        set: { [field]: name, confidential, outline },
      },
      judge,
    );
  const linkTo = (record: string): Change => ({ verb: "link", kind: "appeal", record });
  expect("registered", await make(order, "existence"));
  expect("registered", await make("C-1", "no", ...[order, `births/${born}`, "C-2", "land/1"].map(linkTo)));
  expect("registered", await make("C-2", "content", linkTo(order)));
  const linksOf = async (reader: typeof admin): Promise<unknown> =>
    (await reader.record("court-orders", "C-1")).links?.map(({ record }) => record);
  assert.deepEqual(await linksOf(anybody), ["C-2", "land/1"]);
  assert.deepEqual(await linksOf(admin), [order, `births/${born}`, "C-2", "land/1"]);
  const sealing = expect("waiting", await apply({ about: ["court-orders", "C-1", "seal"] }, judge));
  await admin.refuse("court-orders", sealing.application, reason);
  // An order that was public is sealed, and another expunged. Nobody looks at the register in between.
  const caption = { court: name, "case-number": name, petitioner: name, judge: name };
  const take = async (number: string, step: string, change: Change[], ...signers: [Person, ...Person[]]) => {
    const request = {
      about: ["court-orders", number, step],
      change,
      ...(step === "enter" && { set: caption }),
    } as const;
    expect("registered", await apply({ ...request, instrument: encodeHex(sha256(encodeUtf8(number))) }, ...signers));
  };
  const [sealed, expunged] = [`PO-${order}`, `EX-${order}`];
  await take(sealed, "enter", [opening], judge);
  await take(sealed, isAdopted ? "set-aside" : "vary", [], judge);
  await take(sealed, "seal-record", [{ verb: "add", kind: "seal" }], judge);
  await take(expunged, "enter", [opening], judge);
  await take(expunged, "set-aside", [], judge);
  await take(expunged, "expunge", [{ verb: "add", kind: "expungement" }], judge, clerk);
  await eventually(
    () => admin.record("court-orders", expunged),
    ({ fields }) => fields.every(({ value }) => value === undefined),
  );
  for (const [register, record] of [
    ["births", "B1"],
    ["land", "1"],
  ] as const) {
    const about = { number: order, register, records: [record], changes: [], lifts: [] };
    await anybody.order(register, { order: about, approvals: [await judge.sign(orderHash(about))], steps: [] });
    hashes.set(`${register} ${order}`, orderHash(about));
  }

  await admin.importRecords("land", {
    records: [{ number: "2", holders: [{ name, share: [1, 1] }], fields: { address: name, outline } }],
  });
  const move: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] }];
  const sell = async (): Promise<ApplicationState> =>
    expect("waiting", await apply({ about: ["land", "1", "transfer"], change: move, set: { price: name } }, owner));
  await admin.refuse("land", (await sell()).application, reason);
  const withdrawn = await sell();
  await anybody.withdraw("land", withdrawn.application, await answer(owner, "withdrawal", hashOf(withdrawn), reason));
  const opposed = await sell();
  await anybody.object("land", opposed.application, await answer(owner, "objection", hashOf(opposed), reason));
  // Cases of those who share an office with an audience, and a right that begins after the sales above.
  await admin.refuse("land", opposed.application, reason);
  const notice: Change[] = [{ verb: "add", kind: "notice", party: lender.party }];
  expect("registered", await apply({ about: ["land", "1", "notify"], change: notice }, lender, officer));
  const from = { party: (await admin.record("land", "2")).holders[0]?.party ?? "" };
  const change: Change[] = [{ verb: "move", from, to: { party: buyer.party }, share: [1, 1] }];
  const dealing = { about: ["land", "2", "dealing-by-attorney"], change, set: { price: name } } as const;
  const dealt = expect("waiting", await apply(dealing, otherConveyancer, officer));
  await anybody.object("land", dealt.application, await answer(buyer, "objection", hashOf(dealt), reason));
  const report = { about: ["births", "B7", "notify"], change: [opening], set: { name } } as const;
  expect("registered", await apply(report, otherHospital));
  await createRegisterDataClient({ url: server.url, token: server.token }).erase("births", born, {
    order: "5".repeat(64),
    reason,
    fields: ["name"],
  });

  // Errors about damage must not reveal the damaged data either.
  using database = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
  const damage = database.prepare(
    "UPDATE records SET state = replace(state, '\"version\":', '\"version\":1') WHERE record = ?",
  );
  const mails: string[] = [];
  for (const [register, number] of [
    ["births", isAdopted ? "B5" : "B6"],
    ["court-orders", `${order}a`],
  ] as const) {
    if (register === "births") await admin.importRecords(register, { records: [{ number, holders: [] }] });
    else await make(number, "existence");
    damage.run(number);
    await assert.rejects(admin.record(register, number), { code: "UNAVAILABLE_MISMATCH" });
    mails.push((await smtp.mail(mails.length + 1)).body);
  }
  return { server, hashes, sent: async () => [...(await follower.all(9)), ...mails] };
}
