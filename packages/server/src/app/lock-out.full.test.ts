import assert from "node:assert/strict";
import { KeyObject } from "node:crypto";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { issue, pem } from "../../../core/test-kit/certificates.ts";
import { createPerson, phone, startRegister } from "../../../registers/test-kit/register.ts";
import { createRunner, hire, refused } from "../../test-kit/lock-out.ts";
import { temporaryFolder } from "../../test-kit/notary.ts";

test("after an upgrade, which left no note of the address, the registers' rules tell it", async (t) => {
  const [old, next] = [{ publicUrl: "https://old.example.gov" }, { publicUrl: "https://new.example.gov" }];
  const { server } = await startRegister(t, old);
  await hire(server).finally(server.close);
  rmSync(join(server.data, "ways-in.json"));
  const run = createRunner(t, server.data);
  await assert.rejects(run(next), refused(/1 member of staff.*with publicUrl https:\/\/old/));
  assert.equal(await run(old), "admins-one");
});

test("citizens' passkeys count too, once one has signed in a register under the last host name", async (t) => {
  const [old, next] = [{ publicUrl: "https://old.example.gov" }, { publicUrl: "https://new.example.gov" }];
  const { server, ownTitle, apply, approve, officer } = await startRegister(t, old);
  const [seller, buyer] = [phone(old.publicUrl), createPerson()];
  await ownTitle("4711", seller);
  const change = [{ verb: "move", from: { party: seller.party }, to: { party: buyer.party }, share: [1, 1] }] as const;
  await approve(await apply({ record: "4711", name: "transfer", change }, seller, buyer), officer);
  await server.close();
  const run = createRunner(t, server.data);
  await assert.rejects(run(next), refused(/those with which citizens have signed.*with publicUrl https:\/\/old/));
  await run({ ...next, acceptLockOut: true });
  await run({ publicUrl: "https://third.example.gov" });
});

test("the provider of the only administrators cannot be removed", async (t) => {
  const data = temporaryFolder(t);
  const [run, path] = [createRunner(t, data), join(data, "portal.json")];
  const provider = { id: "p", label: "P", issuer: "http://127.0.0.1:1", clientId: "c", roleClaim: "groups" };
  const configure = () =>
    writeFileSync(path, JSON.stringify({ providers: [{ ...provider, roles: { it: ["administrator"] } }] }));
  configure();
  await run({});
  rmSync(path);
  await assert.rejects(run({}), refused(/no administrator has a passkey/));
  configure();
  await run({}, hire);
  rmSync(path);
  await run({});
});

test("clientCa cannot be removed while a client has only its certificate", async (t) => {
  const run = createRunner(t);
  const { der, keys } = await issue({ subject: "CN=localhost" });
  const tls = { cert: pem(der), key: String(KeyObject.from(keys.privateKey).export({ type: "pkcs8", format: "pem" })) };
  await run({}, ({ url, token }) =>
    createAccessClient({ url, token }).addToken({ name: "scanner", roles: ["reader"], certificate: "CN=s" }),
  );
  await run({ tls: { ...tls, clientCa: tls.cert } });
  await assert.rejects(run({ tls }), refused(/certificates are refused: scanner/));
});
