/** `@attestry/ledger/corda`: the driver for Corda, through the bridge of `cordapp/`. */
export { type Bridge, type BridgeOptions, type CordaNetwork, type CordaParty, openBridge } from "./bridge.ts";
export { type ConnectedCorda, type CordaLedgerOptions, connectCorda, createCordaLedger } from "./corda-ledger.ts";
export { readCordapp } from "./cordapp-source.ts";
export { describeTrust } from "./trust-entry.ts";
