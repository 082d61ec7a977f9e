// The keys that the notary holds for programs: who gets one, and when it is replaced.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError, keyThumbprint } from "@attestry/core";
import { localPrincipal, type Principal } from "../../../../notary/src/access/roles.ts";
import { openBareFeatures, override, recordLog } from "../../../test-kit/bare-features.ts";
import { createIssuer, now } from "../../../test-kit/notary.ts";
import { createApiClientKeys } from "./api-client-keys.ts";
import { createApiClients } from "./api-clients.ts";

const revoked = { code: "POLICY_ISSUER_REVOKED" };
const tokenOf = (name: string): Principal => ({ name, kind: "token", id: name, roles: new Set(["issuer"]) });
const fail = () => Promise.reject(new AttestryError("UNAVAILABLE_LOG"));

test("a program's key", async (t) => {
  const { notary, access } = await openBareFeatures(t);
  const { issuers } = notary;
  const keys = createApiClientKeys({ access, issuers, agencyName: "Kent County" });
  const provide = (name: string) => keys.ensureKey(localPrincipal, name);
  const keysOf = (name: string) => issuers.list().filter(({ issuer }) => issuer === name);
  /** Whether each of a name's keys is in force, oldest first. */
  const inForce = (name: string) => keysOf(name).map((key) => key.revoked === undefined);
  const revoke = (name: string) => access.enrollment.revoke(localPrincipal, keysOf(name).at(-1)?.id ?? "", "misused");
  /** The notary's access control after its own key was replaced. */
  const withOwnKey = (label: string) => ({
    ...access,
    notaryIssuer: override(access.notaryIssuer, {
      deriveSecret: (purpose) => access.notaryIssuer.deriveSecret(`${label} ${purpose}`),
    }),
  });
  /** Cannot record a key's row, as in a crash after its enrollment. */
  const actions = override(access.actions, { perform: fail });
  const interrupted = createApiClientKeys({ access: { ...access, actions }, issuers, agencyName: undefined });

  await t.test("signs for its token and its certificate, but for no person of the same name", async () => {
    await provide("Permits");
    for (const kind of ["token", "certificate"] as const)
      assert.equal((await keys.getApiClient({ ...tokenOf("Permits"), kind })).keyId, keysOf("Permits")[0]?.id);
    for (const kind of ["person", "local"] as const)
      await assert.rejects(keys.getApiClient({ ...tokenOf("Permits"), kind }), { code: "POLICY_FORBIDDEN" });
  });

  await t.test("is not made by using it", async () => {
    await assert.rejects(keys.getApiClient(tokenOf("Unknown")), revoked);
    assert.deepEqual(keysOf("Unknown"), []);
  });

  await t.test("is made and recorded once, even for two requests at once", async () => {
    const before = await access.actions.count();
    await Promise.all([provide("Twice"), provide("Twice")]);
    const [newest] = await access.actions.list(undefined, 1);
    assert.deepEqual([newest?.action, await access.actions.count()], ["program-key-set", before + 2]);
  });

  await t.test("signs nothing once it is revoked, and its successor is another key", async () => {
    await provide("Misused");
    const old = await keys.getApiClient(tokenOf("Misused"));
    await revoke("Misused");
    await assert.rejects(keys.getApiClient(tokenOf("Misused")), revoked);
    await keys.checkName("Misused");
    await provide("Misused");
    const successor = await keys.getApiClient(tokenOf("Misused"));
    const holds = (name: string, { signer } = successor) => keys.holdsKey(name, keyThumbprint(signer.publicKey));
    assert.deepEqual(inForce("Misused"), [false, true]);
    assert.deepEqual(
      [await holds("Misused"), await holds("Misused", old), await holds("Unknown")],
      [true, false, false],
    );
    await keys.checkName("Misused");
  });

  await t.test("cannot have the agency's name, one that imitates it, or another signer's", async () => {
    for (const name of ["Kent County", "KENT COUNTY"])
      await assert.rejects(keys.checkName(name), { code: "POLICY_AUTHORITY" });
    await access.enrollment.addKey(localPrincipal, createIssuer().signer.publicKey, "Recorder");
    await assert.rejects(keys.checkName("Recorder"), { code: "CONFLICT_EXISTS" });
    await revoke("Recorder");
    await assert.rejects(keys.checkName("Recorder"), { code: "CONFLICT_EXISTS" }, "its entries are still in force");
    await keys.checkName("Free");
  });

  await t.test("whose making was interrupted is completed", async () => {
    await assert.rejects(interrupted.ensureKey(localPrincipal, "Crashed"), { code: "UNAVAILABLE_LOG" });
    await interrupted.checkName("Crashed");
    await provide("Crashed");
    assert.deepEqual([inForce("Crashed"), (await keys.getApiClient(tokenOf("Crashed"))).name], [[true], "Crashed"]);
  });

  await t.test("whose making was interrupted is not used if it was revoked meanwhile", async () => {
    await assert.rejects(interrupted.ensureKey(localPrincipal, "Halfway"), { code: "UNAVAILABLE_LOG" });
    await revoke("Halfway");
    await provide("Halfway");
    assert.deepEqual(inForce("Halfway"), [false, true]);
  });

  await t.test("stays as it is through a start with the same key of the notary", async () => {
    const before = notary.status.head.size;
    await keys.rotateStaleKeys();
    assert.equal(notary.status.head.size, before);
  });

  const { logger, lines } = recordLog();
  const open = (changed: typeof access) => {
    const apiClients = createApiClients({
      notary,
      access: changed,
      agencyName: undefined,
      allowedNetworks: [],
      now,
      logger,
    });
    t.after(apiClients.close);
    return apiClients;
  };

  await t.test("is replaced with the notary's key before it signs again, unless it was revoked", async () => {
    await provide("Shut out");
    await revoke("Shut out");
    const apiClients = open(withOwnKey("second"));
    const [, program] = await Promise.all([apiClients.start(), apiClients.keys.getApiClient(tokenOf("Twice"))]);
    assert.equal(program.keyId, keysOf("Twice")[1]?.id);
    assert.deepEqual(["Permits", "Twice", "Shut out"].map(inForce), [[false, true], [false, true], [false]]);
    await assert.rejects(apiClients.keys.getApiClient(tokenOf("Shut out")), revoked);
  });

  await t.test("whose replacement was interrupted is logged, and replaced at the next start", async () => {
    await open({ ...withOwnKey("third"), actions }).start();
    assert.match(lines.join(), /keys of programs could not be checked/);
    const apiClients = open(withOwnKey("third"));
    await apiClients.start();
    const { signer } = await apiClients.keys.getApiClient(tokenOf("Permits"));
    assert.deepEqual(inForce("Permits"), [false, false, true]);
    assert.ok(await apiClients.keys.holdsKey("Permits", keyThumbprint(signer.publicKey)));
  });
});
