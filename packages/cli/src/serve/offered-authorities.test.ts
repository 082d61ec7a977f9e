import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodePemCertificates } from "@attestry/core";
import { testAuthority } from "../../../notary/test-kit/tsa.ts";
import { environment, temporaryHome } from "../../test-kit/program.ts";
import { listOfferedAuthorities } from "./offered-authorities.ts";

test("no test and no command of a test is offered the real authorities", async () => {
  assert.deepEqual(await listOfferedAuthorities(), []);
  assert.equal(environment({ home: "" })["ATTESTRY_STAND_IN_AUTHORITIES"], "none");
});

test("stand-ins replace the real authorities, and must be on this machine", async (t) => {
  const roots = join(temporaryHome(t), "roots.pem");
  writeFileSync(roots, encodePemCertificates([(await testAuthority()).certificates.root]));
  const offered = await listOfferedAuthorities(`http://127.0.0.1:1/tsa=${roots}`);
  assert.deepEqual(
    offered.map(({ url }) => url),
    ["http://127.0.0.1:1/tsa"],
  );
  await assert.rejects(listOfferedAuthorities(`https://tsa.example/tsa=${roots}`), /on this machine/);
  await assert.rejects(listOfferedAuthorities(""), { code: "USAGE" });
});
