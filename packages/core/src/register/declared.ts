/** Whether a record is a birth that has been declared, and still needs the step `register`. */
export function isDeclared({ register, state }: { readonly register: string; readonly state: string }): boolean {
  return register === "births" && state === "declared";
}
