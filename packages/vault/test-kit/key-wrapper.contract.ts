/** The contract tests for every `KeyWrapper` driver. A driver's test file calls `testKeyWrapper` once. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { inspect } from "node:util";
import { isAttestryError } from "@attestry/core";
import { newDataKey } from "../src/format/segment-stream.ts";
import { encodeWrapped, type KeyWrapper, parseWrapped, wrapperIdOf } from "../src/keys/key-wrapper.ts";
import { newObjectId } from "../src/objects/object-id.ts";

/** A test's key store: `open` opens the same keys each time. */
export interface WrapperFixture {
  open(): Promise<KeyWrapper>;
  /** Creates a new key. Stores that are opened afterwards wrap with it. */
  rotate(): Promise<void>;
}

type TestContext = { after(clean: () => void | Promise<void>): void };

const isDamage = { code: "FATAL_CORRUPT" };

export function testKeyWrapper(driver: string, createFixture: (t: TestContext) => Promise<WrapperFixture>): void {
  const name = (behaviour: string) => `${driver}: ${behaviour}`;

  async function openNew(t: TestContext): Promise<KeyWrapper> {
    return (await createFixture(t)).open();
  }

  test(name("a wrapped data key is unwrapped by any wrapper that opens the same keys"), async (t) => {
    const fixture = await createFixture(t);
    const wrapper = await fixture.open();
    const other = await fixture.open();
    assert.equal(other.id, wrapper.id);
    for (const dataKey of [newDataKey(), new Uint8Array(32), new Uint8Array(32).fill(255)]) {
      const wrapped = await wrapper.wrap(dataKey, newObjectId());
      await assert.rejects(other.unwrap(wrapped, newObjectId()), isDamage);
      const context = newObjectId();
      assert.deepEqual(await other.unwrap(await wrapper.wrap(dataKey, context), context), dataKey);
    }
  });

  test(
    name("a wrapped key names its key-encryption key, does not reveal the data key, and differs each time"),
    async (t) => {
      const wrapper = await openNew(t);
      assert.match(wrapper.id, /^[a-z0-9]+:\S+$/);
      const dataKey = newDataKey();
      const context = newObjectId();
      const wrapped = await wrapper.wrap(dataKey, context);
      assert.equal(wrapperIdOf(wrapped), wrapper.id);
      assert.ok(wrapped instanceof Uint8Array && wrapped.length < 1024);
      assert.ok(!Buffer.from(wrapped).includes(dataKey.subarray(0, 8)));
      assert.notDeepEqual(await wrapper.wrap(dataKey, context), wrapped);
    },
  );

  test(name("a wrapped key unwraps only with its own context"), async (t) => {
    const wrapper = await openNew(t);
    const context = newObjectId();
    const wrapped = await wrapper.wrap(newDataKey(), context);
    for (const other of [newObjectId(), "", context.slice(0, 25), `${context}a`, context.toUpperCase()]) {
      await assert.rejects(wrapper.unwrap(wrapped, other), isDamage, other);
    }
  });

  test(name("a wrapped key with a byte changed, missing or added does not open"), async (t) => {
    const wrapper = await openNew(t);
    const context = newObjectId();
    const wrapped = await wrapper.wrap(newDataKey(), context);
    const { body } = parseWrapped(wrapped);
    for (let at = 0; at < wrapped.length; at += 1) {
      const changed = Uint8Array.from(wrapped, (byte, offset) => (offset === at ? byte ^ (1 << (at % 8)) : byte));
      // A change inside the id may turn it into the name of a missing key.
      const codes = at < wrapped.length - body.length ? ["FATAL_CORRUPT", "UNAVAILABLE_KEYS"] : ["FATAL_CORRUPT"];
      await assert.rejects(
        wrapper.unwrap(changed, context),
        (error) => isAttestryError(error) && codes.includes(error.code),
        `byte ${at}`,
      );
    }
    for (const length of [0, 1, wrapped.length - body.length, wrapped.length - 1]) {
      await assert.rejects(wrapper.unwrap(wrapped.slice(0, length), context), isDamage, `${length} bytes`);
    }
    await assert.rejects(wrapper.unwrap(Uint8Array.of(...wrapped, 0), context), isDamage);
    for (const length of [0, 1, 28, body.length - 1, body.length + 1]) {
      const other = new Uint8Array(length);
      other.set(body.subarray(0, length));
      await assert.rejects(wrapper.unwrap(encodeWrapped({ id: wrapper.id, body: other }), context), isDamage);
    }
  });

  test(name("a missing key is named in the error, and not reported as damage"), async (t) => {
    const wrapper = await openNew(t);
    const elsewhere = await openNew(t);
    assert.notEqual(elsewhere.id, wrapper.id);
    const wrapped = await elsewhere.wrap(newDataKey(), "x");
    await assert.rejects(
      wrapper.unwrap(wrapped, "x"),
      (error) => isAttestryError(error) && error.code === "UNAVAILABLE_KEYS" && error.message.includes(elsewhere.id),
    );
    const { body } = parseWrapped(wrapped);
    const nonsense = [
      "",
      "x",
      `${wrapper.id}0`,
      wrapper.id.slice(0, -1),
      "other:key",
      "local:",
      "pkcs11:zz",
      "pkcs11:",
    ];
    for (const id of nonsense) {
      await assert.rejects(wrapper.unwrap(encodeWrapped({ id, body }), "x"), { code: "UNAVAILABLE_KEYS" }, id);
    }
  });

  test(name("after a rotation the new key wraps, and both unwrap"), async (t) => {
    const fixture = await createFixture(t);
    const first = await fixture.open();
    const dataKey = newDataKey();
    const context = newObjectId();
    const old = await first.wrap(dataKey, context);
    const seen = [wrapperIdOf(old)];
    for (let round = 0; round < 2; round += 1) {
      await fixture.rotate();
      const wrapper = await fixture.open();
      assert.ok(!seen.includes(wrapper.id));
      seen.push(wrapper.id);
      const again = await wrapper.wrap(await wrapper.unwrap(old, context), context);
      assert.equal(wrapperIdOf(again), wrapper.id);
      assert.deepEqual(await wrapper.unwrap(again, context), dataKey);
      assert.deepEqual(await wrapper.unwrap(old, context), dataKey);
    }
  });

  test(name("concurrent calls do not interfere with each other"), async (t) => {
    const wrapper = await openNew(t);
    const contexts = Array.from({ length: 40 }, newObjectId);
    await Promise.all(
      contexts.map(async (context, at) => {
        const dataKey = newDataKey();
        const wrapped = await wrapper.wrap(dataKey, context);
        if (at % 4 === 0) await assert.rejects(wrapper.unwrap(wrapped, "another"), isDamage);
        assert.deepEqual(await wrapper.unwrap(wrapped, context), dataKey);
      }),
    );
  });

  test(name("an unwrapped key is a copy that the caller may wipe"), async (t) => {
    const wrapper = await openNew(t);
    const dataKey = newDataKey();
    const wrapped = await wrapper.wrap(dataKey, "x");
    (await wrapper.unwrap(wrapped, "x")).fill(0);
    assert.deepEqual(await wrapper.unwrap(wrapped, "x"), dataKey);
  });

  test(name("only keys of 32 bytes are wrapped"), async (t) => {
    const wrapper = await openNew(t);
    for (const length of [0, 16, 31, 33, 64]) {
      await assert.rejects(wrapper.wrap(new Uint8Array(length), "x"), { code: "FATAL_INTERNAL" }, `${length} bytes`);
    }
  });

  test(name("errors contain no key"), async (t) => {
    const wrapper = await openNew(t);
    const dataKey = newDataKey();
    const wrapped = await wrapper.wrap(dataKey, "x");
    const errors = [
      await wrapper.unwrap(wrapped, "y").catch((error: unknown) => error),
      await wrapper.unwrap(wrapped.slice(0, -1), "x").catch((error: unknown) => error),
      await wrapper.wrap(dataKey.slice(1), "x").catch((error: unknown) => error),
    ];
    for (const error of errors) {
      assert.ok(isAttestryError(error));
      const told = inspect(error, { depth: 9, showHidden: true });
      const part = Buffer.from(dataKey.subarray(1));
      for (const form of [part.toString("hex"), part.toString("base64").slice(0, 30), [...part].join(", ")]) {
        assert.ok(!told.includes(form));
      }
    }
  });
}
