// Casework over HTTP, tested with the least privileged role that is needed, and as a stranger.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { createRegisterClient, type OldRecord, type RegisterClient } from "@attestry/core/client";
import { type Change, encodeStep } from "@attestry/core/register";
import { findingsOf } from "../../server/test-kit/backup.ts";
import { clockFrom } from "../../server/test-kit/clock.ts";
import { countyAt, opening } from "../test-kit/county.ts";
import { clientOf, createPerson, type Person, startRegister, tokenWith } from "../test-kit/register.ts";
import { defaultStrangerLimits } from "./store/state/stranger-quota.ts";

const title = (number: string, name: string, address: string, more: Partial<OldRecord> = {}): OldRecord => ({
  number,
  holders: [{ name, share: [1, 1] }],
  parcels: [{ number: `02-022-${number.padStart(3, "0")}` }],
  fields: { address },
  ...more,
});
const found = async (client: RegisterClient, register: string, text: string): Promise<string> =>
  (await client.search(register, text)).map(({ number }) => number).join();
const move = (from: string, to: Person): Change[] => [
  { verb: "move", from: { party: from }, to: { party: to.party }, share: [1, 1] },
];

test("search accepts informal input, and finds names only for those who may see them", async (t) => {
  const { server, registrar, anybody } = await startRegister(t);
  const records = [title("1", "Ana Moreau", "12 Mill Lane, Kent"), title("3", "José Müller", "7 Millbrook Road")];
  records.push(title("4", "Gil O'Brien", "9 High St"), title("5", "Siv W Ødegård", "210 N Main Ave NE"));
  await registrar.importRecords("land", { records });
  for (const [text, forAnybody, forRegistrar = forAnybody] of [
    ["12 Mill Lane", "1"],
    ["lane mill", "1"],
    ["Mill", "1,3"],
    ["13 Mill Lane", ""],
    ["02022003", "3"],
    ["Moreau", "", "1"],
    ["A. Moreau", "", "1"],
    ["B. Moreau", "", ""],
    ["Moreau Kent", "", "1"],
    ["Jose Mueller", "", "3"],
    ["müll", "", "3"],
    ["12 Mill Ln", "1"],
    ["Millbrook Rd.", "3"],
    ["9 High Street", "4"],
    ["Brien", "", "4"],
    ["north main avenue", "5"],
    ["Main Ave Northeast", "5"],
    ["South Main", ""],
    ["Oedegaard", "", "5"],
    ["West", "", ""],
    ["- -", ""],
  ] as const)
    assert.deepEqual(
      [await found(anybody, "land", text), await found(registrar, "land", text)],
      [forAnybody, forRegistrar],
      text,
    );
  assert.deepEqual((await anybody.search("land", "Kent"))[0]?.about, ["12 Mill Lane, Kent"]);

  const child = (number: string, name: string, mother: string, born: string): OldRecord => ({
    number,
    holders: [],
    fields: { name, mother, "date-of-birth": born },
  });
  await registrar.importRecords("births", { records: [child("B1", "Ana Diaz", "Eva Roe", "2020-03-04")] });
  assert.equal(await found(registrar, "births", "Ana Diaz"), "B1");
  await registrar.importRecords("births", { records: [child("B2", "Li Wu", "Eva Wu", "2021-04-03")] });
  const searches = {
    Eva: "B1,B2",
    "Li Wu": "B2",
    "2020-03-04": "B1",
    "4/3/2020": "B1",
    "eva 2021": "B2",
    "4 March 2020": "B1",
    "Diaz Mar. 4th, 2020": "B1",
    "3 de abril de 2021": "B2",
    "3/4/20": "B1",
    "April 2021": "B2",
    "2020-03": "B1",
    "5 March 2020": "",
    "April 2020": "",
    "2020-04-03": "",
  };
  for (const [text, numbers] of Object.entries(searches)) {
    assert.equal(await found(registrar, "births", text), numbers, text);
    for (const stranger of [anybody, clientOf(server, createPerson())])
      assert.equal(await found(stranger, "births", text), "");
  }
  const erasure = { order: "1".repeat(64), reason: "order 7", fields: ["name"] };
  const erased = await fetch(`${server.url}/v1/registers/births/records/B1/erasures`, {
    method: "POST",
    headers: { authorization: `Bearer ${server.token}`, "content-type": "application/json" },
    body: JSON.stringify(erasure),
  });
  assert.equal(erased.status, 200);
  assert.equal(await found(registrar, "births", "Diaz"), "");
});

