/** The commands that the simulation does not play (play-commands.ts). A new command must be judged here, or played. */

const named = (names: string): string[] => names.split(" ");
const below = (group: string, names: string): string[] => named(names).map((name) => `${group} ${name}`);

/** They reach the notary only by its routes, with a token or a key. Every person is given every route. */
export const routeCommands: readonly string[] = [
  ...named("anchors container custody find mirror monitor notarize record resubmit revoke seal status verify watch"),
  ...below("devices", "add enroll list revoke set-class set-silence"),
  "export",
  ...below("feed", "accept approve dismiss reject send set status stop take"),
  ...below("guard", "accept acknowledge add changes erase list move-rule prove release retire run scan status suggest"),
  ...below("issuer", "add list revoke"),
  ...below("notices", "test"),
  ...below("proof", "absence check export refresh"),
  ...below("register", "apply appoint approve ask certificate correct credential day-book disclose documents erase"),
  ...below("register", "export extract find follow identify import mine new object order profile refuse rules show"),
  ...below("register", "steps templates withdraw work"),
  ...below("renew", "files log"),
  ...below("staff", "appoint dismiss invite list remove reset roles"),
  ...below("token", "add list revoke take-over"),
  ...below("vault", "case cases classes describe dispose erase file file-copy get hold list reclassify release"),
  ...below("vault", "rotate set-class sweep"),
];

/** By the reason why they cannot change a record, or add nothing to what is played. */
export const commandsByReason: Readonly<Record<string, readonly string[]>> = {
  "They only read. The simulation ends with an audit.": named("audit completion doctor inspect"),
  "They write files that no register reads.": [
    ...named("clip install"),
    ...below("key", "accept import list new"),
    ...below("renew", "key"),
    ...below("trust", "export new show update"),
  ],
  "No step and no recovery depends on a time stamp.": ["key replace time-stamp"],
  "They make another notary, or write settings for a start, which is played.": named("demo init"),
  "They start and stop the notary, which is played.": below("service", "install start status stop uninstall"),
  "They give another process what the operator has already: the keys, and the database.": named("grant join"),
  "A witness only cosigns. docs/reference/threat-model.md#the-operator-alone says what a restore can hide without one.":
    ["witness", ...below("witness", "accept add remove")],
  "They change a ledger. The notary takes no rules from one, and decides each of its steps again.": [
    ...below("ledger", "account approve approve-rules chaincode cordapp deploy propose resign rotate-log-key"),
    ...below("ledger", "connect status trial trust"),
    ...below(
      "network",
      "accept approve assemble down files invite join new prepare remove renew replace status up upgrade",
    ),
  ],
};
