/** Today's Azure templates, deployed over those that 0.5.0 wrote for the same folder, move and replace nothing. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { findSamples } from "../../../core/test-kit/samples.ts";
import { evaluateResources } from "../../test-kit/deployments/arm-resources.ts";
import { type Json, run, temporaryHome } from "../../test-kit/program.ts";
import { installProgram } from "../../test-kit/released-program.ts";

const released = findSamples("released/d8120070/attestry-0.5.0.tgz");

function assertKept(before: Json, after: Json): void {
  const values = { database: "postgresql", databasePassword: "password" };
  const idOf = ({ type, name }: Json): string => `${type}/${name}`;
  const remaining = new Map(evaluateResources(after, values).map((resource) => [idOf(resource), resource]));
  for (const was of evaluateResources(before, values)) {
    const is = remaining.get(idOf(was)) ?? assert.fail(`${idOf(was)} is gone`);
    remaining.delete(idOf(was));
    // Each deployment runs its scripts anew, and a firewall may get further rules.
    for (const { properties } of [was, is]) {
      if (properties.source) properties.source = properties.source.script.match(/hyperledger\/\S+/g);
      properties.securityRules?.splice(was.properties.securityRules.length);
    }
    assert.deepEqual({ ...is, dependsOn: [] }, { ...was, dependsOn: [] });
  }
  // Only peerings are new, and each region's key vault with its secrets and their roles.
  for (const id of remaining.keys())
    assert.match(id, /virtualNetworkPeerings|Microsoft\.KeyVault\/vaults\/(secrets\/)?ledger[0-9a-f]{13}\b/);
  for (const name of Object.keys({ ...before.parameters, ...after.parameters })) {
    const { metadata: _, ...parameter } = after.parameters[name];
    if (name in before.parameters) assert.partialDeepStrictEqual(before.parameters[name], parameter, name);
    else assert.ok("defaultValue" in parameter, `earlier parameter files lack ${name}`);
  }
}

test("a second deployment keeps every resource, and the nodes' version", { skip: released.skip }, async (t) => {
  const home = temporaryHome(t);
  const program = installProgram(released.path(), home);
  const runReleased = (line: string): unknown => execFileSync(program, line.split(" "), { cwd: home, stdio: "pipe" });
  async function compare(line: string, folder: string): Promise<void> {
    const readTemplate = (): Json => JSON.parse(readFileSync(join(home, folder, "mainTemplate.json"), "utf8"));
    runReleased(line);
    const before = readTemplate();
    const { code, stderr } = await run(line.split(" "), { home });
    assert.equal(code, 0, stderr);
    assertKept(before, readTemplate());
  }

  await t.test("a lone notary, outside its resource group's region", () =>
    compare("init --for azure --yes --public-url records.example.gov --out alone", "alone"),
  );
  for (const kind of ["quorum", "ethereum", "fabric"]) {
    await t.test(`a member of kind ${kind}`, () => {
      runReleased(`network new ${kind} --kind ${kind} --members county --nodes 4 --regions usgovtexas,usgovarizona`);
      return compare(`network files ${kind} --for azure --with-notary --out ${kind}-files`, `${kind}-files/county`);
    });
  }
});
