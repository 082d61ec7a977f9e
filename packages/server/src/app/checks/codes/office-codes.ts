/** The codes of the checks of the office: its name and address, its people, and its trust file. */
import { type CodeDefinition, fail, pass, toDo, unknown, warn } from "@attestry/notary/internal/feature";

const administratorAdvice =
  "Invite two, so that one can let the other back in: /admin/people, or attestry staff invite.";
const tokenAdvice = "Take over each one that is still needed, and revoke the others: /admin/tokens, or attestry token.";
const announceAdvice =
  "Announce the fingerprint that /admin shows through another channel, such as the official gazette, and mark that there.";

export type OfficeCode =
  | `name-${"set" | "missing"}`
  | `zone-${"set" | "missing"}`
  | `https-${"on" | "missing" | "unnamed" | "off" | "unconfirmed"}`
  | `staff-${"present" | "by-provider" | "untried" | "missing"}`
  | `owners-${"known" | "missing"}`
  | "token-limited"
  | `admins-${"several" | "by-provider" | "one" | "missing"}`
  | `officers-${"appointed" | "missing"}`
  | `deputies-${"appointed" | "waiting" | "missing"}`
  | `recovery-${"key-set" | "key-missing" | "announced" | "objected" | "unacknowledged"}`
  | "members-awaited"
  | "holidays-ending"
  | `outside-time-${"on" | "configured" | "missing" | "failing"}`
  | `trust-${"published" | "unpublished" | "outdated"}`;

