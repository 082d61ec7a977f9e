/**
 * What a rule file means if it lacks the member `visibility`, `certificates` or `ordersFrom`. Rule files from before those members are
 * in logs for good, so `defaults.json` has what they meant, by register.
 */
import type { Rules } from "../register-rules.ts";
import { hidesLink } from "../sealing.ts";
import defaults from "./defaults.json" with { type: "json" };

interface RegisterDefaults {
  readonly visibility: { readonly officers: readonly string[]; readonly public?: readonly string[] };
  readonly certified?: readonly string[];
}

function defaultsOf(register: string): RegisterDefaults | undefined {
  const { "*": _, ...byRegister } = defaults;
  return new Map<string, RegisterDefaults>(Object.entries(byRegister)).get(register);
}

/** The default of `Rules.ordersFrom`. */
export const courtRegister: string = defaults["*"].ordersFrom;

const withoutValues = ["all but values"];

/** In a register that `defaults.json` does not list, nothing is public. */
export function defaultVisibility({
  register,
  officials,
  steps,
}: Pick<Rules, "register" | "officials" | "steps">): object {
  const { visibility } = defaultsOf(register) ?? {};
  // If a step that hides a link was added to the rule file, the register is not public, whatever its name.
  const isAltered = visibility?.public !== undefined && Object.values(steps).some(hidesLink);
  if (visibility !== undefined && !isAltered) return visibility;
  return {
    recordParties: withoutValues,
    offices: Object.fromEntries(Object.keys(officials).map((office) => [office, withoutValues])),
    officers: ["all"],
    auditors: ["all"],
    applicationParties: ["field", "names"],
  };
}

/**
 * The steps called `certify` or `certify-…` give their signers a certificate of the declared fields. For `births`,
 * `defaults.json` lists the fields. An imported record's certificate also has its `date-of-registration`.
 */
export function defaultCertificates({ register, steps, fields }: Pick<Rules, "register" | "steps" | "fields">): object {
  const certifyingSteps = Object.keys(steps).filter((step) => /^certify(-|$)/.test(step));
  const certifiedFields = defaultsOf(register)?.certified ?? Object.keys(fields);
  return certifyingSteps.length === 0
    ? {}
    : { certificate: { steps: certifyingSteps, fields: certifiedFields, for: "signers" } };
}
