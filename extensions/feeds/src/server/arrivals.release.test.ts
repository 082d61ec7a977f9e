// A record is the same record however it arrived. Each register's story runs with its records typed, imported and fed, and
// the three offices must give the same answers, but for `known-differences.ts`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sampleCases } from "../../../../packages/core/test-kit/runs.ts";
import { noPdfText } from "../../../../packages/registers/test-kit/counter.ts";
import { compareAnswers } from "../../test-kit/server/arrivals/compare-answers.ts";
import { findUnexplained } from "../../test-kit/server/arrivals/known-differences.ts";
import { type Answers, type Arrival, arrivals, openArrivalOffice } from "../../test-kit/server/arrivals/office.ts";
import { toReadableAnswers } from "../../test-kit/server/arrivals/readable-answers.ts";
import { stories } from "../../test-kit/server/arrivals/stories.ts";

for (const [register, story] of sampleCases(Object.entries(stories), 1))
  test(`${register}: typed, imported and fed records get the same answers`, { skip: noPdfText }, async (t) => {
    const answers = new Map<Arrival, Answers>();
    for (const arrival of arrivals) {
      const office = await openArrivalOffice(t, register, arrival);
      await story(office);
      await office.server.close();
      answers.set(arrival, toReadableAnswers(office.answers));
    }
    // Three equal refusals would prove nothing. Only a counter has images.
    const refused = Object.entries(answers.get("typed") ?? {}).filter(
      ([question, answer]) => /^arrived\/staff\/(?!image)/.test(question) && "code" in (answer as object),
    );
    assert.deepEqual(refused, []);
    assert.deepEqual(findUnexplained(register, compareAnswers(answers)), { unlisted: [], stale: [] });
  });

test("a difference without a reason fails, and so does a reason without a difference", () => {
  const answers = new Map(arrivals.map((arrival) => [arrival, { standing: { isInForce: arrival === "fed" } }]));
  const { unlisted, stale } = findUnexplained("births", compareAnswers(answers));
  assert.deepEqual(
    unlisted.map(({ path, odd }) => ({ path, odd })),
    [{ path: "standing.isInForce", odd: "fed" }],
  );
  assert.notDeepEqual(stale, []);
});
