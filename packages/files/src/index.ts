/** `@attestry/files`: atomic writes and durable folders. It imports only Node, and throws the system's errors. */
export { type AtomicOptions, writeAtomically, writeAtomicallySync } from "./atomic.ts";
export { makeFolder, syncFolder, syncFolderSync } from "./folder.ts";
