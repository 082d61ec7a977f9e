/**
 * The security log: sign-ins, refusals and grants, one JSON object a line, whatever the level of the ordinary logger
 * (NIST SP 800-53 AU-2, AU-3). The file is opened for each line, so it can be rotated at any time.
 */

import { closeSync, fstatSync, ftruncateSync, openSync, writeFileSync } from "node:fs";
import { AttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import type { Logger } from "pino";
import { describeSystemError } from "../system/system-reason.ts";

/** The administrative actions that give or take access. Each is an event of the same name. */
export const grantEvents = [
  "staff-invited",
  "staff-joined",
  "staff-roles-changed",
  "staff-passkey-reset",
  "staff-left",
  "staff-readmitted",
  "token-added",
  "token-taken-over",
  "token-revoked",
  "admin-token-replaced",
  "device-invited",
  "issuer-added",
  "issuer-revoked",
  "officials-appointed",
] as const;

/** A security event. It never contains a secret, a body or a query. */
export interface SecurityEvent {
  readonly event:
    | (typeof grantEvents)[number]
    | "started"
    | "stopped"
    | "signed-in"
    | "signed-out"
    | "sign-in-slowed"
    | "authenticated"
    | "name-tried"
    | `recovery-${"address-given" | "key-signed" | "approved" | "announced" | "objected" | "acknowledged"}`
    | "office-recovered"
    | "refused"
    | "more-refused"
    | "tls-refused"
    | "tls-replaced";
  readonly ip?: string | undefined;
  readonly [detail: string]: unknown;
}

export interface SecurityLog {
  /** Never throws: a line that cannot be written goes to the ordinary logger, as an error. */
  write(event: SecurityEvent): void;
  /** Lines that could not be written since the start. */
  readonly failedLineCount: number;
  close(): void;
}

/**
 * How many refusals a minute get their own line: per client, and in total. The rest are only counted, so anonymous
 * clients cannot fill the disk.
 */
const maxLinesPerMinute = { perClient: 60, total: 300 };

/**
 * @param path The file, or "-" for standard error. A function is asked for each line.
 * @throws USAGE_FILE when the file cannot be opened, unless the disk is full or this is an installed service
 */
export function openSecurityLog(path: string | (() => string), logger: Logger): SecurityLog {
  const getPath = typeof path === "string" ? () => path : path;
  // An installed service skips this check, because its installation has already tried the path. A network share that is
  // down now must not keep the service from starting.
  if (!process.env["ATTESTRY_SERVICE"]) checkWritable(getPath());
  let failedLineCount = 0;
  let linesThisMinute = 0;
  /** This minute's refusals by client. The key `undefined` counts the clients that came after the overall limit. */
  const countsByClient = new Map<string | undefined, { loggedCount: number; suppressedCount: number }>();

  function append(event: SecurityEvent): void {
    try {
      appendLine(getPath(), `${JSON.stringify({ time: new Date().toISOString(), ...event })}\n`);
    } catch (error) {
      failedLineCount += 1;
      logger.error({ ...event, problem: describeSystemError(error) }, "the security log could not be written");
    }
  }

  function endMinute(): void {
    for (const [ip, { suppressedCount }] of countsByClient)
      if (suppressedCount > 0) append({ event: "more-refused", ip, count: suppressedCount });
    countsByClient.clear();
    linesThisMinute = 0;
  }

  function tryCountLine(ip: string | undefined): boolean {
    const clientKey = linesThisMinute < maxLinesPerMinute.total || countsByClient.has(ip) ? ip : undefined;
    const counts = countsByClient.get(clientKey) ?? { loggedCount: 0, suppressedCount: 0 };
    countsByClient.set(clientKey, counts);
    const isWithinLimit = linesThisMinute < maxLinesPerMinute.total && counts.loggedCount < maxLinesPerMinute.perClient;
    if (isWithinLimit) {
      counts.loggedCount += 1;
      linesThisMinute += 1;
    } else counts.suppressedCount += 1;
    return isWithinLimit;
  }

  const timer = runEvery("counting refused requests", 60_000, endMinute);
  append({ event: "started" });
  return {
    write(event: SecurityEvent): void {
      if (event.event !== "refused" || tryCountLine(event.ip)) append(event);
    },
    get failedLineCount(): number {
      return failedLineCount;
    },
    close(): void {
      void timer.stop();
      endMinute();
      append({ event: "stopped" });
    },
  };
}

function checkWritable(path: string): void {
  try {
    appendLine(path, "");
  } catch (cause) {
    if (["ENOSPC", "EDQUOT"].includes(String((cause as NodeJS.ErrnoException).code))) return;
    const message = `The security log ${path} cannot be written: ${describeSystemError(cause)}. Name another: --security-log FILE.`;
    throw new AttestryError("USAGE_FILE", message, { cause });
  }
}

/** If the write fails, the partial line is removed from the file, since it would corrupt the next line. */
function appendLine(path: string, line: string): void {
  if (path === "-") return void writeFileSync(2, line);
  const file = openSync(path, "a", 0o600);
  const sizeBefore = fstatSync(file).size;
  try {
    writeFileSync(file, line);
  } catch (error) {
    if (fstatSync(file).size > sizeBefore) ftruncateSync(file, sizeBefore);
    throw error;
  } finally {
    closeSync(file);
  }
}
