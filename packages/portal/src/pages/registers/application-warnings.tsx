/** Warnings to check before approving an application. */
import type { ApplicationWarning } from "@attestry/core/client";
import type { VNode } from "preact";
import { Alert } from "../../parts/alert.tsx";
import { Icon } from "../../parts/icons.tsx";
import { Time } from "../../parts/time.tsx";
import { recordHref } from "./register-hrefs.ts";
import type { Terms } from "./terms.ts";

export interface ApplicationWarningsProps {
  readonly terms: Terms;
  readonly register: string;
  readonly warnings: readonly ApplicationWarning[];
  /** The deadline for approvals. */
  readonly deadline: string | undefined;
  /** The applicant's code, for comparison with their device. */
  readonly applicantCode?: string | undefined;
}

export function ApplicationWarnings({
  terms,
  register,
  warnings,
  deadline,
  applicantCode,
}: ApplicationWarningsProps): VNode {
  return (
    <>
      {warnings.map(({ code, message, records = [] }) => (
        <p key={message} class="warned">
          <Icon name="warning" size={20} />
          <span>
            {Object.hasOwn(terms.warnings, code) ? terms.warnings[code] : message}
            {records.map((record) => (
              <>
                {" "}
                <a key={record} href={recordHref(register, record)}>
                  {record}
                </a>
              </>
            ))}
            {code === "DUPLICATE" && records.length === 0 && <> {terms.askWhich}</>}
            {code === "IDENTITY" && applicantCode !== undefined && <> {terms.compareCode(applicantCode)}</>}
            {code === "RUNS_OUT" && deadline !== undefined && (
              <>
                {" "}
                <Time at={deadline} isDateOnly />
              </>
            )}
          </span>
        </p>
      ))}
    </>
  );
}

interface OfficialNameWarningsProps {
  readonly terms: Terms;
  /** The officials who have the name of a party to the application. */
  readonly names: readonly string[] | undefined;
}

export function OfficialNameWarnings({ terms, names = [] }: OfficialNameWarningsProps): VNode {
  return (
    <>
      {names.map((name) => (
        <Alert key={name} tone="warning" isStatic text={terms.officialName(name)} />
      ))}
    </>
  );
}
