/** `@attestry/server/make-folder`, a released import path. */
export * from "@attestry/platform/internal/make-folder";
