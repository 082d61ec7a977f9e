// A proxy loses each request in turn, for every command that sends a change to a notary.

import { test } from "node:test";
import { withoutFfmpeg } from "../../agent/test-kit/videos.ts";
import { sampleCases } from "../../core/test-kit/runs.ts";
import { scenarios } from "../test-kit/lost/scenarios.ts";
import { startTrials } from "../test-kit/lost/trial.ts";

const loseEachRequest = await startTrials();

for (const [command, scenario] of sampleCases(Object.entries(scenarios), 8))
  test(`${command} has its whole effect, or ends with an error`, { skip: command === "clip" && withoutFfmpeg }, () =>
    loseEachRequest(command, scenario),
  );
