// Searches, alerts and the alphabet share one comparison of names.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { IndexLine } from "@attestry/core/client";
import * as fc from "fast-check";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { runs } from "../../../core/test-kit/runs.ts";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { personArbitrary } from "../../test-kit/name-pairs.ts";
import { clerk, openCounter } from "../../test-kit/open-counter.ts";
import { anonymousViewer, registrarViewer } from "../records/audience/viewer.ts";

const { register } = clerk;
const line = (name: string, isProtected = false): IndexLine => ({ role: "grantor", name, isProtected });

async function openOffice(t: TestContext) {
  const office = await openCounter(t);
  const { counter, registers } = office;
  let count = 0;
  return {
    ...office,
    async record(...lines: IndexLine[]): Promise<string> {
      const { scan } = await counter.uploadScan(clerk, testPdf(`Deed ${++count}`));
      return (await counter.recordInstrument(clerk, { scan, values: { kind: "deed" }, lines })).number;
    },
    search: async (text: string, most = 1000) =>
      (await registers.search(register, text, anonymousViewer, { most })).records,
  };
}

test("whatever a search finds for a person's whole name, an alert for that name reports", async (t) => {
  const { registers, letters, record, search } = await openOffice(t);
  const seed = Number(process.env["ATTESTRY_TEST_SEED"] ?? 1);
  const followed = ["Jane Alexandra Doe", ...(await fc.sample(personArbitrary, { seed, numRuns: 8 }))];
  const others = await fc.sample(personArbitrary, { seed: seed + 1, numRuns: 3 * Math.max(8, runs(40)) });
  const recorded = ["DOE, JANE A", ...followed, ...others];
  for (const [index, name] of followed.entries()) {
    await registers.mailAlerts.request(
      register,
      { address: `${index}@example.org`, language: "en", name },
      anonymousViewer,
    );
    await registers.mailAlerts.confirm(/#confirm=([\w:-]+)/.exec(JSON.stringify(letters.at(-1)))?.[1] ?? "");
  }
  for (let offset = 0; offset < recorded.length; offset += 3)
    await record(...recorded.slice(offset, offset + 3).map((name) => line(name)));
  const onlyByInitial = await record(line("DOE, J A"));

  const found: string[] = [];
  for (const [index, name] of followed.entries())
    found.push(...(await search(name)).map(({ number }) => `${index}@example.org ${number}`));
  assert.ok(found.includes(`0@example.org ${onlyByInitial}`));
  const listAlerts = (): string[] =>
    letters.slice(followed.length).map((letter) => `${letter.to} ${/\d{4}-\d{6}/.exec(JSON.stringify(letter))?.[0]}`);
  const alerts = await eventually(listAlerts, ({ length }) => length >= found.length, 30_000);
  assert.deepEqual(alerts.sort(), found.sort(), `seed ${seed}`);
});

test("a new scan alerts those who follow one of the instrument's names", async (t) => {
  const { counter, registers, letters, record } = await openOffice(t);
  const number = await record(line("ZOMBARDI, FAY(TRSTEE)"));
  const follower = { address: "fay@example.org", language: "en", name: "Fay L Zombardi" } as const;
  await registers.mailAlerts.request(register, follower, anonymousViewer);
  await registers.mailAlerts.confirm(/#confirm=([\w:-]+)/.exec(JSON.stringify(letters.at(-1)))?.[1] ?? "");
  const { scan } = await counter.uploadScan(clerk, testPdf("Another page"));
  await counter.rescan(clerk, number, { version: 1, note: "Folded", scan });
  const [, alert] = await eventually(
    () => letters,
    ({ length }) => length > 1,
    30_000,
  );
  assert.match(JSON.stringify(alert), new RegExp(number));
});

test("a recorder's index", async (t) => {
  const { registers, record, search } = await openOffice(t);
  const beginning = await record(line("DOERING, JANET"));
  const initials = await record(line("DOE, J"));
  const exact = await record(line("DOE, JANE"));
  await record(line("DOE, JOHN"), line("MC DONALD, JANE"), line("DOBBS, ZED", true));
  await record(line("MCDONALD, JANE"), line("Ana Dorn"));

  await t.test("lists the closest match first, and makes no name of two parties' words", async () => {
    assert.deepEqual(
      (await search("Jane Doe")).map(({ number, matchedBy }) => [number, matchedBy]),
      [
        [exact, "exact"],
        [initials, "initials"],
        [beginning, "beginning"],
      ],
    );
    assert.equal((await search("Jane Doe", 1))[0]?.number, exact);
  });

  await t.test("is browsed in the alphabet, where only staff see a protected name", async () => {
    const browse = (viewer = anonymousViewer) => registers.browseNames(register, { from: "Jane Doe" }, viewer);
    assert.deepEqual(await browse(), {
      before: ["Ana Dorn", "DOE, J"],
      after: ["DOE, JANE", "DOE, JOHN", "DOERING, JANET", "Dorn, Ana", "MC DONALD, JANE", "MCDONALD, JANE"],
    });
    assert.deepEqual((await browse(registrarViewer)).before, ["Ana Dorn", "DOBBS, ZED", "DOE, J"]);
  });

  await t.test("lets staff, and nobody else, find each of an instrument's protected people", async () => {
    const number = await record(line("MARSH, JOHN R", true), line("TILLER, JANE A", true));
    for (const [typed, name] of [
      ["John Robert Marsh", "MARSH, JOHN R"],
      ["Jane Alexandra Tiller", "TILLER, JANE A"],
    ] as const) {
      const { records } = await registers.search(register, typed, registrarViewer);
      assert.deepEqual(
        records.map((found) => [found.number, found.matches]),
        [[number, [{ name, role: "protected" }]]],
      );
      assert.deepEqual(await search(typed), []);
    }
    const { after } = await registers.browseNames(register, { from: "Tiller" }, registrarViewer);
    assert.deepEqual(after, ["TILLER, JANE A"]);
  });

  await t.test("warns of another spelling of a protected name", async () => {
    await assert.rejects(record(line("Z. Dobbs")), { message: /is like what is protected/ });
  });
});
