import assert from "node:assert/strict";
import { test } from "node:test";
import { createLeases } from "../../../../../packages/notary/src/notary/peers/lease.ts";
import type { FeedTarget } from "../model/feed-target.ts";
import type { FeedStore } from "../store/feed-store.ts";
import { createNightClaims } from "./night-claims.ts";
import { underLease } from "./under-lease.ts";

test("a night whose notary was silent writes and tells nothing more, even after the notary has rejoined", async (t) => {
  const clock = t.mock.method(performance, "now", () => 0);
  const leases = createLeases();
  const sendHeartbeat = async (): Promise<void> => leases.extendTo(performance.now() + 5000);
  const claims = createNightClaims({
    publish() {},
    readPublished: () => [],
    sendHeartbeat,
    currentLease: leases.current,
  });
  const write = t.mock.fn(async (): Promise<never> => undefined as never);
  const target: Partial<FeedTarget> = { storeFiles: write, add: write, change: write };
  const store: Partial<FeedStore> = {
    putNight: write,
    putListPage: write,
    removeListPage: write,
    putDismissal: write,
    putRestoreNote: write,
    putAlarm: write,
    putAlarmDetails: write,
  };
  const { signal } = new AbortController();

  await claims.run("deeds", async (lease) => {
    const deps = underLease({ target: target as FeedTarget, store: store as FeedStore, notify: write, signal }, lease);
    const writes: (() => Promise<unknown>)[] = Object.values({
      ...deps.target,
      ...deps.store,
      notify: deps.notify,
    }) as [];
    for (const attempt of writes) await attempt();
    assert.equal(write.mock.callCount(), 11);

    clock.mock.mockImplementation(() => 6000);
    await sendHeartbeat();
    for (const attempt of writes) await assert.rejects(attempt(), /another may have taken over/);
    assert.equal(write.mock.callCount(), 11);
    assert.equal(deps.signal.aborted, true);
  });
});
