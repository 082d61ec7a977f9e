// The counter's next number, and how a repeated request finds its earlier one. The register and the log are stand-ins.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ReadContext } from "../store/state/register-context.ts";
import { findNextInstrumentNumber, listReservedNumbers, logNumberReservation } from "./instrument-numbers.ts";

const ruleBook = { current: () => ({ rules: { numbers: "{year}-{application}", hash: "0".repeat(64) } }) };
const newYear = Date.parse("2031-01-01T03:00:00Z") / 1000;

interface Book {
  readonly intact?: readonly string[];
  readonly damaged?: readonly string[];
  /** Records that the log has, and the table does not list. */
  readonly unlisted?: readonly string[];
  readonly timeZone?: string;
}

function nextIn({ intact = [], damaged = [], unlisted = [], timeZone }: Book): Promise<string> {
  let reads = 0;
  const countRead = (): void => assert.ok(++reads < 100, "the search does not end");
  const reader = {
    async scanRecords(_: string, after: string, limit: number) {
      countRead();
      const page = [...intact, ...damaged]
        .filter((number) => number > after)
        .sort()
        .slice(0, limit);
      return {
        records: page.filter((number) => intact.includes(number)).map((number) => ({ number })),
        damagedNumbers: page.filter((number) => damaged.includes(number)),
      };
    },
    async readRecord(_: string, number: string) {
      countRead();
      return [...intact, ...unlisted].includes(number) ? { number } : undefined;
    },
  };
  return findNextInstrumentNumber({ reader, ruleBook, timeZone } as unknown as ReadContext, "instruments", newYear);
}

const books: Record<string, [Book, next: string]> = {
  "is 1 in an empty book": [{}, "2031-000001"],
  "follows the highest, and fills no gap": [{ intact: ["2031-000001", "2031-000041"] }, "2031-000042"],
  "ignores other years": [{ intact: ["2030-000900", "2031-000002", "2032-000900"] }, "2031-000003"],
  "ignores numbers of another form": [{ intact: ["2031-000002", "2031-000900A", "9"] }, "2031-000003"],
  "is found among numbers of another form": [{ intact: ["2031-000007A", "2031-000900", "9"] }, "2031-000901"],
  "follows a damaged record too": [{ intact: ["2031-000001"], damaged: ["2031-000005"] }, "2031-000006"],
  "is never one whose row was deleted": [{ unlisted: ["2031-000001", "2031-000002"] }, "2031-000003"],
  "has the year of the office's time zone": [{ timeZone: "America/Los_Angeles" }, "2030-000001"],
  "may be the last of six digits": [{ intact: ["2031-999998"] }, "2031-999999"],
};
for (const [name, [book, next]] of Object.entries(books))
  test(`the next number ${name}`, async () => assert.equal(await nextIn(book), next));

test("there is no next number after the last of six digits", async () => {
  await assert.rejects(nextIn({ intact: ["2031-999999"] }), { code: "POLICY_TOO_LARGE" });
});

const key = "7".repeat(64);
const applicationFor = (record: string, state = "registered", instrument = key) => ({
  record,
  state,
  step: { instruments: [instrument] },
});

/** A register in which the request `key` has drawn each of these applications' numbers. */
async function drawAll(applications: readonly (ReturnType<typeof applicationFor> | undefined)[]) {
  const statements: { readonly subject: string }[] = [];
  const notaryState = {
    listEventIndexes: async (_: string, subject: string) =>
      statements.flatMap((statement, index) => (statement.subject === subject ? index : [])),
    log: { readEntry: async (index: number) => ({ statement: statements[index] }) },
  };
  const issuer = { notaryState, register: async (_: unknown, about: { subject: string }) => statements.push(about) };
  const reader = { readApplication: async (_: string, number: number) => applications[number - 1] };
  const context = { issuer, reader, ruleBook } as unknown as ReadContext;
  for (const index of applications.keys()) await logNumberReservation(context, "instruments", key, index + 1);
  return { context, statements };
}

const draws: Record<string, [Parameters<typeof drawAll>[0], found: string | undefined]> = {
  "finds the record that it has opened": [[applicationFor("A")], "A"],
  "finds none if its application was lost in a crash": [[undefined], undefined],
  "finds none if its application was refused": [[applicationFor("A", "refused")], undefined],
  "finds none if another request got its application's number": [[applicationFor("A", "registered", "8")], undefined],
  "finds the record of a later attempt": [[undefined, applicationFor("A", "refused"), applicationFor("B")], "B"],
};
for (const [name, [applications, found]] of Object.entries(draws))
  test(`a repeated request ${name}`, async () => {
    const { context } = await drawAll(applications);
    assert.deepEqual(await listReservedNumbers(context, "instruments", key), found ? [found] : []);
  });

test("a draw counts only in its register, and the log does not show the request's key", async () => {
  const { context, statements } = await drawAll([applicationFor("A")]);
  assert.deepEqual(await listReservedNumbers(context, "deeds", key), []);
  assert.ok(!JSON.stringify(statements).includes(key));
});
