/** The stand-in takes effect on this build of Node. Otherwise the enclave's tests would pass for no reason. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { temporaryFolder } from "../../packages/files/test-kit/folder.ts";
import { buildStandIn } from "./stand-in.ts";

const program = `
  const attempt = (code) => { try { return eval(code) ?? "done"; } catch (error) { return error.code; } };
  const at = (name) => process.argv[1] + "/" + name;
  process.on("message", (code) => process.send(attempt(code)));`;

test("the stand-in answers as Gramine does", async (t) => {
  const folder = temporaryFolder(t);
  const { env, skip } = buildStandIn(folder);
  if (skip) return t.skip(skip);
  const child = spawn(process.execPath, ["-e", program, folder], { env, stdio: ["ignore", "ignore", "ignore", "ipc"] });
  t.after(() => child.kill("SIGKILL"));
  const exited = once(child, "exit");
  const ask = async (code: string): Promise<unknown> => {
    child.send(code);
    return (await Promise.race([once(child, "message"), exited]))[0];
  };
  mkdirSync(join(folder, "sealed"));
  writeFileSync(join(folder, "a"), "12");
  await ask("fs.readdirSync(process.argv[1])");
  appendFileSync(join(folder, "a"), "345");
  const stats = "[fs.statSync(at('a')), fs.lstatSync(at('a')), fs.fstatSync(fs.openSync(at('a')))]";
  assert.deepEqual(await ask(`${stats}.map((s) => [s.size, s.mtimeMs, s.ctimeMs].join())`), Array(3).fill("2,0,0"));
  assert.equal(await ask("fs.readSync(fs.openSync(at('a')), Buffer.alloc(9))"), 5);
  rmSync(join(folder, "a"));
  assert.equal(await ask("fs.existsSync(at('a'))"), true);
  assert.equal(await ask("fs.readdirSync(process.argv[1]), fs.existsSync(at('a'))"), false);

  assert.equal(await ask("fs.statfsSync(at('sealed')).bavail"), 10_000_000);
  assert.equal(await ask("fs.watch(at('sealed'))"), "ENOSYS");
  assert.equal(await ask("fs.renameSync(at('sealed'), at('other'))"), "ENOSYS");
  assert.equal(await ask("fs.writeFileSync(at('b'), 'b'), fs.renameSync(at('b'), at('sealed/b'))"), "EXDEV");
  assert.equal(await ask("child_process.spawnSync('/bin/true').error.code"), "EAGAIN");
  await ask("globalThis.held = new (require('node:sqlite').DatabaseSync)(at('db')), 0");
  assert.equal(await ask("held.exec('BEGIN EXCLUSIVE')"), "done");
  using second = new DatabaseSync(join(folder, "db"));
  second.exec("BEGIN EXCLUSIVE");
});
