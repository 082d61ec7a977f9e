/** `@attestry/core/internal/findings`: groups, ranks and words a guard's findings. It promises nothing. */
export { areMany, type ChangeGroup, createGrouper, findingsOf, limitFindings, rankFindings, tierOf } from "./groups.ts";
export { describeFindings } from "./reasons.ts";
