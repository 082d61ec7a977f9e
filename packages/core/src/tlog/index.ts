/** `@attestry/core/tlog`: the files that other transparency logs, their witnesses and their tools exchange. */
export { describeGroup, groupOf, satisfies, type WitnessGroup, type WitnessRule } from "../note/quorum.ts";
export { encodeLogList, type ListedLog, parseLogList } from "./log-list.ts";
export { acceptsLog, encodePolicy, type Policy, parsePolicy, withPolicy } from "./policy.ts";
