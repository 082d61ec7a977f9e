/** Public time stamps through the command, with a stand-in on the loopback. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodePemCertificates, encodeUtf8, sha256 } from "@attestry/core";
import { createAccessClient } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import { startStandInAuthority } from "../../../notary/test-kit/tsa.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("a bank sees both times of a backdated deed, and the choice outlasts a restore", async (t) => {
  const home = temporaryHome(t);
  const authority = await startStandInAuthority(t, "Stamps");
  const office = await startTestServer(t, { registers: [], publicAuthorities: [authority] });
  await createAccessClient({ url: office.url, token: office.token }).choosePublicTimeStamps(true);
  writeFileSync(join(home, "deed.txt"), "a deed");
  await office.batch([await office.issuer.statement({ digest: sha256(encodeUtf8("a deed")), issuedAt: 1e9 })]);
  const { size } = office.notary.status.head;
  assert.ok(
    await waitFor(async () => office.notary.status.anchoring.places[0]?.newestFinal?.size === size, 30_000, 20),
  );
  writeFileSync(join(home, "trust.json"), await (await office.fetch("/trust.json")).text());
  const verify = ["verify", "deed.txt", "--trust", "trust.json", "--server", office.url];
  const { stdout } = await run(verify, { home });
  assert.match(stdout, /The time stamp of Stamps confirms only a time: it existed by 20/);
  assert.match(stdout, /It is dated 2001-09-09.*, but the first outside time is 20/);
  assert.doesNotMatch(stdout, /Also confirmed|one history/);
  const [report] = (await runJson(verify, { home })).values;
  assert.match(report.lateConfirmation.claimedAt, /^2001-09-09T01:46:40/);
  assert.equal(report.confirmedBy[0].isTimeOnly, true);
  await office.close();

  for (const args of [
    ["backup", "--data", office.data, "--to", "backups"],
    ["restore", "--data", "notary", "--from", "backups"],
  ]) {
    const { code, stderr } = await run(args, { home });
    assert.equal(code, 0, stderr);
  }
  writeFileSync(join(home, "roots.pem"), encodePemCertificates(authority.roots));
  const env = { ATTESTRY_STAND_IN_AUTHORITIES: `${authority.url}=${join(home, "roots.pem")}` };
  const namesStandIn = async ({ url }: { url: string }): Promise<boolean> =>
    (await (await fetch(`${url}/trust.json`)).text()).includes("Mock authority 1");
  assert.equal(await namesStandIn(await startNotary(t, home, ["--no-ledger"], env)), true);
  const startNew = (...args: string[]) => startNotary(t, temporaryHome(t), ["--no-ledger", ...args], env);
  assert.equal(await namesStandIn(await startNew()), false);
  assert.equal(await namesStandIn(await startNew("--public-time-stamps")), true);
});
