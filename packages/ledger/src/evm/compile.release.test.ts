import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { artifactPathOf, compileContract, contractNames, encodeArtifact } from "./compile.ts";

for (const name of contractNames)
  test(`${name}: the committed ABI and bytecode match the compiled source`, () => {
    assert.equal(readFileSync(artifactPathOf(name), "utf8"), encodeArtifact(compileContract(name)));
  });
