/** The contract tests for an `ObjectStore` driver whose connection to its server is lost during a call. */
import assert from "node:assert/strict";
import { newObjectId, segmentLength } from "../src/objects/object-store.ts";
import type { ObjectFixture, TestContext } from "./object-fixture.ts";
import { assertSegments, digest, full, listAll, randomSegment } from "./segments.ts";

export function testLostConnection(
  promise: (behaviour: string, run: (t: TestContext) => Promise<void>) => void,
  createFixture: (t: TestContext) => Promise<ObjectFixture>,
): void {
  const unavailable = { code: "UNAVAILABLE_STORAGE" };

  promise(
    "if the connection is cut during a write, acknowledged segments remain and the rest can be sent again",
    async (t) => {
      const fixture = await createFixture(t);
      const { proxy } = fixture;
      assert.ok(proxy !== undefined);
      const store = await fixture.open();
      t.after(() => store.close());
      const segments = [...Array.from({ length: 5 }, full), randomSegment(99)];
      for (const afterBytes of [0, 100, 700_000, segmentLength * 2 + 5000, segmentLength * 4]) {
        const id = newObjectId();
        proxy.cut(afterBytes);
        const outcomes = await Promise.allSettled(segments.map((segment, at) => store.writeSegment(id, at, segment)));
        const failed = outcomes.flatMap((outcome) => (outcome.status === "rejected" ? [outcome.reason] : []));
        assert.ok(proxy.down && failed.length > 0, `nothing failed after ${afterBytes} bytes`);
        for (const error of failed) assert.equal(error.code, "UNAVAILABLE_STORAGE");
        proxy.mend();
        for (const [index, { status }] of outcomes.entries()) {
          const read = digest(await store.readSegment(id, index));
          // An unacknowledged segment may have arrived anyway, but never in part.
          if (status === "fulfilled" || read !== undefined) assert.equal(read, digest(segments[index]));
          else await store.writeSegment(id, index, segments[index] as Uint8Array);
        }
        await store.seal(id, segments.length);
        await assertSegments(store, id, segments);
      }
    },
  );

  promise("while the connection is down every call reports that, and calls succeed once it is back", async (t) => {
    const fixture = await createFixture(t);
    const { proxy } = fixture;
    assert.ok(proxy !== undefined);
    const store = await fixture.open();
    t.after(() => store.close());
    const id = newObjectId();
    const segments = [full(), randomSegment(7)];
    for (const [index, segment] of segments.entries()) await store.writeSegment(id, index, segment);
    proxy.cut(0);
    await assert.rejects(store.seal(id, 2), unavailable);
    await assert.rejects(store.readSegment(id, 0), unavailable);
    await assert.rejects(store.stat(id), unavailable);
    await assert.rejects(store.list(undefined, 5), unavailable);
    await assert.rejects(store.remove(id), unavailable);
    await assert.rejects(store.writeSegment(id, 0, full()), unavailable);
    proxy.mend();
    assert.deepEqual(await store.stat(id), { sealed: undefined, written: 2 });
    await store.seal(id, 2);
    await assertSegments(store, id, segments);
  });

  promise("an interrupted sealing or removal is completed by repeating the call", async (t) => {
    const fixture = await createFixture(t);
    const { proxy } = fixture;
    assert.ok(proxy !== undefined);
    const store = await fixture.open();
    t.after(() => store.close());
    for (const afterBytes of [1, 60, 150, 300, 600, 1200, 2500]) {
      const id = newObjectId();
      const segments = [full(), full(), randomSegment(7)];
      for (const [index, segment] of segments.entries()) await store.writeSegment(id, index, segment);
      proxy.cut(afterBytes);
      await store.seal(id, 3).catch((error) => assert.equal(error.code, "UNAVAILABLE_STORAGE"));
      proxy.mend();
      const state = await store.stat(id);
      assert.equal(state?.written, 3);
      assert.ok(state.sealed === undefined || state.sealed === 3);
      await store.seal(id, 3);
      await assertSegments(store, id, segments);
      proxy.cut(afterBytes);
      await store.remove(id).catch((error) => assert.equal(error.code, "UNAVAILABLE_STORAGE"));
      proxy.mend();
      const rest = await store.stat(id);
      assert.ok(rest?.sealed === undefined || rest.written === 3, "what lacks segments says that it is whole");
      await store.remove(id);
      assert.equal(await store.stat(id), undefined);
      assert.equal((await listAll(store)).includes(id), false);
    }
  });
}
