// Needs a process of its own: SoftHSM reads its settings once in a process.
import assert from "node:assert/strict";
import { createDecipheriv } from "node:crypto";
import { after, test } from "node:test";
import { isAttestryError } from "@attestry/core";
import { testKeyWrapper } from "../../test-kit/key-wrapper.contract.ts";
import { binding, makeToken, missingHsm, type SoftHsm, softHsm } from "../../test-kit/softhsm.ts";
import { newDataKey } from "../format/segment-stream.ts";
import { parseWrapped } from "./key-wrapper.ts";
import { type Cryptoki, loadPkcs11Library, type Pkcs11Attribute } from "./pkcs11-binding.ts";
import { openPkcs11, type Pkcs11Options } from "./pkcs11-key-wrapper.ts";

const noLibrary = { library: "/nowhere/module.so", token: "t", pin: "1234" };

test("the error for a missing package says what to install", async () => {
  await assert.rejects(
    openPkcs11({ ...noLibrary, binding: "/nowhere/pkcs11js" }),
    (error: Error & { code?: string }) => {
      return error.code === "USAGE" && error.message.includes("attestry install hsm");
    },
  );
});

test("the error for a missing library names it", async (t) => {
  if (binding === undefined) return t.skip(missingHsm);
  await assert.rejects(openPkcs11({ ...noLibrary, binding }), (error: Error & { code?: string }) => {
    return error.code === "USAGE" && error.message.includes("/nowhere/module.so");
  });
});

if (softHsm === undefined) test("PKCS#11 against SoftHSM", (t) => t.skip(missingHsm));
else testSoftHsm(softHsm);

