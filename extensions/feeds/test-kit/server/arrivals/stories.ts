/** A story for each register. Only its beginning asks how the record arrives. */
import assert from "node:assert/strict";
import type { OldRecord } from "@attestry/core/client";
import { createChangeDraft } from "@attestry/core/internal/draft";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { partyField } from "@attestry/core/register";
import type { FeedMapping } from "@attestry/intake/feed";
import { officeAt, paper, secretArea } from "../../../../../packages/registers/test-kit/counter.ts";
import { countyAt, createPeople, opening } from "../../../../../packages/registers/test-kit/county.ts";
import { caption, openCourt } from "../../../../../packages/registers/test-kit/court.ts";
import { clientOf } from "../../../../../packages/registers/test-kit/register.ts";
import { appointVitalOfficials, daysAgo, vitalOfficeAt } from "../../../../../packages/registers/test-kit/vital.ts";
import { countsOf, type ExportFiles } from "../feeds.ts";
import { type ArrivalOffice, timeZone } from "./office.ts";

type Row = Readonly<Record<string, string>>;

const people = createPeople();
const { judge, clerk, officer, senior } = people;
const follower = "follower@example.org";
// Read once, so that all three offices have the same days.
const days = {
  today: formatLocalDay(Date.now() / 1000, timeZone),
  past: daysAgo(30),
  soon: daysAgo(-30),
  later: daysAgo(-90),
};

function mappingOf(fields: readonly string[], table: Partial<FeedMapping["tables"][number]> = {}): FeedMapping {
  const columns = Object.fromEntries(fields.map((field) => [field, `{${field}}`]));
  return {
    scope: "changes",
    tables: [{ file: "rows.csv", separator: "|", number: "{number}", fields: columns, ...table }],
  };
}

async function feed(office: ArrivalOffice, register: string, row: Row, files: ExportFiles = {}): Promise<void> {
  const table = `${Object.keys(row).join("|")}\n${Object.values(row).join("|")}\n`;
  assert.deepEqual(countsOf(await office.deliver(register, { "rows.csv": table, ...files })), { added: 1 });
}

async function importRecord(
  { staff }: ArrivalOffice,
  register: string,
  record: Partial<OldRecord> & Pick<OldRecord, "number">,
): Promise<void> {
  await staff.importRecords(register, { records: [{ holders: [], ...record }] });
}

async function instruments(office: ArrivalOffice): Promise<void> {
  const register = "instruments";
  const { arrival, server, staff, anybody, ask } = office;
  const counter = officeAt(server.url, office.registrarToken);
  const roles = ["grantor", "grantee", "parcel"] as const;
  if (arrival === "fed") {
    const entries = roles.map((kind) => ({ kind, name: `{${kind}}` }));
    await office.setUp(
      register,
      mappingOf(["kind", "recorded"], { entries, refers: ["{refers}"], files: ["{number}.pdf"] }),
    );
  }
  let count = 0;
  async function arrive(kind: string, names: Record<(typeof roles)[number], string>, refers: string[] = []) {
    const number = `${days.today.slice(0, 4)}-${String(++count).padStart(6, "0")}`;
    const document = await paper(`A ${kind}`, names.grantor);
    const fields = { kind, recorded: days.today };
    if (arrival === "typed")
      await counter.record(document, kind, "", "", {
        lines: roles.map((role) => ({ role, name: names[role] })),
        refers,
      });
    else if (arrival === "fed")
      await feed(
        office,
        register,
        { number, ...fields, ...names, refers: refers.join() },
        { [`${number}.pdf`]: document },
      );
    else {
      await importRecord(office, register, {
        number,
        fields,
        refers,
        entries: roles.map((kind) => ({ kind, name: names[kind] })),
      });
      const { scan } = await counter.clerk.storeScan(document);
      await counter.clerk.rescan(number, { version: 1, note: "From the book", scan });
    }
    return {
      number,
      document,
      searches: ["Una Quill", "12-345"],
      papers: ["certified-copy", "stamped-copy", "extracts"],
    };
  }
  const versionOf = async (number: string): Promise<number> => (await staff.record(register, number)).version;

  const discharge = await arrive("military-discharge", { grantor: "ARMY", grantee: "YEW, IVO", parcel: "9-9" });
  await ask("restricted", { ...discharge, searches: ["Ivo Yew"], papers: [] });
  await anybody.followName(register, follower, "Una Quill");
  await office.confirm(follower);
  const mortgage = await arrive("mortgage", { grantor: "QUILL, UNA", grantee: "FIRST BANK", parcel: "12-345" });
  const { number } = mortgage;
  await ask("arrived", mortgage);
  if (arrival !== "imported") await office.awaitAlert(follower);

  await arrive("release", { grantor: "FIRST BANK", grantee: "Una M Quill", parcel: "12-345" }, [number]);
  await ask("released", { ...mortgage, papers: [] });

  const names = ["QUILL, UNA"];
  const found = await counter.clerk.findUnshielded(names);
  office.answers["released/staff/unshielded"] = found;
  const others = found.instruments
    .filter((other) => other.number !== number)
    .map(({ number, texts }) => ({
      number,
      names: texts.flatMap(({ text, sameAs }) => (sameAs.length > 0 ? text : [])),
    }));
  await counter.clerk.shield(number, { version: await versionOf(number), names, others });
  assert.deepEqual(await anybody.search(register, "Quill"), []);
  await ask("shielded", { ...mortgage, papers: ["certified-copy"] });

  await counter.clerk.release(number, { version: await versionOf(number), hidden: [secretArea] });
  await ask("blacked out", { ...mortgage, papers: ["certified-copy"] });
  office.noteAlert("arrived");
}

