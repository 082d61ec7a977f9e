/** The template of licenses, which 0.3.0 called "licences". */
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { parseRegisters } from "../../../../server/src/app/office.ts";
import { startTestServer } from "../../../../server/test-kit/notary.ts";

test("only the American spelling is offered", () => {
  assert.throws(() => parseRegisters(["dogs"]), { message: /instruments, licenses, marriages, or "none"/ });
});

for (const name of ["licenses", "licences"])
  test(`an office keeps a register named ${name}, with the template's words`, async (t) => {
    const { url, token } = await startTestServer(t, { registers: [name] });
    const client = createRegisterClient({ url, token });
    assert.deepEqual(
      (await client.registers()).map((register) => register.name),
      [name],
    );
    const { register, record } = JSON.parse((await client.profile(name)).text);
    assert.deepEqual([register, record.en], [name, "License"]);
    await client.importRecords(name, { records: [{ number: "L1", holders: [], fields: { name: "Café Sol" } }] });
    assert.equal((await client.record(name, "L1")).register, name);

    const template = (await client.templates()).find((candidate) => candidate.name === name);
    assert.equal(JSON.parse(template?.rules ?? "").register, name);
    assert.equal(template?.renamedTo, name === "licences" ? "licenses" : undefined);
  });
