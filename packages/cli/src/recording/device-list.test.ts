import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createDeviceClient } from "@attestry/core/client";
import { wellReport } from "../../../evidence/test-kit/device-report.ts";
import { createIssuer, startTestServer } from "../../../server/test-kit/notary.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";

test("the list does not say that a device which went off without a word has stored everything", async (t) => {
  let behindMs = 600_000;
  const { url, token } = await startTestServer(t, { registers: [], clock: () => Date.now() - behindMs });
  const admin = createDeviceClient({ url, token });
  for (const [name, isStopping, uploads] of [
    ["dead", false, 0],
    ["bus", false, 2],
    ["body", true, 0],
  ] as const) {
    const device = await admin.enrol((await admin.invite(name)).code, createIssuer().signer.publicKey);
    await createDeviceClient({ url, token: device.token }).report(
      { ...wellReport, uploads },
      { runningFor: 900, isStopping },
    );
  }
  behindMs = 0;
  const home = temporaryHome(t);
  writeFileSync(join(home, "token"), token, { mode: 0o600 });
  const { stdout } = await run(["devices", "--server", url, "--token-file", "token"], { home });
  assert.match(stdout, /^dead .* off or offline · backlog unknown · disk/m);
  assert.match(stdout, /^bus .* off or offline · 2 recordings to store/m);
  assert.match(stdout, /^body .* switched off · all registered · no uploads waiting/m);
  assert.match(stdout, /^dead .*\n {2}may be silent for 7 days \(the default\)$/m);
});

test("the list has a device whose code expired unused, until an administrator says that it is not needed", async (t) => {
  let aheadMs = 0;
  const { url, token } = await startTestServer(t, { registers: [], clock: () => Date.now() + aheadMs });
  const home = temporaryHome(t);
  writeFileSync(join(home, "token"), token, { mode: 0o600 });
  const devices = async (...args: string[]): Promise<string> =>
    (await run(["devices", ...args, "--server", url, "--token-file", "token"], { home })).stdout;

  await devices("add", "cam-7");
  aheadMs = 25 * 3_600_000;
  assert.match(await devices(), /^cam-7 {2}added .*, never enrolled\n {2}! Its code has expired/);
  await devices("set-silence", "cam-7", "unlimited");
  assert.match(await devices(), /^No devices/);
});
