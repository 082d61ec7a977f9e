/**
 * Ids of stored objects: 16 random bytes as base32 (RFC 4648 §6) in lower case without padding. They reveal nothing
 * about the record and are safe in file names, table keys and addresses.
 */
import { randomBytes } from "node:crypto";
import { AttestryError } from "@attestry/core";

const alphabet = "abcdefghijklmnopqrstuvwxyz234567";

/** A new id of 26 characters; never derived from user input. */
export function newObjectId(): string {
  let bits = BigInt(`0x${randomBytes(16).toString("hex")}`) << 2n; // 128 bits fill 25 characters and 3 bits of the last
  let id = "";
  for (let i = 0; i < 26; i += 1) {
    id = alphabet.charAt(Number(bits & 31n)) + id;
    bits >>= 5n;
  }
  return id;
}

/** RFC 4648 §3.5: the two unused bits of the last character are zero, so that each id has one spelling. */
export const isObjectId = (text: string): boolean => /^[a-z2-7]{25}[aeimquy4]$/.test(text);

/** Returns the text if it has the form of an object's id. @throws MALFORMED_REQUEST */
export function parseObjectId(text: string): string {
  if (!isObjectId(text)) throw new AttestryError("MALFORMED_REQUEST", "This is not the id of a stored object.");
  return text;
}
