import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { findSamples } from "../../test-kit/samples.ts";
import { checkTimeStamp } from "./check-time-stamp.ts";
import { parseTimeStampToken } from "./time-stamp-token.ts";

const tokens = findSamples("cases/timestamps");

test("tokens of real authorities verify, however they are encoded", { skip: tokens.skip }, async () => {
  const files = tokens.list();
  assert.ok(files.length > 0);
  for (const file of files) {
    const token = new Uint8Array(readFileSync(file));
    const { info, certificates } = parseTimeStampToken(token);
    const stamp = await checkTimeStamp({ token, imprint: info.imprint, roots: certificates });
    assert.equal(stamp.time, info.time, file);
    const other = { ...info.imprint, digest: info.imprint.digest.with(0, (info.imprint.digest[0] ?? 0) ^ 1) };
    await assert.rejects(checkTimeStamp({ token, imprint: other, roots: certificates }), { code: "VERIFY_TIME_STAMP" });
    // Flips the last byte of the signature; unsigned attributes may follow it in the token.
    const { signature } = parseTimeStampToken(token).signer;
    const at = Buffer.from(token).lastIndexOf(signature) + signature.length - 1;
    await assert.rejects(
      checkTimeStamp({ token: token.with(at, (token[at] ?? 0) ^ 1), imprint: info.imprint, roots: certificates }),
      { code: "VERIFY_TIME_STAMP" },
      file,
    );
  }
});
