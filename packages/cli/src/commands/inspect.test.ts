import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { type CborMap, encodeCbor, encodeSign1, encodeUtf8, parseSign1, signStatement } from "@attestry/core";
import { extension, issue, pem } from "../../../core/test-kit/certificates.ts";
import { testSigner } from "../../../core/test-kit/log.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";

test("inspect shows the certificate itself, not one embedded in it as PEM, and shows no time if none is stated", async (t) => {
  const inner = await issue({ subject: "CN=Inner" });
  const extensions = [extension("1.2.3.4", false, encodeUtf8(`\n${pem(inner.der)}`))];
  const outer = await issue({ subject: "CN=Outer", extensions });
  const claims = { issuer: "Outer", subject: "deed 7", issuedAt: 0, digest: new Uint8Array(32) };
  const sign1 = parseSign1(await signStatement(claims, testSigner(), { chain: [outer.der] }));
  (sign1.protectedHeader.get(15) as CborMap).delete(6);
  const home = temporaryHome(t);
  writeFileSync(join(home, "deed.proof"), encodeSign1({ ...sign1, protectedBytes: encodeCbor(sign1.protectedHeader) }));
  const { stdout, stderr } = await run(["inspect", "deed.proof"], { home });
  assert.match(stdout, /CN=Outer/, stderr);
  assert.doesNotMatch(stdout, /Inner|issued at/);
});
