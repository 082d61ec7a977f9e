/** Whether a birth certificate is issued for the record version that this step creates. */
export function isCertifyStep(register: string, step: string): boolean {
  return register === "births" && /^certify(-|$)/.test(step);
}