export const officeCodes: Readonly<Record<OfficeCode, CodeDefinition>> = {
  "name-set": pass(({ about }) => `Pages and documents name ${about}.`),
  "name-missing": toDo(() => [
    "Pages, documents and verdicts do not name the agency.",
    "Set name under agency in settings.yaml, and restart the server.",
  ]),
  "zone-set": pass(({ about }) => `Pages and documents use the time zone ${about}.`),
  "zone-missing": toDo(() => [
    "Documents are dated in UTC, which may differ from the agency's local date.",
    "Set timeZone in settings.yaml, and restart the server.",
  ]),
  "https-on": pass(({ about }) => `The public URL is ${about}.`),
  "https-unconfirmed": unknown(({ about, problem }) => [`HTTPS at ${about} could not be confirmed. ${problem}`]),
  "https-missing": toDo(() => [
    "The server has no public HTTPS URL, so passkeys work only on its own machine.",
    "Set publicUrl in settings.yaml, with a certificate or a proxy (docs/set-up/deploy.md#behind-a-proxy).",
  ]),
  "https-unnamed": toDo(() => [
    "The server uses HTTPS, but does not know its public URL, which passkeys need.",
    "Set publicUrl in settings.yaml, and restart the server.",
  ]),
  "https-off": toDo(({ about }) => [
    `The public URL ${about} has no HTTPS.`,
    "Give publicUrl an https URL, with a certificate or a proxy (docs/set-up/deploy.md#behind-a-proxy).",
  ]),
  "staff-present": pass(({ count }) => `Members of staff with a passkey: ${count}.`),
  "staff-by-provider": pass(({ names = [] }) => `Staff sign in with ${names.join(" or ")}.`),
  "staff-untried": unknown(({ names = [] }) => [`No one has signed in with ${names.join(" or ")} yet.`]),
  "owners-known": pass(() => "Every token has an owner."),
  "owners-missing": toDo(({ names = [] }) => [
    `These tokens are from an earlier version, and have no owner to limit their roles: ${names.join(", ")}.`,
    tokenAdvice,
  ]),
  "token-limited": warn("a token has lost rights with its owner", ({ names = [] }) => [
    `These tokens have lost roles because their owners lost them: ${names.join(", ")}.`,
    tokenAdvice,
  ]),
  "staff-missing": toDo(() => [
    "No member of staff can sign in.",
    "Invite them at /admin/people, or with attestry staff invite.",
  ]),
  "admins-several": pass(({ count }) => `Administrators who can sign in: ${count}.`),
  "admins-by-provider": unknown(({ names = [] }) => [
    `Make sure that ${names.join(" or ")} gives two people the role administrator.`,
  ]),
  "admins-one": warn("there is only one administrator", () => [
    "There is only one administrator.",
    administratorAdvice,
  ]),
  "admins-missing": toDo(() => ["No administrator has a passkey.", administratorAdvice]),
  "officers-appointed": pass(({ about }) => `The register "${about}" has its officers.`),
  "officers-missing": toDo(({ about, names = [] }) => [
    `The register "${about}" has no one appointed as ${names.join(", ")}.`,
    "Appoint them at /admin/people. One person can hold only one position.",
  ]),
  "deputies-appointed": pass(({ about }) => `The register "${about}" can do without any one of its officers.`),
  "deputies-waiting": unknown(({ about }) => [`The register "${about}" needs its officers first.`]),
  "deputies-missing": warn("a position has only one holder", ({ about, names = [] }) => [
    `The register "${about}" has only one holder as ${names.join(", and as ")}.`,
    "Appoint another at /admin/people. On a ledger, a position whose only key is lost can never be filled again (docs/set-up/staff.md#appoint-an-officer).",
  ]),
  "members-awaited": warn("a register waits for the ledger's other members", ({ about, problem = "" }) => [
    `The register "${about}" waits for other members of its ledger (docs/reference/ledgers-reference.md#change-rules-or-officers).`,
    `Ask them to approve. ${problem}`, // The problem ends with their command, so nothing may follow it.
  ]),
  "recovery-key-set": pass(({ about }) => `The register "${about}" has a recovery key.`),
  "recovery-key-missing": toDo(({ about }) => [
    `The register "${about}" has no recovery key. If its officers lose their passkeys, its work stops for 30 days.`,
    "An officer creates one at /staff/approvals, and prints it for the safe (docs/operate/keys.md#create-the-recovery-key).",
  ]),
  "recovery-announced": fail(
    "a register's officers are to be replaced without their approval",
    ({ about }) => [
      `The operator has announced that the officers of "${about}" will be replaced without their approval.`,
      "Ask the officers whether their passkeys are lost. They can object at /staff/approvals.",
    ],
    { hasOwnNotice: true, endsSilently: true },
  ),
  "recovery-objected": fail(
    "an officer has objected to being replaced",
    ({ about }) => [
      `An officer of "${about}" has objected to the recovery that the operator announced.`,
      "Tell the head of the agency: a passkey that was reported lost is in someone's hands.",
    ],
    { runsBeforeNotice: 1, endsSilently: true },
  ),
  "recovery-unacknowledged": fail(
    "the operator alone has replaced a register's officers",
    ({ about }) => [
      `The operator alone has replaced the officers of "${about}", and no one else has acknowledged it.`,
      "Every audit fails until someone does, at /staff/approvals (docs/reference/recovery.md#without-a-second-party).",
    ],
    { hasOwnNotice: true },
  ),
  "holidays-ending": warn("a register's holidays run out", ({ about, deadlineDay }) => [
    `The last holiday in the rules of "${about}" is ${deadlineDay}. Later ones count as working days.`,
    "Add the coming holidays to the register's rules.",
  ]),
  "outside-time-on": pass(({ names = [] }) => `The server asks ${names.join(" and ")} for time stamps.`),
  "outside-time-configured": pass(() => "The server asks the time stamp authorities that its settings name."),
  "outside-time-missing": toDo(({ names = [] }) => [
    "No time stamp authority confirms the records' times.",
    `Turn on time stamps from ${names.join(" and ")} at /admin. Only a hash leaves the agency (docs/trust/trust.md#turn-on-the-public-authorities).`,
  ]),
  "outside-time-failing": unknown(({ problem }) => [
    `The server could not get a time stamp. ${problem}`,
    "Let the server reach the authorities on port 80 (docs/trust/trust.md#turn-on-the-public-authorities).",
  ]),
  "trust-published": pass(({ about }) => `The fingerprint of the trust file at ${about} has been announced.`),
  "trust-unpublished": toDo(() => [
    "The trust file's fingerprint is not known to be announced, so verifiers have only the server's word for its keys.",
    announceAdvice,
  ]),
  "trust-outdated": warn("the trust file has a new fingerprint", ({ about }) => [
    `The keys, name, URL, witnesses, authorities or ledger members have changed since the fingerprint of ${about} was announced. The server serves the new file at /trust.json.`,
    announceAdvice,
  ]),
};
