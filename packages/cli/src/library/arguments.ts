/** Checks the library's arguments at run time, for callers without a type checker. */

import { AttestryError, type Signer } from "@attestry/core";
import { anyObject, type Schema, v } from "@attestry/core/internal/schema";

/** @throws USAGE */
export function checkString(value: unknown, name: string): void {
  if (typeof value !== "string" || value === "")
    throw new AttestryError("USAGE", `${name} must be a non-empty string.`);
  checkNoPrivateKey(value, name);
}

/** A later error would repeat the value as a path that does not exist, and programs log their errors. @throws USAGE */
export function checkNoPrivateKey(value: unknown, name: string): void {
  if (typeof value === "string" && value.includes("PRIVATE KEY-----"))
    throw new AttestryError("USAGE", `${name} is the text of a private key. Give a key as the path of its file.`);
}

/** @throws USAGE */
export function checkPathOrBytes(value: unknown, name: string): void {
  if (!(value instanceof Uint8Array) && (typeof value !== "string" || value === ""))
    throw new AttestryError(
      "USAGE",
      `${name} must be a non-empty string with its path, or a Uint8Array with its bytes.`,
    );
  checkNoPrivateKey(value, name);
}

/** Refuses the options that are only about files on a disk. @throws USAGE */
export function checkNoFileOptions(options: { readonly out?: unknown; readonly force?: unknown }): void {
  if (options.out !== undefined || options.force)
    throw new AttestryError("USAGE", "The options out and force require a path. For bytes, nothing is written.");
}

/** The key in a call's options. @throws USAGE */
export function requireKey(options: { readonly key?: Signer | undefined } | undefined): Signer {
  if (typeof options?.key?.sign === "function") return options.key;
  throw new AttestryError("USAGE", 'The option key must be a loaded key: { key: await loadKey("key.pem") }');
}

/** Drops the options that are undefined, since they count as not given. */
export function omitUndefined<T extends object>(options: T): { [Name in keyof T]?: Exclude<T[Name], undefined> } {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)) as never;
}

/**
 * Refuses an option that the call does not have: a misspelled `store` or `trust` must not go unnoticed. The compiler
 * checks that `optionKinds` is complete.
 * @throws USAGE
 */
export function checkOptions<T extends object>(options: T, optionKinds: Readonly<Record<keyof T, OptionKind>>): void {
  if (typeof options !== "object" || options === null)
    throw new AttestryError("USAGE", "The options must be an object.");
  checkHasMembers(options, "The options");
  for (const [name, value] of Object.entries(omitUndefined(options))) {
    if (!Object.hasOwn(optionKinds, name))
      throw new AttestryError(
        "USAGE",
        `There is no option "${name}". This call takes ${Object.keys(optionKinds).join(", ")}.`,
      );
    const kind = optionKinds[name as keyof T];
    if (!v.is(schemaByKind[kind], value))
      throw new AttestryError("USAGE", `The option ${name} must be of type ${kind}.`);
    checkHasMembers(value, `The option ${name}`);
    if (name !== "passphrase") checkNoPrivateKey(value, `The option ${name}`);
    // The runtime's error for such a header has the token in it.
    if (name === "token" && /[\0\r\n]/.test(String(value).trimEnd()))
      throw new AttestryError("USAGE", "The option token has several lines. Give only the token itself.");
  }
}

/** A promise and a Map have no members of their own, so they would pass for an empty object. @throws USAGE */
function checkHasMembers(value: unknown, name: string): void {
  if (value instanceof Promise) throw new AttestryError("USAGE", `${name} must not be a promise. Add await.`);
  if (value instanceof Map) throw new AttestryError("USAGE", `${name} must not be a Map. Use Object.fromEntries.`);
}

type OptionKind = "string" | "boolean" | "number" | "object" | "string[]" | "string or object" | "string or Uint8Array";

const schemaByKind: Readonly<Record<OptionKind, Schema<unknown>>> = {
  string: v.string(),
  boolean: v.boolean(),
  number: v.number(),
  object: anyObject,
  "string[]": v.array(v.string()),
  "string or Uint8Array": v.union([
    v.string(),
    v.pipe(
      v.unknown(),
      v.check((value) => value instanceof Uint8Array),
    ),
  ]),
  "string or object": v.union([v.string(), anyObject]),
};

export const notaryOptionKinds = { server: "string", data: "string" } as const;

/** The options of every call that signs files. */
export const signingOptionKinds = {
  server: "string",
  data: "string",
  key: "object",
  subject: "string",
  issuer: "string",
  chain: "string",
  out: "string",
  force: "boolean",
  addPage: "boolean",
} as const;
