import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import type { OldRecord, RegisterClient } from "@attestry/core/client";
import { keptProposalOf, termsOf } from "../../test-kit/whole.ts";
import { readTable } from "../table/read-table.ts";
import { formatReason } from "../words/reason.ts";
import { type IncrementalPlan, planImport } from "./plan-import.ts";
import { sendRecords } from "./send-records.ts";

type Answer = Awaited<ReturnType<RegisterClient["importRecords"]>>;

function planningOf(lines: readonly string[], head = "number;holder;share"): Promise<IncrementalPlan> {
  const table = readTable(new TextEncoder().encode([head, ...lines].join("\n")), { wanted: ["number"] });
  return planImport({ table, unowned: [] }, keptProposalOf(table, true), { hasHolders: true, standing: termsOf(true) });
}

const titles = (count: number): string[] => Array.from({ length: count }, (_, at) => `T${at};Ana Ruiz;1`);

/** Starts to send to a notary that answers when the test says so. */
function startSending({ total, steps }: IncrementalPlan) {
  const requests: (PromiseWithResolvers<Answer> & { readonly records: readonly OldRecord[] })[] = [];
  const progress: string[] = [];
  const planned = { steps: 0, isDone: false };
  function* counted(): IncrementalPlan["steps"] {
    for (; ; planned.steps++) {
      const next = steps.next();
      planned.isDone = next.done === true;
      if (next.done) return next.value;
      yield next.value;
    }
  }
  const importRecords: RegisterClient["importRecords"] = (_, { records }) => {
    const answer = Promise.withResolvers<Answer>();
    requests.push({ ...answer, records });
    return answer.promise;
  };
  const onSent = (sent: number, of: number): void => void progress.push(`${sent}/${of}`);
  const sending = sendRecords(
    { importRecords },
    "land",
    { total, steps: counted() },
    { source: "", dryRun: false, onSent },
  );
  return { sending, requests, progress, planned };
}

async function until(isSo: () => boolean): Promise<void> {
  while (!isSo()) await setImmediate();
}

test("later rows are read while a batch is at the notary, but are sent only after its answer", async () => {
  const { sending, requests, progress, planned } = startSending(await planningOf([...titles(4500), "T9999;;1"]));
  assert.deepEqual([requests.length, planned.isDone], [1, false]);
  await until(() => planned.isDone);
  assert.equal(requests.length, 1);
  requests[0]?.resolve({ imported: 3999, unchanged: 1, refused: [] });
  await until(() => requests.length === 2);
  requests[1]?.resolve({
    imported: 499,
    unchanged: 0,
    refused: [{ at: 1, number: "T4001", reason: "EXISTS", why: "it exists" }],
  });
  const { outcome } = await sending;
  assert.deepEqual(
    requests.flatMap(({ records }) => records.map(({ number }) => `${number};Ana Ruiz;1`)),
    titles(4500),
  );
  assert.deepEqual([outcome.imported, outcome.unchanged], [4498, 1]);
  assert.deepEqual(
    outcome.refused.map(({ row, why }) => `${row}: ${formatReason(why)}`),
    ["4003: it exists", "4502: it has no holder"],
  );
  assert.deepEqual(progress, ["0/4501", "4000/4500", "4500/4500"]);
});

test("when a batch fails while the next is being prepared, nothing more is read or sent", async () => {
  const { sending, requests, planned } = startSending(await planningOf(titles(9000)));
  await until(() => planned.steps > 4100);
  requests[0]?.reject(new Error("the disk is full"));
  await assert.rejects(sending, /the disk is full/);
  assert.deepEqual([requests.length, planned.isDone], [1, false]);
});

test("a record is not sent before its last row is read, however far down that is", async () => {
  const lines = ["A;Ana Ruiz;1/2", "B;Ana Ruiz;1", ...titles(4100), "A;Ben Cole;1/2", "B;;1"];
  const { requests } = startSending(await planningOf(lines));
  const [first, second] = requests[0]?.records ?? [];
  assert.deepEqual([first?.holders.map(({ name }) => name), second?.number], [["Ana Ruiz", "Ben Cole"], "T0"]);
});

test("an outline error that rejects the whole file is thrown before the first record is complete", async () => {
  const lines = titles(3).map((line) => `${line};POLYGON((0 0,1 0,1 1,0 0))`);
  const ending = (outline: string) =>
    planningOf([...lines, `Z;Ana Ruiz;1;"${outline}"`], "number;holder;share;outline");
  await assert.rejects(ending("POLYGON((0 0,900 0,900 900,0 0))"), /row 5 begins at 0, 0, which is not longitude/);
  await assert.rejects(ending("SRID=999999;POLYGON((0 0,9 0,9 9,0 0))"), /"EPSG:999999" is not known/);
});
