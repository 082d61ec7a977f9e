import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import zlib from "node:zlib";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { writeChaincode } from "./chaincode-package.ts";

test("the chaincode's package tells peers where the program listens, and is the same each time", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "attestry-chaincode-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const written = await writeChaincode(join(folder, "a"), "chaincode.example:7052");
  const again = await writeChaincode(join(folder, "b"), "chaincode.example:7052");
  assert.match(written.id, /^attestry-anchors_1:[0-9a-f]{64}$/);
  assert.equal(again.id, written.id);
  assert.notEqual((await writeChaincode(join(folder, "b"), "other.example:7052")).id, written.id);
  const unpack = (archive: string): void => void execFileSync("tar", ["xzf", archive], { cwd: folder });
  unpack(written.package);
  unpack("code.tar.gz");
  const read = (name: string): Record<string, unknown> => JSON.parse(readFileSync(join(folder, name), "utf8"));
  assert.deepEqual(read("metadata.json"), { type: "ccaas", label: "attestry-anchors_1" });
  assert.equal(read("connection.json")["address"], "chaincode.example:7052");
  assert.ok(existsSync(join(written.program, "anchors.ts")) && !existsSync(join(written.program, "node_modules")));
});

test("a network's package has the id that 0.4.0 gave on Linux, whatever the system and its zlib are", async (t) => {
  const folder = temporaryFolder(t);
  const onLinux = await writeChaincode(folder, "chaincode.example:7052");
  const { gzipSync } = zlib;
  let level = zlib.constants.Z_DEFAULT_COMPRESSION;
  const windowsCode = 10;
  const gzip = t.mock.method(zlib, "gzipSync", (bytes: Uint8Array) =>
    gzipSync(bytes, { level }).fill(windowsCode, 9, 10),
  );
  syncBuiltinESMExports();
  t.after(() => {
    gzip.mock.restore();
    syncBuiltinESMExports();
  });
  assert.equal((await writeChaincode(folder, "chaincode.example:7052")).id, onLinux.id);

  level = zlib.constants.Z_BEST_SPEED;
  const written = await writeChaincode(folder, "{{.address}}");
  assert.equal(written.id, "attestry-anchors_1:16761cc2905f35c010dd54bebbf4fb4471283bf2f847ea53f2ba09f9737bacd8");
  const code = execFileSync("tar", ["xzOf", written.package, "code.tar.gz"]);
  assert.equal(JSON.parse(String(execFileSync("tar", ["xzO"], { input: code }))).address, "{{.address}}");
});
