/** The codes of the checks of the running notary, and of the services that it depends on. */

import {
  afterHalfAnHour,
  type CodeDefinition,
  fail,
  pass,
  toDo,
  unknown,
  warn,
} from "@attestry/notary/internal/feature";
import { confirmClockHint } from "@attestry/notary/internal/log";

export type ServiceCode =
  | "not-checked"
  | `notary-${"ready" | "unready" | "closed"}`
  | `lost-entries-${"seen" | "unrepeated"}`
  | `takeover-${"waiting" | "unknown" | "rehearsal" | "replaced"}`
  | "backup-unreachable"
  | "repair-needed"
  | "guard-alarm"
  | "date-unconfirmed"
  | `pdf-${"unusable" | "missing"}`
  | "file-missing"
  | `security-log-${"whole" | "lost"}`
  | `witness-${"cosigns" | "waiting" | "idle" | "missing" | "silent" | "forked"}`
  | "predecessors-missing"
  | `leader-${"present" | "missing"}`
  | `anchors-${"final" | "waiting" | "missing" | "failing" | "overdue"}`
  | "ledger-degraded"
  | "funds-low"
  | "fees-high"
  | "ledger-rate-limit"
  | `notices-${"on" | "untried" | "missing" | "stuck"}`
  | `ping-${"answered" | "failed"}`;

const isolationText = "It uses no backup, shared store, partner, ledger or email.";
const takeoverAdvice = "say so at /admin/restore, or with attestry reopen --take-over.";

