import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { issue, pem } from "../../../core/test-kit/certificates.ts";
import { signedPicture, signedVideo } from "../../../core/test-kit/credentials.ts";
import { readStatus } from "../../test-kit/anchors.ts";
import { run, runJson, startSuite } from "../../test-kit/program.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const now = Math.floor(Date.now() / 1000);
const signer = await issue({ subject: "CN=Camera 7", notBefore: now - 3600, notAfter: now + 3600 });

test("a recorded video and a registered photo keep their content credentials, and the report shows them", async () => {
  const video = await signedVideo({ signer });
  writeFileSync(join(home, "drive.mp4"), video);
  writeFileSync(join(home, "deed.jpg"), await signedPicture({ signer }));
  const recorded = await run(["record", "drive.mp4", "--name", "car", "--out", home, ...notaryArgs], { home });
  assert.equal(recorded.code, 0, recorded.stderr);
  assert.equal((await run(["notarize", "deed.jpg", ...notaryArgs], { home })).code, 0);
  assert.deepEqual(readFileSync(join(home, "drive.mp4")), video);

  for (const file of ["drive.mp4", "deed.jpg"]) {
    const { values } = await runJson(["verify", file, ...notaryArgs], { home });
    const { standard, status } = values[0].camera;
    assert.deepEqual([values[0].verdict, standard, status], ["verified", "C2PA", "good"]);
    const { stdout } = await run(["verify", file, ...notaryArgs], { home });
    assert.match(
      stdout,
      /camera's own +C2PA: The content is as it was signed\. Its certificate: CN=Camera 7; no trust/,
    );
  }

  const { receiptKey } = await readStatus(notary.url);
  const logs = [{ origin: notary.origin, verifierKeys: notary.verifierKeys, receiptKeys: [receiptKey] }];
  writeFileSync(join(home, "trust.json"), JSON.stringify({ logs, cameraRoots: [pem(signer.der)] }));
  const { values } = await runJson(["verify", "deed.jpg", "--trust", "trust.json", ...notaryArgs], { home });
  assert.equal(values[0].verdict, "verified", "the camera's root takes no trust away from the notary's issuers");
  assert.match(values[0].camera.detail, /CN=Camera 7, which your trust file vouches for\./);
});
