/** Restores damaged subscriptions to alerts from a backup. */
import type { Examiner } from "../examine/examiner.ts";
import { readSubscription } from "../state/subscriptions.ts";
import type { Mender } from "./mender.ts";

/** Restores only subscriptions that still have a row. One that was ended lost all its rows, and must not come back. */
export async function restoreSubscriptions({ store, older, put }: Mender, { state }: Examiner): Promise<void> {
  if (older === undefined) return;
  for (const id of await older.listFollows()) {
    const left = [
      ...(await store.rows.find("follows", { id })),
      ...(await store.rows.find("followed", { follow: id })),
      ...(await store.rows.find("deliveries", { follow: id })),
    ];
    const copy = left.length === 0 ? undefined : await readSubscription(older, state, id);
    if (copy === undefined || copy.followed.length === 0) continue;
    await put("follows", { id, url: copy.url, time: copy.time });
    for (const row of copy.followed) await put("followed", row);
  }
}
