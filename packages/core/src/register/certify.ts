/** Whether a birth certificate is issued for the version of a record that this step makes. */
export function isCertifyStep(register: string, step: string): boolean {
  return register === "births" && /^certify(-|$)/.test(step);
}