test("a large import stores every record, and searches say that they are incomplete until it is indexed", async (t) => {
  // The notary's own look for new steps, every ten seconds, must not index the records before the first search.
  const { setTimeout: later } = globalThis;
  t.mock.method(globalThis, "setTimeout", (run: () => void, wait = 0, ...rest: []) =>
    wait > 9000 && wait <= 10_000 ? later(run, 3_600_000).unref() : later(run, wait, ...rest),
  );
  const { server, registrar, anybody } = await startRegister(t);
  const birth = (number: string, name: string): OldRecord => ({ number, holders: [], fields: { name } });
  const records = Array.from({ length: 2100 }, (_, at) => birth(`B${at}`, at % 2 === 0 ? "Li Wei" : `Child ${at}`));
  const mother = createPerson();
  const entries = [{ kind: "entitled", key: mother.party }];
  records.push(birth("B7", "Somebody Else"), { ...birth("Z", "Ana Diaz"), entries });
  const { imported, refused } = await registrar.importRecords("births", { records });
  assert.deepEqual([imported, refused.map(({ at, reason }) => [at, reason])], [2101, [[2100, "EXISTS"]]]);
  const again = await registrar.importRecords("births", { records: records.slice(1000, 2100) });
  assert.deepEqual(again, { imported: 0, unchanged: 1100, refused: [] });
  using database = new DatabaseSync(join(server.data, "registers.db"), { readOnly: true });
  const stored = database.prepare("SELECT count(*) AS hashes, count(DISTINCT look_up) AS names FROM secrets").get();
  assert.deepEqual({ ...stored }, { hashes: 2101, names: 1052 }, "equal names have different hashes");

  assert.deepEqual(await anybody.lookUp("births", "Diaz"), { records: [] });
  let answer = await registrar.lookUp("births", "Diaz");
  assert.deepEqual(answer, { records: [], incomplete: true });
  const own = await clientOf(server, mother).ownRecords("births");
  assert.deepEqual([own.records.length, own.incomplete], [1, undefined], "a parent does not learn that it is large");
  answer = await registrar.lookUp("births", "Diaz");
  assert.deepEqual(
    answer.records.map(({ number }) => number),
    ["Z"],
  );
  assert.equal((await registrar.search("births", "Li Wei")).length, 50);
  assert.equal(await found(registrar, "births", "C. 1501"), "B1501");
});

test("an applicant cannot slip another title into an identification", async (t) => {
  const { registrar, anybody, apply, officer, senior } = await startRegister(t);
  await registrar.importRecords("land", {
    records: ["1", "2", "3"].map((number) => title(number, "Ana Moreau", "Kent")),
  });
  await assert.rejects(anybody.unidentified("land", "Ana Moreau"), { code: "POLICY_UNAUTHORISED" });
  const ana = createPerson();
  const numbers: number[] = [];
  for (const { record, party } of (await registrar.unidentified("land", "moreau, ana")).parties) {
    const signers = record === "3" ? [] : [officer];
    numbers.push((await apply({ record, name: "identify", change: move(party, ana) }, ana, ...signers)).application);
  }
  const { applications } = await anybody.applications("land", { with: numbers[0] ?? 0, party: senior.party });
  assert.deepEqual(
    applications.map(({ record }) => record),
    ["2", "1"],
  );
});

async function startSale(t: TestContext, options: Parameters<typeof startRegister>[1] = {}) {
  const stage = await startRegister(t, options);
  const [owner, buyer, deed] = [createPerson(), createPerson(), encodeUtf8("a deed")];
  const held = { holders: [{ name: "Ana Moreau", key: owner.party, share: [1, 1] as const }] };
  const records = [title("1", "", "Kent", { ...held, entries: [{ kind: "mortgage", name: "Old Savings Bank" }] })];
  await stage.registrar.importRecords("land", { records });
  const hash = encodeHex(sha256(deed));
  const asked = { record: "1", name: "transfer", change: move(owner.party, buyer), instruments: [hash] };
  return { ...stage, owner, buyer, deed, hash, asked, sale: await stage.apply(asked, buyer) };
}

