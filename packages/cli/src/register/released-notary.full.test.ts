// Today's command signs at a notary of 0.5.0, which does not send an order's bytes.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { findSamples } from "../../../core/test-kit/samples.ts";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { installProgram } from "../../test-kit/released-program.ts";

const released = findSamples("released/d8120070/attestry-0.5.0.tgz");

test("a court ends an order that releases one title and freezes another", { skip: released.skip }, async (t) => {
  const home = temporaryHome(t);
  const { url, data } = await startNotary(t, home, ["--no-ledger"], {}, installProgram(released.path(), home));
  const env = { ATTESTRY_TOKEN: readFileSync(join(data, "admin.token"), "utf8").trim() };
  const register = async (line: string): Promise<string> => {
    const { code, stdout, stderr } = await run(["register", ...line.split(" "), "--server", url, "--data", data], {
      home,
      env,
    });
    assert.equal(code, 0, stdout + stderr);
    return stdout;
  };
  await run("key new --no-passphrase --out judge.pem".split(" "), { home });
  writeFileSync(join(home, "titles.csv"), "number,holder,share\n1,Moreau,1\n2,Diaz,1\n");
  await register("appoint land court=judge.pem");
  await register("import land titles.csv");
  for (const order of ["O1 --freeze 1", "O2 --release 1 --freeze 2", "O3 --release 2"])
    await register(`order land ${order} --instrument titles.csv --key judge.pem`);
  assert.match(
    await register("order land O2 --end appeal --key judge.pem"),
    /order O2 on land 2, 1\n.*adds a freeze.*\n.*ends entry 3\.0.*Order O2 on 2, 1: ended/s,
  );
});
