// When one request is lost, a command has its whole effect or ends with an error. The full tier tries every command.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Command } from "commander";
import { repeating, scenarios, sendingNoChange } from "../test-kit/lost/scenarios.ts";
import { startTrials } from "../test-kit/lost/trial.ts";
import { commands } from "./program.ts";

const loseEachRequest = await startTrials();

test("every command has a scenario, or is declared to send no change to a notary", async () => {
  const program = new Command();
  for (const { name, load } of commands) (await load()).configure(program.command(name));
  const leaves = (command: Command): string[] =>
    command.commands.flatMap((one) =>
      one.commands.length === 0 ? [one.name()] : leaves(one).map((name) => `${one.name()} ${name}`),
    );
  const tried = new Set(Object.keys(scenarios).map((name) => name.replace(/ --.*/, "")));
  assert.deepEqual(leaves(program).sort(), [...tried, ...Object.keys(repeating), ...sendingNoChange].sort());
  for (const command of Object.values(repeating)) assert.ok(tried.has(command), command);
});

test("revoke has its whole effect, or ends with an error", () =>
  loseEachRequest("revoke", scenarios["revoke"] ?? assert.fail()));
