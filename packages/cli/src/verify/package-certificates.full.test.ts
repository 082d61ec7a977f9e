// The certificates in an evidence package have the standing of their exhibits, also when they are checked alone.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { startDiscloser, unpack, wishFor } from "../../../evidence/test-kit/disclosure.ts";
import { run, runJson, temporaryHome } from "../../test-kit/program.ts";

test("a package's certificate ends with its exhibit, and offline if it prints the ending", async (t) => {
  const server = await startDiscloser(t);
  const home = temporaryHome(t);
  const onServer = ["--server", server.url, "--data", server.data];
  writeFileSync(join(home, "photo.txt"), "a photo");
  assert.equal((await run(["notarize", "photo.txt", "--store", ...onServer], { home })).code, 0);
  const { objects } = await (await server.ask("GET", "/v1/objects")).json();

  async function exportCertificate(name: string): Promise<void> {
    const { key, exhibits, purpose } = wishFor([objects[0].id]);
    const { id } = await server.sender.export({ key, exhibits, purpose });
    const files = await unpack(await (await server.ask("GET", `/v1/packages/${id}`)).bytes());
    for (const ending of ["", ".proof"])
      writeFileSync(join(home, name + ending), files.get(`exhibit-001/certificate.pdf${ending}`) as Buffer);
    if (name === "before.pdf") writeFileSync(join(home, "trust.json"), files.get("trust.json") as Buffer);
  }
  async function verify(name: string, ...options: string[]): Promise<unknown[]> {
    const { code, values } = await runJson(["verify", name, "--trust", "trust.json", ...options], { home });
    return [code, values[0].standing.state];
  }

  await exportCertificate("before.pdf");
  assert.deepEqual(await verify("before.pdf", ...onServer), [0, "in_force"]);

  assert.equal((await run(["revoke", "photo.txt", "--reason", "wrong case", ...onServer], { home })).code, 0);
  await exportCertificate("after.pdf");
  for (const name of ["before.pdf", "after.pdf"]) assert.deepEqual(await verify(name, ...onServer), [1, "ended"], name);
  assert.deepEqual(await verify("before.pdf", "--offline"), [0, "unknown"]);
  assert.deepEqual(await verify("after.pdf", "--offline"), [1, "ended"]);
  assert.equal((await verify("after.pdf", "--offline", "--genuine"))[0], 0);
});
