// A proxy changes each member of each answer in turn, for every call that signs, votes or downloads. The gate tries the
// known attacks and a few other changes of each call; the tier for releases tries all.
import { test } from "node:test";
import { calls } from "../test-kit/changed/calls.ts";
import { startChangeTrials } from "../test-kit/changed/trial.ts";

const changeEachAnswer = await startChangeTrials();

for (const [name, scenario] of Object.entries(calls))
  test(`${name} refuses, or does what it showed and was asked to do`, async (t) => {
    t.diagnostic(`${await changeEachAnswer(scenario, 3)} runs`);
  });