function testSoftHsm(found: SoftHsm): void {
  const options = { ...found, token: "attestry-test", pin: "1234" };
  let labels = 0;
  makeToken({ after }, options.token, options.pin);

  /** Options with a key label that no other test uses. */
  function newLabel(): Pkcs11Options {
    labels += 1;
    return { ...options, label: `vault ${labels}` };
  }

  async function openFor(t: { after(clean: () => Promise<void>): void }, chosen: Pkcs11Options) {
    const keys = await openPkcs11(chosen);
    t.after(() => keys.close());
    return keys;
  }

  testKeyWrapper("PKCS#11", async (t) => {
    const label = newLabel();
    return {
      open: () => openFor(t, label),
      async rotate(): Promise<void> {
        await (await openFor(t, label)).addKey();
      },
    };
  });

  /** Opens the module in a separate session, as its administrator would. */
  function administer(t: { after(clean: () => void): void }) {
    const { cryptoki, constants: ck } = loadPkcs11Library(options.library, options.binding);
    const module = cryptoki as AdministratorsCryptoki;
    const [slot = Buffer.alloc(0)] = module.C_GetSlotList(true);
    const session = module.C_OpenSession(slot, ck.CKF_SERIAL_SESSION | ck.CKF_RW_SESSION);
    t.after(() => {
      try {
        module.C_CloseSession(session);
      } catch {
        // the test has closed the session
      }
    });
    const findKey = (label: string | undefined): Buffer => {
      module.C_FindObjectsInit(session, [{ type: ck.CKA_LABEL, value: label ?? "" }]);
      const [key = Buffer.alloc(0), ...more] = module.C_FindObjects(session, 10);
      module.C_FindObjectsFinal(session);
      assert.equal(more.length, 0);
      return key;
    };
    const storeKey = (label: string | undefined, id: string, value: Uint8Array, canDecrypt = true): Buffer =>
      module.C_CreateObject(session, [
        { type: ck.CKA_CLASS, value: ck.CKO_SECRET_KEY },
        { type: ck.CKA_KEY_TYPE, value: ck.CKK_AES },
        { type: ck.CKA_TOKEN, value: true },
        { type: ck.CKA_LABEL, value: label ?? "" },
        { type: ck.CKA_ID, value: Buffer.from(id, "hex") },
        { type: 0x11, value: Buffer.from(value) }, // CKA_VALUE
        { type: ck.CKA_ENCRYPT, value: true },
        { type: ck.CKA_DECRYPT, value: canDecrypt },
      ]);
    return { module, ck, slot, session, findKey, storeKey };
  }

  test("PKCS#11: a created key cannot be exported from the module", async (t) => {
    const chosen = newLabel();
    await openFor(t, chosen);
    const { module, ck, session, findKey } = administer(t);
    const key = findKey(chosen.label);
    const read = (type: number) => module.C_GetAttributeValue(session, key, [{ type }])[0]?.value;
    assert.equal(read(ck.CKA_SENSITIVE)?.[0], 1);
    assert.equal(read(ck.CKA_EXTRACTABLE)?.[0], 0);
    assert.throws(() => read(0x11), /CKR_ATTRIBUTE_SENSITIVE/);
  });

  test("PKCS#11: of an administrator's keys the one with the highest number is used", async (t) => {
    const chosen = newLabel();
    await openFor(t, options); // logs in
    const { storeKey } = administer(t);
    for (const id of ["02", "0100", "03", "00ff"]) storeKey(chosen.label, id, newDataKey());
    const keys = await openFor(t, chosen);
    assert.equal(keys.id, "pkcs11:0100");
    const added = await keys.addKey();
    assert.equal(keys.id, added);
    assert.equal((await openFor(t, chosen)).id, added);
  });

  test("PKCS#11: a wrapped key is the AES-GCM that docs/format/vault.md describes", async (t) => {
    const chosen = newLabel();
    await openFor(t, options);
    const kek = newDataKey();
    administer(t).storeKey(chosen.label, "07", kek);
    const keys = await openFor(t, chosen);
    const dataKey = newDataKey();
    const { id, body } = parseWrapped(await keys.wrap(dataKey, "abc"));
    assert.equal(id, "pkcs11:07");
    const decipher = createDecipheriv("aes-256-gcm", kek, body.subarray(0, 12)).setAAD(
      Buffer.from("attestry/vault-key abc"),
    );
    decipher.setAuthTag(body.subarray(-16));
    assert.deepEqual(Uint8Array.from([...decipher.update(body.subarray(12, -16)), ...decipher.final()]), dataKey);
  });

  test("PKCS#11: keys with the same number are refused", async (t) => {
    const chosen = newLabel();
    await openFor(t, options);
    const { storeKey } = administer(t);
    storeKey(chosen.label, "01", newDataKey());
    storeKey(chosen.label, "01", newDataKey());
    await assert.rejects((await openFor(t, chosen)).wrap(newDataKey(), "x"), { code: "UNAVAILABLE_KEYS" });
  });

  test("PKCS#11: lost sessions and restarted modules are reopened", async (t) => {
    const keys = await openFor(t, newLabel());
    const dataKey = newDataKey();
    const wrapped = await keys.wrap(dataKey, "x");
    const { module, slot } = administer(t);
    module.C_CloseAllSessions(slot);
    assert.deepEqual(await keys.unwrap(wrapped, "x"), dataKey);
    module.C_Finalize();
    assert.deepEqual(await keys.unwrap(wrapped, "x"), dataKey);
    await keys.close();
    assert.deepEqual(await keys.unwrap(wrapped, "x"), dataKey);
  });

  test("PKCS#11: a failing module is not reported as damage", async (t) => {
    const keys = await openFor(t, newLabel());
    const dataKey = newDataKey();
    const wrapped = await keys.wrap(dataKey, "x");
    const { module } = administer(t);
    const working = module.C_DecryptInit;
    t.after(() => {
      module.C_DecryptInit = working;
    });
    for (const failures of [1, 2, 3, 4, Number.POSITIVE_INFINITY]) {
      let left = failures;
      module.C_DecryptInit = (...given) => {
        left -= 1;
        if (left >= 0) throw new Error("CKR_DEVICE_ERROR");
        working.apply(module, given);
      };
      if (failures < 4) assert.deepEqual(await keys.unwrap(wrapped, "x"), dataKey, `${failures} failures`);
      else await assert.rejects(keys.unwrap(wrapped, "x"), { code: "UNAVAILABLE_KEYS" }, `${failures} failures`);
    }
  });

  test("PKCS#11: a key that was removed from the module is reported as missing, not as damage", async (t) => {
    const chosen = newLabel();
    const keys = await openFor(t, chosen);
    const wrapped = await keys.wrap(newDataKey(), "x");
    const { module, session, findKey } = administer(t);
    module.C_DestroyObject(session, findKey(chosen.label));
    await assert.rejects(keys.unwrap(wrapped, "x"), { code: "UNAVAILABLE_KEYS" });
    await assert.rejects(keys.wrap(newDataKey(), "x"), { code: "UNAVAILABLE_KEYS" });
  });

  test("PKCS#11: a key without the right to decrypt is not reported as damage", async (t) => {
    const chosen = newLabel();
    await openFor(t, options);
    administer(t).storeKey(chosen.label, "01", newDataKey(), false);
    const keys = await openFor(t, chosen);
    const wrapped = await keys.wrap(newDataKey(), "x");
    await assert.rejects(keys.unwrap(wrapped, "x"), (error) => {
      return isAttestryError(error) && error.code === "UNAVAILABLE_KEYS" && /CKR_/.test(error.message);
    });
  });

  test("PKCS#11: a wrong PIN and a missing token have their own errors", async (t) => {
    const { module, slot } = administer(t);
    module.C_CloseAllSessions(slot); // otherwise the process is already logged in
    await assert.rejects(openPkcs11({ ...options, pin: "0000" }), (error) => {
      return isAttestryError(error) && error.code === "USAGE_PASSPHRASE" && !error.message.includes("0000");
    });
    await assert.rejects(openPkcs11({ ...options, token: "another" }), (error) => {
      return isAttestryError(error) && error.code === "UNAVAILABLE_KEYS" && error.message.includes('"another"');
    });
  });

  test("PKCS#11: a refused PIN is not tried again, as tokens lock themselves", async (t) => {
    const keys = await openFor(t, newLabel());
    const wrapped = await keys.wrap(newDataKey(), "x");
    const { module, slot, session } = administer(t);
    module.C_SetPIN(session, options.pin, "4321");
    module.C_CloseAllSessions(slot);
    await assert.rejects(keys.unwrap(wrapped, "x"), { code: "USAGE_PASSPHRASE" });
    const later = administer(t);
    module.C_Login(later.session, later.ck.CKU_USER, "4321");
    module.C_SetPIN(later.session, "4321", options.pin);
    await assert.rejects(keys.unwrap(wrapped, "x"), { code: "USAGE_PASSPHRASE" });
  });
}

type AdministratorsCryptoki = Cryptoki & {
  C_CreateObject(session: Buffer, template: readonly Pkcs11Attribute[]): Buffer;
  C_DestroyObject(session: Buffer, object: Buffer): void;
  C_SetPIN(session: Buffer, old: string, next: string): void;
  C_CloseAllSessions(slot: Buffer): void;
  C_Finalize(): void;
};