export const serviceCodes: Readonly<Record<ServiceCode, CodeDefinition>> = {
  "not-checked": {
    ...unknown(({ problem }) => [`Not checked: ${problem}`]),
    subject: "something cannot be checked",
    failsStatusCheck: true,
    ...afterHalfAnHour,
  },
  "notary-ready": pass(() => "The server accepts registrations."),
  "notary-unready": fail("nothing is registered", ({ problem }) => [
    `Nothing is registered: ${problem}`,
    "See docs/operate/operate.md#troubleshooting.",
  ]),
  "notary-closed": warn("the server is closed", ({ problem = "" }) => [problem, "See docs/operate/restore.md#reopen."]),
  "takeover-waiting": warn("this copy has not taken over yet", () => [
    `This restored copy listens for the old server. ${isolationText}`,
    "Wait two minutes. If the old server stays silent, this copy takes over once it is reopened.",
  ]),
  "takeover-unknown": fail("this copy has not taken over", () => [
    `The old server's backup is unreachable or full, so this restored copy cannot tell whether that server is running. ${isolationText}`,
    `If the old server is gone, ${takeoverAdvice}`,
  ]),
  "takeover-rehearsal": fail("this copy is a rehearsal", () => [
    `This copy is a rehearsal. ${isolationText}`,
    `Stop it and delete it when you are done. If the old server is gone and this copy should replace it, with everything that was done on this copy, ${takeoverAdvice}`,
  ]),
  "takeover-replaced": fail(
    "another copy has taken over",
    () => [
      "A restored copy has taken over this server's backup, so the work here is not backed up.",
      `If that copy is now the agency's server, stop this server. Otherwise stop the copy, and ${takeoverAdvice}`,
    ],
    { runsBeforeNotice: 1 },
  ),
  "backup-unreachable": warn("the backup cannot be reached", ({ problem }) => [
    `The backup location cannot be written to. ${problem}`,
    "Check its share or bucket. The server keeps running, and the backup catches up automatically.",
  ]),
  "lost-entries-seen": fail(
    "entries that a restore lost have turned up",
    () => [
      "A proof shows entries that were lost in the last restore. New entries pause if they would get a lost one's number.",
      "Continue under a new name: in the portal at /admin/restore, or with attestry reopen --decide (docs/operate/restore.md#reopen).",
    ],
    { runsBeforeNotice: 1 },
  ),
  "lost-entries-unrepeated": warn("lost work may have to be repeated", () => [
    "This log has succeeded another, and no one has confirmed that the staff repeated what was lost.",
    "Confirm it in the portal at /admin/restore, or with attestry reopen --confirm all (docs/operate/restore.md#reopen).",
  ]),
  "repair-needed": fail(
    "stored data needs repair",
    () => [
      "The server says that its stored data needs repair.",
      "attestry status lists it. Save the audit's report at /admin/audit first. Then stop the server, and run attestry repair (docs/operate/audit.md#repair-a-server).",
    ],
    { hasOwnNotice: true },
  ),
  "guard-alarm": fail(
    "a guard's alarm is open",
    () => ["A guard has an alarm that no one has acknowledged.", "An officer looks into it at /guards."],
    { hasOwnNotice: true },
  ),
  "date-unconfirmed": warn("nothing confirms the date", ({ count }) => [
    `Nothing confirms that ${count} day${count === 1 ? " has" : "s have"} passed, so that time does not count toward application deadlines or retention periods.`,
    confirmClockHint,
  ]),
  "pdf-unusable": fail("PDFs cannot be signed", ({ problem }) => [
    `No extract is issued while PDFs cannot be signed. ${problem}`,
    "Check that the server can reach the certificate's issuer, and that the certificate is not revoked.",
  ]),
  "pdf-missing": fail("PDFs cannot be signed", ({ problem }) => [
    `No extract is issued while PDFs cannot be signed. At the start: ${problem}`,
    "Put the certificate and its key back, or correct the settings. Then restart the server.",
  ]),
  "file-missing": warn("a file named in the settings is missing", ({ problem }) => [
    `At the start: ${problem} Its copy from an earlier start is used.`,
    "Put the file back, or correct the settings. Then restart the server.",
  ]),
  "security-log-whole": pass(() => "The security log has lost no lines since the start."),
  "security-log-lost": fail("the security log has lost lines", ({ count }) => [
    `Lines missing from the security log: ${count}.`,
    "Check its disk and owner. Save the lines from the server's standard error, then restart it.",
  ]),
  "witness-cosigns": pass(({ about, count }) => `${about} has cosigned the log at size ${count}.`),
  "witness-waiting": unknown(({ about }) => [`${about} has not cosigned anything yet.`]),
  "witness-idle": unknown(({ about, time }) => [`${about} has had nothing to cosign since ${time}.`]),
  "witness-missing": toDo(() => [
    "No witness would notice an old copy or a fork of the log.",
    "Pair with another agency, in Administration, Partner agencies (docs/trust/witness.md#pair).",
  ]),
  "witness-silent": warn(
    "a witness does not cosign",
    ({ about, names = [], problem }) => [
      `${about} does not cosign (${problem}).`,
      `Ask the operator of ${names.join()}.`,
    ],
    afterHalfAnHour,
  ),
  "witness-forked": fail("a witness has seen another history", ({ about }) => [
    `${about} has seen a different history of this log.`,
    "Do not remove the witness. See docs/operate/restore.md#when-lost-entries-turn-up.",
  ]),
  "predecessors-missing": warn("earlier cosignatures are missing from proofs", () => [
    "This server lacks the cosignatures from before its log's restore, so earlier records may look backdated.",
    "Copy the folder predecessors into its data folder, from the server that was restored, or from a backup.",
  ]),
  "leader-present": pass(({ count, names = [] }) => `Servers running on this database: ${count}. ${names[0]} leads.`),
  "leader-missing": fail("no server leads", () => [
    "The servers cannot agree on a leader. Each does the periodic work itself, as far as the database lets it.",
    "Check that the database runs, and that no one locks or edits its table peer. The servers' logs say what fails.",
  ]),
  "anchors-final": pass(({ about, count }) => `${about} covers the log up to size ${count}.`),
  "anchors-waiting": unknown(({ about }) => [`${about} has no final anchor yet.`]),
  "anchors-missing": toDo(() => [
    "No independent ledger or authority confirms the log's age.",
    "Turn on time stamps at /admin (docs/trust/trust.md#turn-on-the-public-authorities), or add a ledger (docs/trust/ledgers.md).",
  ]),
  "anchors-failing": warn(
    "a ledger or time stamp authority fails",
    ({ about, problem }) => [`${about}: ${problem}`, "See attestry anchors, and docs/trust/ledgers.md."],
    afterHalfAnHour,
  ),
  "ledger-degraded": warn(
    "a node of a ledger cannot be used",
    ({ about, problem }) => [
      `${about} answers, but not all of its nodes are working. ${problem}`,
      "Start the node, or tell the member that runs it.",
    ],
    afterHalfAnHour, // a node's daily backup stops it for up to 20 minutes
  ),
  "anchors-overdue": warn(
    "an anchor is overdue",
    ({ about, problem }) => [
      `${about}: ${problem}`,
      "Run attestry status. If the ledger or authority works, find out who locks or edits the stored anchors.",
    ],
    { endsWithHigherCount: true },
  ),
  "fees-high": warn("a ledger's fees are above your limit", ({ about, problem }) => [
    `${about}: ${problem}`,
    "Anchors and register changes wait, and resume automatically when fees fall. To pay more, raise maxGasPrice in settings.yaml, and restart the server (docs/reference/ledgers-reference.md#fees).",
  ]),
  "ledger-rate-limit": warn(
    "a ledger's node limits the server's calls",
    ({ about, problem }) => [
      `${about}: ${problem}`,
      "Ask the node's provider for a higher rate limit, or anchor less often (docs/reference/ledgers-reference.md#use-several-nodes).",
    ],
    afterHalfAnHour,
  ),
  "funds-low": warn(
    "a ledger's account runs low",
    ({ about, count }) => [
      `${about}: at today's price, the account's funds may last only ${count} more days.`,
      "Send funds to the account that attestry status --json names for this ledger.",
    ],
    afterHalfAnHour,
  ),
  "notices-on": pass(({ names = [] }) => `The people on duty are told by ${names.join(" and ")}.`),
  "notices-untried": unknown(({ names = [] }) => [
    `No notice has been sent by ${names.join(" or ")} recently.`,
    "Run attestry notices test.",
  ]),
  "notices-missing": toDo(() => [
    "No one is told when stored data is tampered with, or a backup fails.",
    "Set up a mail server under notices in settings.yaml (docs/operate/operate.md#send-notices-by-email-or-webhook).",
  ]),
  "notices-stuck": fail("notices cannot be delivered", ({ problem }) => [
    `Notices cannot be delivered. ${problem}`,
    "Fix that, and run attestry notices test. The waiting notices are then sent.",
  ]),
  "ping-answered": pass(({ about }) => `${about} would notice if the server stopped responding.`),
  "ping-failed": warn(
    "the ping fails",
    ({ about, problem }) => [`The ping to ${about} failed: ${problem}`, "Check pingUrl in settings.yaml."],
    afterHalfAnHour,
  ),
};
