/**
 * A notary that discloses an exhibit, and is killed once that many of its entries are in the log.
 * Usage: `node doomed-disclosure.ts DATA PORTAL EXHIBIT ADDRESS COUNT`.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createDisclosureSenderClient } from "@attestry/core/internal/disclosure";
import { startServer } from "../../server/src/app/server.ts";

const [data = "", portal = "", exhibit = "", address = "", count] = process.argv.slice(2);
const { url, notary } = await startServer({ data, portal, port: 0 });
const { register } = notary;
let left = Number(count);
notary.register = async (...statements) => {
  const registered = await register(...statements);
  if (--left === 0) process.kill(process.pid, "SIGKILL");
  return registered;
};
const sender = createDisclosureSenderClient({ url, token: readFileSync(join(data, "admin.token"), "utf8").trim() });
await sender.disclose({
  key: address,
  exhibits: [exhibit],
  purpose: "Discovery",
  recipient: "D. Counsel",
  address,
  days: 1,
});
process.exit(0);
