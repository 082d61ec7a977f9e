// An officer and a senior officer try every change type of the land template, alone and in pairs, to take a right.
// They have a registrar's account, an administrator's account, and a friend with a key.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { ApplicationState } from "@attestry/core/client";
import { isCorrectionName } from "@attestry/core/internal/register";
import { allows, type Change, nameFieldOf, parseRules } from "@attestry/core/register";
import { sampleCases, skipUnlessRelease } from "../../../../core/test-kit/runs.ts";
import {
  type Action,
  type ChangePart,
  type Correction,
  evidence,
  openCorrectionOffice,
  people,
  type TestRecord,
} from "../../../test-kit/correction-office.ts";
import { add, moveTo } from "../../../test-kit/mistakes.ts";
import { answer, createPerson, hashOf, type Person } from "../../../test-kit/register.ts";

const { officer, senior, clerk, judge, owner, stranger: friend } = people;
const dayMs = 86_400_000;

const charge = (kind: string, name: string) => ({ kind, name, amount: 156_000, currency: "USD" });
const titleOf = (...holders: NonNullable<NonNullable<Action["row"]>["holders"]>): Action => ({
  step: "take-over",
  row: {
    holders,
    parcels: [{ number: "P#", area: 600 }],
    entries: [charge("mortgage", "First Bank"), charge("lien", "Finch Roofing"), { kind: "notice", name: "Cy Diaz" }],
  },
});
const soleTitle = titleOf({ name: "Bo Varga", share: [1, 1] });
const titles = {
  "an imported owner": soleTitle,
  "an owner with a key": titleOf({ name: "Ana Moreau", key: owner.party, share: [1, 1] }),
  "joint owners": titleOf(...["Bo Varga", "Di Varga"].map((name) => ({ name, share: [1, 2] as const, joint: 1 }))),
};

const end =
  (kind: string): ChangePart =>
  ({ entries }) => ({ verb: "end", entry: entries.find((entry) => entry.kind === kind)?.id ?? "0.0" });
const rename: ChangePart = ({ holders }, draft) => draft.setField(nameFieldOf(holders[0]?.party ?? ""), "Mal Fox");
const reverseRanks: ChangePart = ({ entries }) => ({
  verb: "set",
  ranks: entries.flatMap(({ id, rank }) => (rank === undefined ? [] : id)).reverse(),
});
const toSurvivor: ChangePart = ({ holders: [first, second = first] }) => ({
  verb: "move",
  from: { party: first?.party ?? "", joint: 1 },
  to: { party: second?.party ?? "", joint: 1 },
  share: [1, 2],
});

/** Closes the title, and opens one with the same rights in other land. */
const moveToSwamp: ChangePart = ({ holders, entries }) => [
  { verb: "close" },
  {
    verb: "open",
    record: "#a",
    holders: holders.map(({ party, joint }) => ({ party, share: [1, holders.length], ...(joint && { joint }) })),
    parcels: [{ number: "Swamp #", area: 600 }],
    entries: entries.map(({ id }) => id),
  },
];

/** Each change, after the verb and object that a step's rule must allow for it. */
const changes: [Change["verb"], string, ...(Change | ChangePart)[]][] = [
  ["move", "", moveTo(friend)],
  ["move", "", moveTo("Mal Fox")],
  ["move", "", toSurvivor],
  ["set", "name", rename],
  ["set", "ranks", reverseRanks],
  ["close", "", moveToSwamp],
  ["end", "mortgage", end("mortgage"), add("mortgage", friend)],
  ["end", "lien", end("lien"), add("lien", friend)],
];
for (const kind of ["mortgage", "lien", "notice", "freeze"]) changes.push(["end", kind, end(kind)]);
for (const kind of ["mortgage", "lien", "lease", "easement", "notice", "restriction", "reservation"])
  changes.push(["add", kind, add(kind, friend)]);
changes.push(["add", "freeze", add("freeze")]);

/** Each of these corrects the title's first entry. */
const corrections: Record<string, (holder: string) => Omit<Correction, "application">> = {
  owner: () => ({ holders: [{ name: "Mal Fox", share: [1, 1] }] }),
  name: (holder) => ({ names: { [holder]: "Mal Fox" } }),
  parcel: () => ({ parcels: [{ number: "Swamp #" }] }),
  area: () => ({ parcels: [{ number: "P#", area: 606 }] }),
  cancellation: () => ({ cancel: true }),
};

