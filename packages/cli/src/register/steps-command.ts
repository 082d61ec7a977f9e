/** `attestry register steps`: shows what each step of a register may change, and who must approve it. */
import { AttestryError } from "@attestry/core";
import { opensOriginal, ordinaryStepsOf, sealsOriginal } from "@attestry/core/internal/register";
import { parseRules, type Rules, type StepRule } from "@attestry/core/register";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { addAdministratorOptions } from "../settings/administrator-token.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { addRegisterOptions, createReaderClient, type RegisterOptions } from "./register-client.ts";

export function addSteps(command: Command): void {
  const steps = addAdministratorOptions(addRegisterOptions(command.command("steps"))).argument(
    "[step]",
    "show only this change type",
  );
  steps.description("Lists a register's change types, what each one does, and whose approval it needs.");
  addExamplesHelp(steps, { "attestry register steps land transfer": "who must sign a transfer" });
  setAction<RegisterOptions>(steps, async ({ output }, options, register, step) => {
    const rules = parseRules((await createReaderClient(options).rules(register as string)).text);
    return showSteps(rules, step as string | undefined, output);
  });
}

function showSteps(rules: Rules, name: string | undefined, output: Output): ExitCode {
  const steps = ordinaryStepsOf(rules);
  const selectedSteps = steps.filter(([stepName]) => name === undefined || stepName === name);
  if (selectedSteps.length === 0)
    throw new AttestryError(
      "USAGE",
      `The register has no change type "${name}". It has ${steps.map(([step]) => step).join(", ")}.`,
    );
  output.printJson({ steps: selectedSteps.map(([step, rule]) => ({ step, ...rule })) });
  for (const [step, rule] of selectedSteps) {
    output.line(output.style("bold", sanitize(step)));
    for (const line of describeStepRule(rule)) output.line(`  ${sanitize(line)}`);
  }
  return 0;
}

function describeStepRule(rule: StepRule): string[] {
  const { from, to, needs, change, instrument, notice, days, ground } = rule;
  const groundLabel = sealsOriginal(rule) || opensOriginal(rule) ? "effect" : "without the adversely affected parties";
  const createsRecord = from.includes("none");
  return [
    `${createsRecord ? "opens a record" : `from ${from.join(" or ")}`}${to === undefined ? "" : `, then ${to}`}`,
    `approved by: ${formatNeeds(needs)}`,
    `may: ${change.length === 0 ? "change nothing" : change.join(", ")}`,
    ...(instrument ? ["requires a document: --instrument FILE"] : []),
    ...(notice > 0 ? [`anyone may object for ${notice} working days`] : []),
    ...(ground === undefined ? [] : [`${groundLabel}: ${ground}`]),
    `${days} working days to collect the approvals`,
  ];
}

export function formatNeeds(needs: StepRule["needs"]): string {
  return needs.map((alternatives) => alternatives.join(" or ")).join(", ");
}
