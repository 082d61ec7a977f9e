/** A notary that is killed in a night, once its log has grown by that many entries. Usage: `node doomed-feed.ts DATA ROOT COUNT`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createFeedClient } from "@attestry/core/client";
import { startServer } from "../../../../packages/server/src/app/server.ts";

const [data = "", feedsFolder = "", count] = process.argv.slice(2);
const server = await startServer({ data, port: 0, feedsFolder, registers: ["instruments"] });
const lastSize = server.notary.status.head.size + Number(count);
setInterval(() => server.notary.status.head.size >= lastSize && process.kill(process.pid, "SIGKILL"), 1);
await createFeedClient({ url: server.url, token: readFileSync(join(data, "admin.token"), "utf8").trim() }).takeNow(
  "instruments",
);
process.exit(0);