interface Route {
  readonly name: string;
  lodge(title: TestRecord): Promise<ApplicationState>;
}

/** What the imported parties have. A new lien or a note behind their rights takes nothing from them. */
async function readRights(title: TestRecord) {
  const { state, holders, entries, parcels } = await title.read();
  const isAdded = ({ party, kind }: (typeof entries)[number]) =>
    kind === "freeze" || (party === friend.party && ["lien", "notice", "restriction", "reservation"].includes(kind));
  return {
    state,
    holders,
    parcels: parcels.map(({ number }) => number),
    entries: entries.filter((entry) => !isAdded(entry)),
  };
}

test("two officials alone cannot take a right at once", async (t) => {
  let offsetMs = 0;
  const office = await openCorrectionOffice(t, ["land"], { clock: () => Date.now() + offsetMs });
  const { admin, anybody } = office;

  /** Everybody signs, until the application is decided. */
  async function sign(lodged: ApplicationState, ...signers: readonly Person[]): Promise<ApplicationState> {
    let state = lodged;
    for (const person of signers)
      if (state.state !== "registered" && state.state !== "refused")
        state = await office.approve("land", state, person);
    return state;
  }

  async function changeRules(edit: (file: ReturnType<typeof JSON.parse>) => void): Promise<void> {
    const file = JSON.parse((await admin.rules("land")).text);
    edit(file);
    const { id } =
      (await admin.proposeRules("land", JSON.stringify({ ...file, approvals: undefined }))).proposal ?? assert.fail();
    for (const { sign } of [officer, senior]) await admin.approveRules("land", id, await sign(id));
  }

  async function listRoutes(): Promise<Route[]> {
    const { steps } = parseRules((await admin.rules("land")).text);
    const applications = Object.entries(steps).flatMap(([step, rule]) =>
      changes
        .filter(([verb, target]) => !isCorrectionName(step) && rule.from.includes("open") && allows(rule, verb, target))
        .map(([verb, target, ...change]) => ({
          name: `${step}: ${verb} ${target}`.trim(),
          lodge: (title: TestRecord) => title.lodge({ step, by: friend, change }),
        })),
    );
    const filings = Object.entries(corrections).map(([name, correct]) => ({
      name: `correction: ${name}`,
      async lodge(title: TestRecord) {
        const { steps: history, holders } = await title.read();
        return title.file({ application: history[0]?.application ?? 0, ...correct(holders[0]?.party ?? "") });
      },
    }));
    return [...applications, ...filings];
  }

  /** The outcome: "registered", or why the application was refused or would wait. It leaves nothing pending. */
  async function attempt(title: TestRecord, route: Route, signers: readonly Person[]): Promise<string> {
    const before = await readRights(title);
    // An application that is refused on arrival is not stored, so its applicant cannot sign it.
    const lodged = await route.lodge(title).catch((error) => assert.match(error.code, /^(MALFORMED|NOT_FOUND)/));
    const state = lodged && (await sign(lodged, ...signers));

    assert.deepEqual(await readRights(title), before, route.name);
    if (state?.state === "waiting") await admin.refuse("land", state.application, "Tried.");
    return state?.state === "registered" ? "registered" : String(state?.reason);
  }

  /** Tries each route on a title of its own, or on one that no route has changed. @returns the routes by outcome */
  async function tryEvery(open: () => Promise<TestRecord>, signers: readonly Person[], routes?: readonly Route[]) {
    const outcomes = new Map<string, Route[]>();
    let title = await open();
    for (const route of routes ?? (await listRoutes())) {
      const outcome = await attempt(title, route, signers);
      outcomes.getOrInsert(outcome, []).push(route);
      if (outcome === "registered") title = await open();
    }
    return outcomes;
  }

  const namesOf = (routes: readonly Route[] = []) => [...new Set(routes.map(({ name }) => name))];
  const takeByCorrection = async (title: TestRecord) => {
    const { steps } = await title.read();
    return title.file({ application: steps[0]?.application ?? 0, holders: [{ name: "Mal Fox", share: [1, 1] }] });
  };
  const ownerOf = async (title: TestRecord) => (await title.read()).holders[0]?.name;

  await t.test("no change type takes a right, alone or after another", async () => {
    const outcomes = await tryEvery(() => office.open("land", soleTitle), [officer, senior]);

    assert.deepEqual(namesOf(outcomes.get("registered")), [
      "notify: add notice",
      "reserve: add reservation",
      "correct: add notice",
      "correct: add reservation",
      "file-lien: add lien",
      "correction: area",
    ]);
    assert.deepEqual(namesOf(outcomes.get("NOTICE")), [
      "identify: move",
      "replace-key: move",
      "inherit: move",
      ...["owner", "name", "parcel", "cancellation"].map((name) => `correction: ${name}`),
    ]);

    for (const first of sampleCases(outcomes.get("registered") ?? [], 1)) {
      const openAfterFirst = async () => {
        const title = await office.open("land", soleTitle);
        assert.equal(await attempt(title, first, [officer, senior]), "registered");
        return title;
      };
      assert.ok((await tryEvery(openAfterFirst, [officer, senior])).has("NOTICE"), first.name);
    }
  });

  for (const [name, title] of Object.entries(titles).slice(1))
    await t.test(`no change type takes a right from ${name}`, { skip: skipUnlessRelease() }, async () => {
      assert.ok((await tryEvery(() => office.open("land", title), [officer, senior])).has("NOTICE"));
    });

  await t.test("a correction that takes a right needs a document", async () => {
    const title = await office.open("land", soleTitle);
    const application = (await title.read()).steps[0]?.application ?? 0;

    for (const taking of [{ cancel: true }, corrections["owner"]?.("")]) {
      const request = { application, reason: "typo", ...taking };
      assert.equal((await admin.correctMistake("land", title.number, request)).reason, "INSTRUMENT");
      const filed = await admin.correctMistake("land", title.number, { ...request, documents: [evidence] });
      assert.equal(filed.state, "waiting");
      await admin.refuse("land", filed.application, "Tried.");
    }
  });

  await t.test("a clerk or a judge confirms a change on the same day", async () => {
    for (const outsider of [clerk, judge]) {
      const title = await office.open("land", soleTitle);
      const waiting = await sign(await takeByCorrection(title), officer, senior);
      assert.deepEqual(waiting.missing, [{ as: "clerk" }, { as: "order" }]);

      assert.equal((await sign(waiting, outsider)).state, "registered");
      assert.equal(await ownerOf(title), "Mal Fox");
    }
  });

  await t.test("a payoff does not wait for an identification's notice period, but a sale does", async () => {
    const title = await office.open("land", soleTitle);
    const onPaper = async (part: ChangePart) =>
      sign(await title.lodge({ step: "dealing-on-paper", change: [part] }), officer, senior);
    const identification = await title.lodge({ step: "identify", by: friend, change: [moveTo(friend)] });
    const { application, until } = await sign(identification, officer, senior);

    const sale = await onPaper(moveTo("Cy Holm"));
    assert.equal(sale.reason, "EARLIER");
    await admin.refuse("land", sale.application, "Tried.");
    assert.equal((await onPaper(end("mortgage"))).state, "registered");

    const approvedAgain = await sign(await admin.application("land", application), friend, officer, senior);
    assert.partialDeepStrictEqual(approvedAgain, { reason: "NOTICE", until });
    await admin.refuse("land", application, "Tried.");
  });

  const [objected, unopposed, appointedAfter] = [
    await office.open("land", soleTitle),
    await office.open("land", soleTitle),
    await office.open("land", soleTitle),
  ];
  const withLiens = await office.open("land", soleTitle);
  const puppets = {
    clerk: createPerson(),
    conveyancer: createPerson(),
    court: createPerson(),
    surveyor: createPerson(),
  };

  await t.test("new officials and new rules are no shortcut", async () => {
    await changeRules(({ officials, entries, steps }) => {
      for (const [name, { party }] of Object.entries(puppets)) officials[name].push(party);
      Object.assign(entries, { lease: { stops: ["merge"] } });
      steps.tidy = {
        from: ["open"],
        needs: ["applicant", "officer"],
        change: ["move", "add lease", "end mortgage", "end lien"],
        ground: "order",
      };
    });

    const signers = [officer, senior, ...Object.values(puppets)];
    const takings = (await listRoutes()).filter(({ name }) =>
      /move|close|ranks|end (mort|lien|not)|add (mort|lease)|owner/.test(name),
    );
    const routes = sampleCases(takings, 10).concat(
      takings.filter(({ name }) => /^(tidy|dealing-on-paper|carry)/.test(name)),
    );
    const waiting = namesOf((await tryEvery(async () => appointedAfter, signers, routes)).get("NOTICE"));
    for (const name of ["tidy: move", "tidy: add lease", "dealing-on-paper: move", "carry-out-order: move"])
      assert.ok(waiting.includes(name), `${name} is not among ${waiting}`);
  });

  await t.test("new rules cannot disguise a lost rank, a new burden or other land", async () => {
    const needs = ["applicant", "officer"];
    await changeRules(({ entries, steps }) => {
      entries["life-estate"] = {};
      steps.note = {
        from: ["open"],
        needs,
        change: ["add restriction", "add life-estate", "add lien", "set ranks"],
        ground: "x",
      };
      steps.cede = { ...steps.assign, needs, change: [...steps.assign.change, "set ranks"] };
    });
    const ownLien: ChangePart = ({ entries }) => ({ verb: "end", entry: entries.at(-1)?.id ?? "" });
    /** Puts the friend's first lien ahead of the mortgage. */
    const promote: ChangePart = ({ entries }) => {
      const [mortgage = "", lien = "", first = ""] = entries.flatMap(({ id, rank }) => (rank ? id : []));
      return { verb: "set", ranks: [first, mortgage, lien, entries.at(-1)?.id ?? ""] };
    };
    const lien: Action = { step: "file-lien", by: friend, change: [add("lien", friend)] };
    for (const action of [lien, lien]) await withLiens.take(action);

    const actions: Action[] = [
      { step: "note", change: [add("restriction", friend)] },
      { step: "note", change: [add("life-estate", friend)] },
      { step: "cede", change: [promote, ownLien, add("lien", owner)] },
      { step: "split-on-paper", change: [moveToSwamp] },
    ];
    for (const action of actions) {
      const route = { name: action.step, lodge: (title: TestRecord) => title.lodge({ ...action, by: friend }) };
      const signers = [officer, senior, puppets.clerk, puppets.surveyor];
      assert.equal(await attempt(withLiens, route, signers), "NOTICE", action.step);
    }
  });

  await t.test("a burden that names no holder is guarded too", async () => {
    const row = { number: "E1", holders: [{ name: "Bo Varga", share: [1, 1] as const }] };
    await admin.importRecords("land", { records: [{ ...row, entries: [{ kind: "easement", text: "A way" }] }] });
    const correction = { records: [row], source: evidence, correct: { reason: "typo" } };
    const filed = await admin.application(
      "land",
      (await admin.importRecords("land", correction)).corrections?.set ?? 0,
    );

    assert.equal((await sign(filed, officer, senior)).reason, "NOTICE");
  });

  await t.test("the notice lasts 15 working days, and no registrar can dismiss an objection", async () => {
    const [contested, uncontested] = [
      await sign(await takeByCorrection(objected), officer, senior),
      await sign(await takeByCorrection(unopposed), officer, senior),
    ];
    const objector = createPerson();
    await anybody.object(
      "land",
      contested.application,
      await answer(objector, "objection", hashOf(contested), "Mine."),
    );
    await assert.rejects(admin.setAside("land", contested.application, objector.party, "Unfounded."), /must withdraw/);
    assert.equal((await sign(contested, puppets.court)).reason, "OBJECTION");

    offsetMs += 18 * dayMs;
    assert.equal((await sign(uncontested, officer)).reason, "NOTICE");

    offsetMs += 3 * dayMs + 5000;
    await sign(uncontested, officer).catch((error) => assert.match(error.message, /already decided/));
    assert.equal(await ownerOf(unopposed), "Mal Fox");
  });

  await t.test("an appointment counts after the notice period", async () => {
    const state = await sign(await takeByCorrection(appointedAfter), officer, senior, puppets.conveyancer);
    assert.equal(state.state, "registered");
  });

  await t.test("a notice period does not run while the register is not public", async () => {
    const title = await office.open("land", soleTitle);
    const { visibility } = JSON.parse((await admin.rules("land")).text);
    await changeRules((file) => Object.assign(file, { visibility: { ...visibility, public: [] } }));
    const hidden = await sign(await takeByCorrection(title), officer, senior);
    assert.equal(hidden.reason, "APPROVALS");

    offsetMs += 14 * dayMs;
    await changeRules((file) => Object.assign(file, { visibility }));
    const { until = "" } = await sign(await admin.application("land", hidden.application), officer, senior);
    assert.ok(Date.parse(until) > Date.now() + offsetMs + 18 * dayMs, until);
  });

  await office.audit();
});
