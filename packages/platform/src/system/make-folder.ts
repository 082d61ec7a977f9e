/** `@attestry/server/make-folder`: the released import path of `makeFolder`. */
export { makeFolder } from "@attestry/files";
