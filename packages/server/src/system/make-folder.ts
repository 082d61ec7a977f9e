/** `@attestry/server/make-folder`: the released address of `makeFolder`. */
export { makeFolder } from "@attestry/files";
