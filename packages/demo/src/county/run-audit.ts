/** The county's auditor runs an audit, as on the portal's page. */
import { type AuditFinding, createAccessClient } from "@attestry/core/client";
import { describeFinding } from "@attestry/core/internal/audit";
import { poll } from "@attestry/core/internal/every";
import type { CommandLine, DemoContext } from "../stage/demo-context.ts";
import { formatScriptCall } from "../stage/shell-scripts.ts";
import { signIn } from "./passkeys.ts";

/**
 * @returns the findings, with the values that differ
 * @throws if the audit stops before its end; UNAVAILABLE_SERVER while the notary is stopped
 */
export async function runAudit(context: DemoContext): Promise<readonly AuditFinding[]> {
  const access = createAccessClient(await signIn(context, "auditor"));
  const waitForEnd = (): Promise<unknown> => poll(access.audit, ({ running }) => running === undefined, 200);
  await waitForEnd(); // an audit that is running may be past the visitor's edit already
  await access.startAudit();
  await waitForEnd();
  const { last } = await access.audit({ withValues: true });
  if (last?.problem !== undefined) throw new Error(`The audit has stopped: ${last.problem.message}`);
  return last?.named ?? [];
}

/** `attestry audit` shows no values of records, since nobody is signed in. So the demo has this command of its own. */
export function createAuditCommand(context: DemoContext): CommandLine {
  return {
    text: formatScriptCall("notary", "audit"),
    async run() {
      await context.office.waitUntilFilled(); // the auditor is hired then
      const findings = await runAudit(context);
      const printed = findings.flatMap(formatFinding).join("\n") || "The audit finds no inconsistencies.";
      return { code: findings.length === 0 ? 0 : 1, printed, value: { findings } };
    },
  };
}

function formatFinding(finding: AuditFinding): string[] {
  const { title, text, differences } = describeFinding(finding, "en");
  const valueLines = differences.flatMap(({ field, values }) => [
    `  ${field}`,
    ...values.map((value) => `    ${value.label}: ${value.text}`),
  ]);
  return [`${title}: ${text}`, ...valueLines];
}
