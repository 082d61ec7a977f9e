// A new command must say whether a notary's answer could deceive it. The full tier tries those that it could.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as core from "@attestry/core";
import { calls, judging, signingNoAnswer, takingItsWord, triedThrough } from "../test-kit/changed/calls.ts";
import { listRunnableCommands } from "../test-kit/command-names.ts";
import * as library from "./library/index.ts";

test("every command and library function has a scenario with changed answers, or a reason for having none", async () => {
  const functions = Object.keys(library).flatMap((name) => (name in core ? [] : `${name}()`));
  const tried = new Set(Object.keys(calls).flatMap((name) => (name.includes("Client.") ? [] : name.split(",", 1))));
  const declared = [...tried, ...Object.keys(triedThrough), ...judging, ...takingItsWord, ...signingNoAnswer];
  assert.deepEqual(declared.sort(), [...(await listRunnableCommands()), ...functions].sort());
  for (const name of Object.values(triedThrough)) assert.ok(tried.has(name), name);
});
