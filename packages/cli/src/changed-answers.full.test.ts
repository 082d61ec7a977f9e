// A proxy changes each member of each answer in turn, for every call that signs, votes or downloads. The gate takes the
// calls that sign for a register and a sample of the others, with their known attacks and a few other changes. The tier
// for releases tries every change of every call.
import { test } from "node:test";
import { sampleCases } from "../../core/test-kit/runs.ts";
import { approvalCalls } from "../test-kit/changed/approvals.ts";
import { calls } from "../test-kit/changed/calls.ts";
import { startChangeTrials } from "../test-kit/changed/trial.ts";

const changeEachAnswer = await startChangeTrials();
const otherCalls = Object.entries(calls).filter(([name]) => !(name in approvalCalls));

for (const [name, scenario] of [...Object.entries(approvalCalls), ...sampleCases(otherCalls, 8)])
  test(`${name} refuses, or does what it showed and was asked to do`, async (t) => {
    t.diagnostic(`${await changeEachAnswer(scenario, 2)} runs`);
  });