async function courtOrders(office: ArrivalOffice): Promise<void> {
  const register = "court-orders";
  const { arrival, server, staff, anybody, ask } = office;
  if (arrival === "fed")
    await office.setUp(
      register,
      mappingOf([...Object.keys(caption), "entered-on", "last-day"], { files: ["{number}.pdf"] }),
    );
  await countyAt(server).admin.proposeOfficials(register, { judge: [judge.party], clerk: [clerk.party] });
  const { take } = await openCourt(server, people, office.registrarToken);
  async function arrive(number: string, lastDay: string) {
    const document = await paper(`Order ${number}`);
    const fields = { ...caption, "entered-on": "2020-01-06", "last-day": lastDay };
    if (arrival === "typed") await take(number, "enter", { change: [opening], set: fields, document });
    else if (arrival === "fed") await feed(office, register, { number, ...fields }, { [`${number}.pdf`]: document });
    else {
      await importRecord(office, register, { number, fields });
      await take(number, "file-order", { document }, clerk);
    }
    return { number, document, searches: [caption.petitioner], papers: ["order-copy"] };
  }
  const order = await arrive("PO-1", days.soon);
  const { number } = order;
  const add = (kind: string) => ({ change: [{ verb: "add", kind }] }) as const;
  async function step(
    stage: string,
    name: string,
    details: Parameters<typeof take>[2],
    signers = [judge],
  ): Promise<void> {
    await take(number, name, { ...details, document: await paper(name) }, ...signers);
    if (name === "expunge") await server.checks.list(); // waits for the erasure, which runs in the background
    await ask(stage, order);
  }
  await ask("arrived", order);
  await step("stayed", "stay", add("stay"));
  await step("extended", "extend", { set: { "last-day": days.later } });
  await step("sealed", "seal-record", add("seal"));
  await assert.rejects(anybody.record(register, number), { code: "NOT_FOUND" });
  await step("vacated", "set-aside", {});
  await step("expunged", "expunge", add("expungement"), [judge, clerk]);
  assert.deepEqual(await staff.search(register, caption.petitioner), []);
  await ask("expired", await arrive("PO-2", days.past));
}

async function births(office: ArrivalOffice): Promise<void> {
  const register = "births";
  const { arrival, server, staff, ask } = office;
  const vital = vitalOfficeAt(server, people);
  const number = "B-1";
  const fields = { name: "Dina Origwell", "date-of-birth": days.past, sex: "female", mother: "Bea Origwell" };
  if (arrival === "fed") await office.setUp(register, mappingOf(Object.keys(fields)));
  await appointVitalOfficials(vital, people);
  if (arrival === "typed") {
    await vital.take({ about: [register, number, "declare-on-paper"], change: [opening], set: fields }, clerk);
    await vital.take({ about: [register, number, "register"] }, clerk, officer);
  } else if (arrival === "fed") await feed(office, register, { number, ...fields });
  else await importRecord(office, register, { number, fields });

  const birth = { number, searches: ["Origwell", "Newhome"], papers: ["certificate", "extracts"] };
  async function certifyAndAsk(stage: string): Promise<void> {
    await vital.take({ about: [register, number, "certify-on-paper"] }, clerk, officer);
    await ask(stage, birth);
  }
  await certifyAndAsk("arrived");
  await vital.adopt(number, { name: "Dina Newhome", mother: "Ada Newhome" });
  assert.deepEqual(await staff.search(register, "Origwell"), []);
  await certifyAndAsk("adopted");
  await vital.take({ about: [register, number, "open-original"] }, judge);
  office.answers["opened/judge/record"] = await clientOf(server, judge).record(register, number);
  await ask("opened", { ...birth, papers: [] });
}

async function land(office: ArrivalOffice): Promise<void> {
  const register = "land";
  const { arrival, server, anybody, ask } = office;
  const { admin, take } = vitalOfficeAt(server, people);
  const number = "7";
  const name = "Una Quill";
  const fields = { place: "Mill Lane 3" };
  const parcels = [{ number: "12-345" }];
  const rules = JSON.parse((await admin.rules(register)).text);
  rules.steps.register.notice = 0;
  await admin.proposeRules(register, JSON.stringify(rules));
  if (arrival === "fed")
    await office.setUp(register, mappingOf(["place"], { holders: [{ name: "{name}" }], parcels: ["{parcel}"] }));
  await admin.proposeOfficials(register, {
    officer: [officer.party],
    senior: [senior.party],
    surveyor: [clerk.party],
    court: [judge.party],
  });
  if (arrival === "typed") {
    const draft = createChangeDraft();
    const holders = [{ party: draft.hashValue(partyField, name), share: [1, 1] }] as const;
    await take(
      {
        about: [register, number, "register"],
        change: [{ verb: "open", holders, parcels }],
        names: draft.values,
        set: fields,
      },
      people.owner,
      clerk,
      senior,
      officer,
    );
  } else if (arrival === "fed") await feed(office, register, { number, name, parcel: "12-345", ...fields });
  else await importRecord(office, register, { number, holders: [{ name, share: [1, 1] }], parcels, fields });

  const title = { number, searches: [name, "Mill Lane", "12-345"], papers: ["extracts"] };
  await ask("arrived", title);
  await anybody.followByMail(register, follower, "en", number);
  await office.confirm(follower);
  await take({ about: [register, number, "freeze"], change: [{ verb: "add", kind: "freeze" }] }, judge);
  await office.awaitAlert(follower);
  office.noteAlert("frozen");
  await ask("frozen", title);
}

/** By register. */
export const stories: Readonly<Record<string, (office: ArrivalOffice) => Promise<void>>> = {
  "court-orders": courtOrders,
  instruments,
  births,
  land,
};
