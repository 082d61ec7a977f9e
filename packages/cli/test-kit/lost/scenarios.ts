/** Every command of the program: with a scenario if it sends a change to a notary, otherwise declared here. */

import { feedScenarios } from "../../../../extensions/feeds/test-kit/commands/lost/feed.ts";
import { guardScenarios } from "../../../../extensions/guard/test-kit/commands/lost/guard.ts";
import { accessScenarios } from "./access.ts";
import { logScenarios } from "./log.ts";
import { registerScenarios } from "./register.ts";
import { staffScenarios } from "./staff.ts";
import type { Scenario } from "./trial.ts";
import { vaultScenarios } from "./vault.ts";

/** By command; options that choose another path through it may follow its name. */
export const scenarios: Readonly<Record<string, Scenario>> = Object.fromEntries(
  [
    logScenarios,
    accessScenarios,
    staffScenarios,
    vaultScenarios,
    feedScenarios,
    guardScenarios,
    registerScenarios,
  ].flatMap((group) => Object.entries(group)),
);

/** Services that never end with a result, and the command whose work each repeats. */
export const repeating: Readonly<Record<string, string>> = { "guard run": "guard scan" };

export const below = (group: string, names: string): string[] => names.split(" ").map((name) => `${group} ${name}`);

/** They only read from a notary, or work on files, a data folder, a database or a ledger. */
export const sendingNoChange: readonly string[] = [
  ..."anchors audit backup custody demo doctor find init inspect install join mirror monitor repair restore".split(" "),
  ..."completion grant status up verify".split(" "),
  ...below("devices", "list"),
  ...below("feed", "status"),
  ...below("guard", "add changes list release status"),
  ...below("issuer", "list"),
  ...below("key", "accept import list new"),
  ...below("key replace", "admin-token custody log passphrase registers time-stamp"),
  ...below(
    "ledger",
    "account approve approve-rules chaincode connect cordapp deploy propose resign rotate-log-key status trial trust",
  ),
  ...below(
    "network",
    "accept approve assemble down files invite join new prepare remove renew replace status up upgrade",
  ),
  ...below("proof", "absence check export refresh"),
  ...below("register", "day-book disclose export find mine show steps templates work"),
  ...below("renew", "files key"),
  ...below("staff", "list"),
  ...below("service", "install start status stop uninstall"),
  ...below("token", "list"),
  ...below("trust", "export new show update"),
  ...below("vault", "cases classes list"),
  ...below("witness", "accept add remove"),
];
