/**
 * Every command, and every `function()` of the library: with a scenario if it signs, votes or downloads on a notary's
 * word, otherwise declared here.
 */

import { guardCalls } from "../../../../extensions/guard/test-kit/commands/changed/guard.ts";
import { below } from "../lost/scenarios.ts";
import { approvalCalls } from "./approvals.ts";
import { downloadCalls } from "./downloads.ts";
import { statementCalls } from "./statements.ts";
import type { CallScenario } from "./trial.ts";
import { voteCalls } from "./votes.ts";

/** By command, function, or method of a client. Words after a comma tell several scenarios apart. */
export const calls: Readonly<Record<string, CallScenario>> = Object.fromEntries(
  [downloadCalls, guardCalls, approvalCalls, statementCalls, voteCalls].flatMap((group) => Object.entries(group)),
);

/** They sign and save through the code of another call, which has a scenario. */
export const triedThrough: Readonly<Record<string, string>> = {
  clip: "notarize",
  container: "notarize",
  "guard accept": "notarize",
  "guard move-rule": "notarize",
  "guard suggest": "notarize",
  "guard run": "notarize",
  "guard scan": "notarize",
  "notarizeFolder()": "notarize()",
  "readApplication()": "approveStep()",
  record: "notarize",
  resubmit: "notarize",
  "waitForAnchor()": "proof refresh",
  watch: "notarize",
};

/** Their purpose is to check a notary, and their own tests give them a dishonest one. */
export const judging: readonly string[] = [
  ..."custody mirror monitor verify verifyFile() verifyFolder()".split(" "),
  "trust update",
];

/** They save or sign the notary's word: reports, drafts to edit, its keys and its log. Nothing says what it should be. */
export const takingItsWord: readonly string[] = [
  ...below("ledger", "deploy propose rotate-log-key"),
  ...below("register", "day-book export new profile"),
  "renew log",
  "trust new",
];

/** Nothing that they sign or save comes from a notary's answer, apart from a token, a pin or a pass. */
export const signingNoAnswer: readonly string[] = [
  ..."anchors audit backup completion demo doctor grant init inspect install join reopen repair restore".split(" "),
  ..."status up loadKey() readContractProof() readRecord() vouch() witness".split(" "),
  ...below("devices", "add enroll list revoke set-class set-silence"),
  ...below("feed", "accept approve dismiss reject send set status stop take"),
  ...below("guard", "acknowledge add changes erase list release retire status"),
  ...below("issuer", "add list revoke"),
  ...below("key", "accept import list new"),
  ...below("key replace", "admin-token custody log passphrase registers time-stamp"),
  ...below("ledger", "account approve chaincode connect cordapp resign status trial trust"),
  ...below(
    "network",
    "accept approve assemble down files invite join new prepare remove renew replace status up upgrade",
  ),
  ...below("notices", "test"),
  ...below("proof", "check export"),
  ...below("register", "appoint ask correct disclose erase find follow import mine show steps templates work"),
  ...below("renew", "files key"),
  ...below("service", "install start status stop uninstall"),
  ...below("staff", "appoint dismiss invite list remove reset roles"),
  ...below("token", "add link list revoke take-over"),
  ...below("trust", "export show"),
  ...below("vault", "case cases classes describe dispose erase file file-copy hold list reclassify release"),
  ...below("vault", "rotate set-class sweep"),
  ...below("witness", "accept add remove"),
];
