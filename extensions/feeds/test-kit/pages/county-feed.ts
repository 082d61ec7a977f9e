/** The busy county's feed. */
import { join } from "node:path";
import { createFeedClient } from "@attestry/core/client";
import type { VaultServer } from "../../../../packages/server/test-kit/http/vault.ts";
import { browardExport, browardMapping, writeExport } from "../server/feeds.ts";

/** Two nights of the recorder's own system. The second has another image. */
export async function startFeed({ url, token }: VaultServer, root: string): Promise<void> {
  const feeds = createFeedClient({ url, token });
  await feeds.propose("instruments", {
    target: "register",
    publishes: "records",
    folder: "recorder",
    mapping: browardMapping,
  });
  for (const image of ["first", "second"]) {
    writeExport(join(root, "recorder", image), browardExport([{ number: "1001", image }]));
    await feeds.takeNow("instruments");
  }
}
