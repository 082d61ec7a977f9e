/** A notary in its own process, behind a simulated proxy. It reports its address, and its peak memory on request. */
import { startServer } from "../../src/app/server.ts";

const [data = "", publicUrl = ""] = process.argv.slice(2);
const { url } = await startServer({ data, port: 0, publicUrl, trustProxy: true, alertNetworks: ["127.0.0.0/8"] });
process.on("message", () => process.send?.(process.resourceUsage().maxRSS * 1024));
process.on("disconnect", () => process.exit());
process.send?.(url);
