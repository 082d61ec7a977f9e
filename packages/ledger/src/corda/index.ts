/** `@attestry/ledger/corda`: the driver for Corda, through the bridge of `cordapp/`. */
export { type Bridge, type BridgeOptions, openBridge } from "./bridge.ts";
export { connectCorda, createCordaLedger } from "./corda-ledger.ts";
export { readCordapp } from "./cordapp-source.ts";
export { describeTrust } from "./trust-entry.ts";
