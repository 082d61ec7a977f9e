/** The operating system's error codes, in words. */
const reasons: Readonly<Record<string, string>> = {
  EACCES: "permission denied",
  EPERM: "permission denied",
  EROFS: "the disk is read-only",
  ENOSPC: "the disk is full",
  EDQUOT: "the disk quota is used up",
  EEXIST: "a file of that name exists",
  ENOTDIR: "a part of the path is a file",
  ENOENT: "the system does not allow new files there",
};

/** Why the system refused, as the end of a sentence; the error's code if there is no text for it. */
export function describeSystemError(error: unknown): string {
  const code = (error as NodeJS.ErrnoException | undefined)?.code;
  return (code === undefined ? undefined : reasons[code]) ?? code ?? "unknown reason";
}