test("only a deed's parties and the examiners can read it, and examiners can ask for more", async (t) => {
  const { server, registrar, anybody, apply, approve, officer, surveyor, owner, buyer, deed, hash, asked, sale } =
    await startSale(t);
  const as = (who: Person): RegisterClient => clientOf(server, who);
  const about = ["land", sale.application] as const;
  const [survey, forbidden] = [encodeUtf8("a survey"), { code: "POLICY_FORBIDDEN" }];
  await assert.rejects(anybody.addDocument(...about, survey, "survey.pdf"), forbidden);
  await assert.rejects(anybody.addDocument(...about, deed, "a\u202efdp.exe"), { code: "MALFORMED_REQUEST" });
  for (const name of ["deed.pdf", "again.pdf"]) await anybody.addDocument(...about, deed, name);
  const auditor = createRegisterClient({ url: server.url, token: await tokenWith(server, "auditor") });
  for (const reader of [registrar, auditor, as(officer), as(buyer), as(owner)])
    assert.deepEqual(new Uint8Array(await reader.readDocument(...about, hash)), deed);
  for (const stranger of [anybody, as(surveyor)])
    await assert.rejects(stranger.readDocument(...about, hash), { code: "NOT_FOUND" });
  const thief = createPerson();
  const copied = await apply({ ...asked, change: move(owner.party, thief) }, thief);
  await assert.rejects(as(thief).readDocument("land", copied.application, hash), { code: "NOT_FOUND" });
  const entries = await (await fetch(`${server.url}/v1/entries?hash=${hash}`)).json();
  assert.deepEqual((entries as { entries: unknown[] }).entries, [], "the notary does not vouch for the file itself");

  for (const other of [as(buyer), auditor]) await assert.rejects(other.ask(...about, "more"), forbidden);
  assert.equal((await as(officer).ask(...about, "the survey")).state, "waiting");
  assert.equal((await anybody.application(...about)).requests?.[0]?.text, "");
  const answeredAt = async () =>
    (await as(owner).application(...about)).requests?.map((one) => one.answeredAt !== undefined);
  const isOfficesTurn = async () =>
    (await as(officer).applications("land", { state: "waiting" })).applications.find(
      ({ application }) => application === sale.application,
    )?.officesTurn;
  assert.deepEqual([await answeredAt(), await isOfficesTurn()], [[false], undefined]);
  await as(owner).addDocument(...about, survey, "survey.pdf");
  assert.deepEqual([await answeredAt(), await isOfficesTurn()], [[true], true]);
  await approve(sale, officer);
  assert.equal(await isOfficesTurn(), undefined, "only the owner has yet to approve");

  const [first] = await registrar.documents(...about);
  const erased = await fetch(`${server.url}/v1/registers/land/records/${sale.record}/erasures`, {
    method: "POST",
    headers: { authorization: `Bearer ${await tokenWith(server, "custodian")}`, "content-type": "application/json" },
    body: JSON.stringify({ order: "7".repeat(64), reason: "sealed", paper: first?.object }),
  });
  assert.equal(erased.status, 200);
  assert.deepEqual(
    (await registrar.documents(...about)).map(({ state }) => state),
    ["erased", "readable"],
  );
  await registrar.refuse(...about, "no");
  await assert.rejects(registrar.ask(...about, "more"), { code: "CONFLICT_EXISTS" });
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});

test("a buyer is warned of the mortgage; the owner's signature shows the names, and lifts the limit on documents", async (t) => {
  const limits = { ...defaultStrangerLimits, dailyDocumentBytes: 1024 * 1024 };
  const { server, anybody, approve, owner, buyer, deed, sale } = await startSale(t, { strangerLimits: limits });
  const add = (content: Uint8Array) => clientOf(server, buyer).addDocument("land", sale.application, content, "a.pdf");
  await add(deed);
  await assert.rejects(add(encodeUtf8("more")), { code: "POLICY_TOO_LARGE" });
  const names = async (who: Person) =>
    (await clientOf(server, who).application("land", sale.application)).names?.map(({ name }) => name);
  assert.deepEqual([await names(buyer), await names(owner)], [undefined, ["Ana Moreau", "Old Savings Bank"]]);
  await approve(sale, owner);
  await add(encodeUtf8("more"));
  assert.deepEqual([await names(buyer), await names(createPerson())], [["Ana Moreau", "Old Savings Bank"], undefined]);
  for (const reader of [clientOf(server, buyer), anybody])
    assert.deepEqual(
      (await reader.application("land", sale.application)).warnings?.map(({ code }) => code),
      ["CHARGE"],
    );
});

test("a stranger is not shown a title's names because an official signed their application, or because they entered a notice", async (t) => {
  const { server, registrar, apply, approve, officer, senior, surveyor, owner, buyer, asked, sale } =
    await startSale(t);
  const names = async (who: Person, { application }: { readonly application: number }) =>
    (await clientOf(server, who).application("land", application)).names?.map(({ name }) => name);
  const access = async (who: Person, { application }: { readonly application: number }) =>
    (await clientOf(server, who).application("land", application)).nameAccess;
  assert.deepEqual(await Promise.all([buyer, officer, owner, createPerson()].map((who) => access(who, sale))), [
    "after-owner",
    "after-official",
    "all",
    undefined,
  ]);
  await approve(sale, surveyor, officer);
  assert.equal(await names(buyer, sale), undefined);
  assert.deepEqual(await names(officer, sale), ["Ana Moreau", "Old Savings Bank"]);

  const heir = createPerson();
  const inheritance = await apply({ ...asked, name: "inherit", change: move(owner.party, heir) }, heir, surveyor);
  assert.deepEqual([await names(heir, inheritance), await access(heir, inheritance)], [undefined, "after-official"]);
  await approve(inheritance, senior);
  assert.deepEqual([await names(heir, inheritance), await access(heir, inheritance)], [["Ana Moreau"], "affected"]);

  for (const { application } of [sale, inheritance]) await registrar.refuse("land", application, "no");
  const change: Change[] = [{ verb: "add", kind: "notice", party: buyer.party }];
  assert.equal((await apply({ ...asked, name: "notify", change }, buyer, officer)).state, "registered");
  assert.equal(await names(buyer, await apply(asked, buyer)), undefined);
});

