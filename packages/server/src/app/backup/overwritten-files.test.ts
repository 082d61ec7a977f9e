// Ransomware encrypts a folder while its notary still runs. The backup must keep the last good state as its newest.
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { cpSync, globSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { backUp } from "./backup.ts";
import { openIncrementWriter } from "./increments/increment-writer.ts";
import { restore } from "./restore.ts";

test("a folder whose keys or settings were destroyed is not backed up", async (t) => {
  const server = await startTestServer(t);
  await server.close();
  const { data } = server;
  const options = { data, location: join(temporaryFolder(t), "backup"), isFollowed: true };
  const original = temporaryFolder(t);
  writeFileSync(join(data, "settings.yaml"), "backupKeep: 168\n");
  cpSync(data, original, { recursive: true });
  await backUp(options);
  using writer = openIncrementWriter(options);
  await writer.write();
  const ciphertext = hash("sha512", "ransom", "buffer");
  const encrypt = (path: string): void => writeFileSync(join(data, path), ciphertext);
  const harms = {
    "keys/log-es256.pem is not text": () => encrypt("keys/log-es256.pem"),
    "settings.yaml is not text": () => encrypt("settings.yaml"),
    "keys/custody.pem.locked is not text": () => {
      encrypt("keys/custody.pem");
      renameSync(join(data, "keys/custody.pem"), join(data, "keys/custody.pem.locked"));
    },
    "keys/custody.pem is gone": () => rmSync(join(data, "keys/custody.pem")),
    "access.db is gone": () => rmSync(join(data, "access.db")),
  };
  for (const [message, harm] of Object.entries(harms)) {
    harm();
    await assert.rejects(writer.write(), { code: "FATAL_CORRUPT", message: new RegExp(message) });
    if (message.endsWith("text")) await assert.rejects(backUp(options), { name: "AttestryError" });
    if (message.startsWith("access.db")) break;
    rmSync(join(data, "keys"), { recursive: true });
    for (const path of ["keys", "settings.yaml"]) cpSync(join(original, path), join(data, path), { recursive: true });
    await writer.write();
  }
  const copy = temporaryFolder(t);
  await restore({ ...options, data: copy });
  for (const path of globSync("keys/*.pem", { cwd: original }))
    assert.deepEqual(readFileSync(join(copy, path)), readFileSync(join(original, path)), path);
});
