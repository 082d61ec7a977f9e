import assert from "node:assert/strict";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { assembleNetwork, prepareFounder } from "./founding.ts";
import { loadNetworkFolder } from "./network-operations.ts";

const region = "usgovvirginia,usgovtexas,usgovarizona";

async function prepareThree(t: TestContext) {
  const folder = temporaryFolder(t);
  const prepare = async (member: string, name = member) => {
    const path = join(folder, name);
    return { path, file: await prepareFounder({ path, member, nodes: 3, region }) };
  };
  return { prepare, county: await prepare("county"), court: await prepare("court"), state: await prepare("state") };
}

test("all founders derive the same network, in any order of files and with their own among them", async (t) => {
  const { county, court, state } = await prepareThree(t);
  const results = [
    await assembleNetwork(county.path, [state.file, court.file]),
    await assembleNetwork(court.path, [county.file, court.file, state.file]),
    await assembleNetwork(state.path, [court.file, county.file]),
  ];

  assert.equal(new Set(results.map(({ fingerprint }) => fingerprint)).size, 1);
  for (const name of ["genesis.json", "network.yaml"])
    assert.equal(new Set([county, court, state].map(({ path }) => readFileSync(join(path, name), "utf8"))).size, 1);
  assert.deepEqual((await loadNetworkFolder(court.path)).plan, results[0]?.plan);
});

test("a forgotten founder shows in the fingerprint, and a network is never replaced unasked", async (t) => {
  const { county, court, state } = await prepareThree(t);
  const whole = await assembleNetwork(court.path, [county.file, state.file]);
  const partial = await assembleNetwork(county.path, [court.file]);
  assert.notEqual(partial.fingerprint, whole.fingerprint);

  const planFile = join(county.path, "network.yaml");
  const editedPlan = `${readFileSync(planFile, "utf8")}# edited\n`;
  writeFileSync(planFile, editedPlan);
  assert.deepEqual(await assembleNetwork(county.path, [court.file]), partial);
  await assert.rejects(assembleNetwork(county.path, [court.file, state.file]), { code: "CONFLICT_EXISTS" });
  assert.equal(readFileSync(planFile, "utf8"), editedPlan);

  rmSync(planFile);
  assert.deepEqual(await assembleNetwork(county.path, [court.file, state.file]), whole);
});

function withRepeatedKey(text: string): string {
  const fields = JSON.parse(text);
  const [first, second] = fields.card.nodes;
  Object.assign(second, { id: first.id, validator: first.validator });
  return JSON.stringify(fields);
}

test("a changed file changes the fingerprint, or is refused before anything is written", async (t) => {
  const { prepare, county, court, state } = await prepareThree(t);
  const original = readFileSync(court.file, "utf8");
  const validatorIn = (file: string): string => JSON.parse(readFileSync(file, "utf8")).card.nodes[0].validator;
  const changed = join(court.path, "changed.json");
  const assembleWith = (text: string) => {
    writeFileSync(changed, text);
    return assembleNetwork(county.path, [changed, state.file]);
  };

  const impostor = readFileSync((await prepare("county", "impostor")).file, "utf8");
  for (const [text, message] of [
    [original.slice(0, 200), /is not a founder's file/],
    ['{ "version": 1 }', /is not a founder's file/],
    [original.replace('"court-2"', '"court-9"'), /is not a founder's file/],
    [original.replace(validatorIn(court.file), validatorIn(state.file)), /A key in the file of court/],
    [original.replace('"name": "court"', '"name": 7'), /changed\.json is not a founder's file/],
    [original.replace(/"nodes": \[.*?\]/gs, '"nodes": []'), /is not a founder's file/],
    [withRepeatedKey(original), /A key in the file of court/],
    [impostor, /"county" is named twice/],
  ] as const) {
    await assert.rejects(assembleWith(text), { message });
    assert.ok(!existsSync(join(county.path, "genesis.json")));
  }

  const moved = await assembleWith(
    original.replace('"region"', '"rpc": "http://127.0.0.1:1", "host": "x.invalid", "region"'),
  );
  assert.notEqual(moved.fingerprint, (await assembleNetwork(state.path, [county.file, court.file])).fingerprint);
  assert.doesNotMatch(readFileSync(join(county.path, "network.yaml"), "utf8"), /rpc:/);
});

test("a founder's mistakes are refused with the remedy", async (t) => {
  const { county } = await prepareThree(t);
  const path = join(county.path, "../other");
  const prepare = (options: object) => prepareFounder({ path, member: "health", nodes: 2, ...options });

  await assert.rejects(prepare({}), { message: /Give --region or --host/ });
  await assert.rejects(prepare({ region: "usgovtexas,usgovarizonna" }), { message: /not an Azure region/ });
  await assert.rejects(prepare({ region: "virginia,texas" }), { message: /not an Azure region.*--host/ });
  await assert.rejects(prepare({ region: "usgovtexas,eastus" }), { message: /regions of one cloud/ });
  await assert.rejects(prepare({ region, path: county.path }), { code: "CONFLICT_EXISTS" });
  await assert.rejects(assembleNetwork(path, [county.file]), { message: /attestry network prepare/ });
  await assert.rejects(assembleNetwork(county.path, [county.file]), { message: /each other founder/ });
  assert.ok(!existsSync(path));
});