test("an owner sees their lender's name, but none that a step has copied from another title", async (t) => {
  const { server, registrar, anybody, apply, officer, owner, buyer, asked, sale } = await startSale(t);
  const neighbour = createPerson();
  await registrar.refuse("land", sale.application, "no");
  const held = { holders: [{ name: "Secret Key", key: neighbour.party, share: [1, 1] as const }] };
  await registrar.importRecords("land", { records: [title("2", "Secret Name", "Kent"), title("3", "", "Kent", held)] });
  const [byName] = (await anybody.record("land", "2")).holders;
  const change: Change[] = [byName?.party ?? "", neighbour.party].map((party) => ({
    verb: "add",
    kind: "mortgage",
    party,
  }));
  change.push({ verb: "add", kind: "mortgage", party: buyer.party, digest: byName?.party ?? "" });
  assert.equal((await apply({ ...asked, name: "charge", change }, owner, officer)).state, "registered");
  const namesFor = async (client: RegisterClient): Promise<unknown[]> => {
    const { holders, entries } = await client.record("land", "1");
    return [...holders, ...entries].flatMap(({ name }) => name ?? []);
  };
  assert.deepEqual(await namesFor(clientOf(server, owner)), ["Ana Moreau", "Old Savings Bank"]);
  assert.deepEqual([await namesFor(clientOf(server, neighbour)), await namesFor(anybody)], [["Secret Key"], []]);
  const { names } = await clientOf(server, owner).application("land", (await apply(asked, owner)).application);
  assert.deepEqual(
    names?.map(({ name }) => name),
    ["Ana Moreau", "Old Savings Bank"],
  );
});

test("the office numbers a birth, and its fields are checked", async (t) => {
  const { server, registrar, administrator } = await startRegister(t, { clock: clockFrom("2026-06-01T09:00:00Z") });
  const [parent, clerk, officer] = [createPerson(), createPerson(), createPerson()];
  await administrator.proposeOfficials("births", { clerk: [clerk.party], officer: [officer.party] });
  const county = countyAt(server);
  const declare = (set: Record<string, string>, change: Change[] = [], assign = true) =>
    county.apply({ about: ["births", "new", "declare"], change: [opening, ...change], set, assign }, parent, clerk);
  await assert.rejects(declare({ "date-of-birth": "2021-02-30" }), /"date-of-birth" is not a day/);
  await assert.rejects(declare({ "date-of-birth": "2931-02-03" }), /is in the future/);
  await assert.rejects(declare({ sex: "banana" }), /one of female, male/);
  await assert.rejects(declare({}, [{ verb: "set", field: "sex", digest: "1".repeat(64) }]), /did not come with it/);

  const first = await declare({ name: "Ana" });
  assert.match(first.record, /^B-2026-1\.\d{4}$/, "a parent's number does not show what exists");
  await registrar.importRecords("births", { records: [{ number: "B-2026-3", holders: [] }] });
  const which = { register: "births", rules: (await registrar.rules("births")).hash, record: "new", version: 0 };
  const by = { name: "declare", change: [opening], instruments: [], applicant: clerk.party };
  const draft = encodeStep({ ...which, ...by, at: { number: 0, time: 0 } });
  const byClerk = async () => (await clientOf(server, clerk).apply("births", draft, [], { assign: true })).record;
  assert.deepEqual([await byClerk(), await byClerk()], ["B-2026-3.1", "B-2026-4"]);
  assert.equal(
    (await declare({ name: "Cleo" }, [], false)).record,
    "new",
    "unless asked, the office changes no number",
  );

  const about = ["births", first.record, "register"] as const;
  assert.match((await county.apply({ about }, clerk)).message, /without the field "date-of-birth"/);
  const late = await county.apply({ about, set: { "date-of-birth": "1999-01-01" } }, clerk);
  assert.deepEqual(
    (await clientOf(server, officer).application("births", late.application)).warnings?.map(({ code }) => code),
    ["LATE"],
  );
});
