import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("a ledger's file that has gone missing does not block a start, is a finding, and is used once it is back", async (t) => {
  const home = temporaryHome(t);
  const tokenFile = join(home, "bridge.token");
  const options = ["--corda", "http://127.0.0.1:1=bridge.token"];
  writeFileSync(tokenFile, "secret");
  await (await startNotary(t, home, options)).stop();
  rmSync(tokenFile);

  const mistyped = await run(["up", "--data", "notary", "--port", "0", "--corda", "http://127.0.0.1:1=other"], {
    home,
  });
  assert.match(mistyped.stderr, /other cannot be read/);
  await (await startNotary(t, home, options)).stop();
  const { url, data } = await startNotary(t, home, options);
  const client = createAccessClient({ url, token: readFileSync(join(data, "admin.token"), "utf8").trim() });
  const readFinding = async () => (await client.checks()).items.find(({ code }) => code === "anchors-failing")?.message;
  await eventually(readFinding, (message = "") =>
    /Corda through 127.0.0.1:1.: bridge.token cannot be read/.test(message),
  );
  writeFileSync(tokenFile, "secret");
  await eventually(readFinding, (message) => message !== undefined && !message.includes("bridge.token"));
});
