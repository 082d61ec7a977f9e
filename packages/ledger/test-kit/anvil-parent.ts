/**
 * Starts a local chain, prints its address and process id on a line each, and waits to be killed: `node anvil-parent.ts
 * FOLDER`.
 */
import { startAnvil } from "../src/evm/anvil.ts";

const { url, pid } = await startAnvil({ folder: process.argv[2] as string });
console.log(`${url}\n${pid}`);
setInterval(() => {}, 1000);
