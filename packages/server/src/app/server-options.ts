/** The options of a notary with its HTTP server, and what the caller gets when it runs. */

import type { InvitationLink } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import type { Notary, NotaryOptions } from "@attestry/notary/internal/notary";
import type { OutboxDelays } from "@attestry/notary/internal/notices";
import type { PdfCertificate } from "@attestry/notary/internal/pades";
import type { Tls } from "@attestry/platform/internal/tls";
import type { StrangerLimits } from "@attestry/registers/internal/store";
import type { AppSettings } from "./app.ts";
import type { BackupPlan } from "./backup/backups.ts";
import type { HeartbeatTimes } from "./backup/writer/writer-watch.ts";
import type { MissingFile } from "./checks/process-checks.ts";
import type { CheckTimes, CheckWatch } from "./checks/watch-checks.ts";
import type { PublicTimeStampOptions } from "./public-time-stamps.ts";

export interface ServerOptions extends Omit<NotaryOptions, "agency" | "signPdf">, AppSettings, PublicTimeStampOptions {
  /** The address to listen on. Default 127.0.0.1. */
  readonly host?: string;
  /** Default 8080; 0 picks a free port. */
  readonly port?: number;
  /** Allows keys without a passphrase on an address that others can reach. */
  readonly noPassphrase?: boolean;
  /** The file of sign-ins and refusals; "-" is standard error. Default: `security.log` in the data folder. */
  readonly securityLog?: string | undefined;
  /** The certificate with which extracts and sealed certificates get a PAdES signature. */
  readonly pdfCertificate?: PdfCertificate | undefined;
  /** Why the certificate that the settings name could not be loaded. Nothing that it would sign is then issued. */
  readonly pdfProblem?: string | undefined;
  /** Files that the settings name, and that could not be read: the start uses their earlier copies. */
  readonly missingFiles?: readonly MissingFile[] | undefined;
  /** Seconds between automatic audits; without it, audits run only on request. */
  readonly auditEvery?: number;
  /** Where and when the notary backs itself up. */
  readonly backups?: BackupPlan | undefined;
  /** Without `backups`: other tools back the notary up, so the checks only warn of a missing backup. */
  readonly isBackupDeclined?: boolean | undefined;
  /** How often it shows in its backup that it runs, and how long a restored copy listens. Default: 20 and 90 seconds. */
  readonly heartbeatTimes?: HeartbeatTimes | undefined;
  /** How long notices are bundled, and how soon they are sent again. */
  readonly noticeTimes?: OutboxDelays;
  /** When the notary runs its checks. Default: a minute after the start, and then every five minutes. */
  readonly checkTimes?: CheckTimes;
  /** How long the first slowed refusal of a sign-in waits. Default: a second. */
  readonly failedSignInDelayMs?: number;
  /** An address that is requested after each run of the checks, unless a failure cannot be told to anybody. */
  readonly pingUrl?: string | undefined;
  /** Allows a start with settings that end passkeys, or another way to sign in. */
  readonly acceptLockOut?: boolean | undefined;
  /** Private networks that the registers may send alerts to, besides the internet: IP addresses or CIDR ranges. */
  readonly alertNetworks?: readonly string[];
  /** The folder in which each feed may have a folder for its exports. Without it, exports must be sent. */
  readonly feedsFolder?: string | undefined;
  /** Limits on the data that strangers may store in the registers; default: docs/reference/limits.md. */
  readonly strangerLimits?: StrangerLimits;
  /**
   * Which of the shipped registers the office keeps; default: all three. A register that has been used, or was made
   * from a rule file, exists whether it is listed or not.
   */
  readonly registers?: readonly string[] | undefined;
  /** Registers, such as "land", whose steps must also be accepted by the first ledger that is set up for registers. */
  readonly ledgerRegisters?: readonly string[] | undefined;
  /**
   * Allows a start with a new public address, or with a register's first ledger, although that ends the pending
   * applications.
   */
  readonly endPendingApplications?: boolean | undefined;
  /**
   * Called when the notary starts again within its process, as a successor. It makes the ledgers anew, since each can be
   * opened once, and reads again what may have changed since the first start.
   */
  readonly reload?: () => Promise<Partial<ServerOptions>>;
  /** Allows starting on a data folder of `attestry demo`, which is otherwise refused. It has no other effect. */
  readonly isDemo?: boolean;
  /** Milliseconds that running requests have to finish when the server stops. Default 10,000. */
  readonly stopTimeout?: number;
}

export interface RunningServer {
  /** The server's address, such as `http://127.0.0.1:8080`. */
  readonly url: string;
  readonly notary: Notary;
  /** For reading and changing declared collections. */
  readonly access: Pick<AccessControl, "actions" | "people" | "sessions" | "sources">;
  /** The list of checks. */
  readonly checks: Pick<CheckWatch, "list" | "run">;
  /** Why the notary has no registers; undefined if it has them. */
  readonly registersProblem: string | undefined;
  /** The bucket or container with the stored files; undefined if they are in the data folder or the database. */
  readonly objectStoreName: string | undefined;
  /** Warnings for the operator about this start. */
  readonly warnings: readonly string[];
  /** Creates a link that opens the portal as the local administrator; valid once, for ten minutes. */
  makePortalLink(): string;
  /**
   * Invites an administrator, who gives their own name if there is none here. A repetition replaces the link.
   * @param invitation `address` counts if the notary has no public one; default: where it listens
   * @throws POLICY_PASSKEY_ADDRESS; as `People.invite`
   */
  inviteAdministrator(invitation?: {
    readonly name?: string | undefined;
    readonly address?: string | undefined;
  }): Promise<InvitationLink>;
  /** Uses another certificate for new connections. @throws USAGE, MALFORMED_CERTIFICATE; nothing changes then */
  replaceTls(tls: Tls): void;
  /** Tells the checks why renewed files could not be read. They warn of it until `replaceTls` succeeds. */
  noteTlsRefusal(problem: string): void;
  /** Resolves to the error if the notary has stopped to become a successor, and could not start again. */
  readonly failure: Promise<Error>;
  /** Accepts no new requests, answers running ones, closes the log. */
  close(): Promise<void>;
}
