import assert from "node:assert/strict";
import { test } from "node:test";
import { createRunner, hire, refused } from "../../test-kit/lock-out.ts";

test("an address that ends passkeys is refused; once accepted, they count no more until it is put back", async (t) => {
  const run = createRunner(t);
  const [old, next] = [{ publicUrl: "https://old.example.gov" }, { publicUrl: "https://new.example.gov" }];
  await run(next);
  assert.equal(await run(old, hire), "admins-one");
  for (const options of [next, {}, { publicUrl: "http://old.example.gov" }])
    await assert.rejects(run(options), refused(/1 member of staff.*with publicUrl https:\/\/old.*--accept-lock-out/));
  await run({ ...next, serveOnly: true });
  assert.equal(await run({ publicUrl: "https://old.example.gov:8443" }), "admins-one");
  assert.equal(await run({ ...next, acceptLockOut: true }), "admins-missing");
  assert.equal(await run(next), "admins-missing");
  assert.equal(await run(old), "admins-one");
});
