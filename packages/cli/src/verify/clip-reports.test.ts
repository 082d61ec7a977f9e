import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeUtf8 } from "@attestry/core";
import { writeAtomicallySync } from "@attestry/files";
import { createZip } from "../../../portal/src/zip.ts";
import { register } from "../../../portal/test-kit/records.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { run, runJson, temporaryHome } from "../../test-kit/program.ts";

test("a clip's folder passes, and its unsigned custody report is named as not checked", async (t) => {
  const [server, home] = [await startTestServer(t), temporaryHome(t)];
  const files: { name: string; content: Uint8Array }[] = [];
  for (const name of ["bus.log", "custody/43.cbor"]) {
    const { file, proof } = await register(server, { content: encodeUtf8(name) });
    files.push({ name, content: file.buffer }, { name: `${name}.proof`, content: proof.buffer });
  }
  files.push({ name: "custody-report.html", content: encodeUtf8("<h1>Custody report</h1>") });
  const write = (name: string, content: Uint8Array | string): void =>
    writeAtomicallySync(join(home, "clip", name), content, { folderMode: 0o777 });
  for (const { name, content } of files) write(name, content);
  writeFileSync(join(home, "clip.zip"), await (await createZip(files)).bytes());
  const verify = (...args: string[]) => run(["verify", ...args, "--server", server.url], { home });

  for (const args of [["clip"], ["clip.zip"], ["clip", "--offline"]]) {
    const { code, stdout, stderr } = await (args[1] ? run(["verify", ...args], { home }) : verify(...args));
    assert.equal(code, 0, stdout + stderr);
    assert.match(stdout, /custody-report\.html is not checked: .*proves nothing.*\n2 files: 2 verified\.\n$/s);
  }
  const { verdict, isCounted } = (await runJson(["verify", "clip", "--offline"], { home })).values.at(-1);
  assert.deepEqual([verdict, isCounted], ["incomplete", false]);

  const report = join("clip", "custody-report.html");
  for (const args of [[report], [report, join("clip", "custody")], ["clip", "--manifest"]])
    assert.notEqual((await verify(...args)).code, 0, args.join(" "));
  write("notes.html", "unsigned");
  assert.match((await verify("clip", "--exclude", "*.log*")).stdout, /2 files: 1 verified, 1 with/);
  write("custody/43.cbor", "changed");
  assert.match((await verify("clip")).stdout, /4 files: 1 verified, /);
});
