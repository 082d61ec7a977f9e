import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { openOffice } from "../../../server/test-kit/access/office.ts";
import { environment, temporaryHome } from "../../test-kit/program.ts";

const skip = spawnSync("script", ["--version"]).status !== 0 && "no script of util-linux to make a terminal";

test("on a terminal, a change of staff asks before it ends a token or a needed passkey", { skip }, async (t) => {
  const { server, staff, hire } = await openOffice(t, { registers: ["land"] });
  const ana = await hire("Ana", "administrator");
  const eva = await hire("Eva", "administrator");
  const max = await hire("Max", "administrator");
  await hire("Deputy", "administrator");
  for (const [name, { fetch }] of Object.entries({ ana, eva, max }))
    for (const use of ["dock", "laptop"])
      await createAccessClient({ url: server.url, fetch }).addToken({ name: `${use} ${name}`, roles: ["creator"] });
  await staff.appoint("land", [
    { office: "officer", party: ana.party, how: "joins" },
    { office: "senior", party: eva.party, how: "joins" },
  ]);
  const read = async ({ id }: { id: string }) => (await staff.list()).find((one) => one.id === id) ?? assert.fail();
  const PROGRAM = join(import.meta.dirname, "../../bin/attestry");
  const env = environment({ home: temporaryHome(t), env: { PROGRAM, SERVER: server.url, DATA: server.data } });

  async function answer(args: string, answers: readonly string[], exitCode = 0): Promise<string> {
    const line = `"$PROGRAM" staff ${args} --server "$SERVER" --data "$DATA"`;
    const child = spawn("script", ["-qec", line, "/dev/null"], { env });
    t.after(() => child.kill());
    let screen = "";
    let questionCount = 0;
    child.stdout.on("data", (chunk) => {
      screen += chunk;
      if (screen.endsWith("(yes or no) ")) child.stdin.write(`${answers[questionCount++] ?? "no"}\n`);
    });
    assert.equal((await once(child, "close"))[0], exitCode, screen);
    assert.equal(questionCount, answers.length, screen);
    return screen;
  }

  assert.match(await answer("remove Ana", ["", "no"], 2), /takes 7 days.*Answer yes or no.*Nothing was changed/s);
  assert.equal((await read(ana)).state, "active");
  await answer("remove Ana", ["yes", "yes", "no"]);
  assert.deepEqual((await read(ana)).tokens, ["dock ana"]);
  assert.match(await answer("roles Eva --none", ["yes", "no"]), /taken over, and works: token dock eva/);
  await answer("remove Eva --now", []);
  assert.equal((await read(eva)).state, "left");
  await answer("reset Max", ["yes", "yes", "no"]);
  assert.deepEqual((await read(max)).tokens, ["dock max"]);
});
