/** Errors of reading a file for which the system has no code. They have the same form as the system's. */
export const notAFile = "NOT_A_FILE";
export const fileChanged = "FILE_CHANGED";

export function fault(code: string): Error {
  return Object.assign(new Error(code), { code });
}
