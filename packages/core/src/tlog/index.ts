/** `@attestry/core/tlog`: the files that other transparency logs, their witnesses and their tools exchange. */
export { describeGroup, groupOf, satisfies, type WitnessGroup } from "../note/witness-quorum.ts";
export { checkTlogProof } from "./check-tlog-proof.ts";
export { toTlogProof } from "./convert-tlog-proof.ts";
export { encodeLogList, type ListedLog, parseLogList } from "./log-list.ts";
export { acceptsLog, encodePolicy, type Policy, parsePolicy, withPolicy } from "./tlog-policy.ts";
export { encodeTlogProof, parseTlogProof, type TlogProof } from "./tlog-proof.ts";
