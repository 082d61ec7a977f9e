/** Turns a mismatch's description into codes, so that the portal can name the item in the reader's language. */
import type { Alarm } from "@attestry/core/client";

type Item = NonNullable<Alarm["item"]>;

/** The first pattern that matches gives the kind, and its capture group gives the id. */
type Patterns = readonly (readonly [Item["kind"], RegExp])[];

const inRegister: Patterns = [
  ["subscription", /^the subscriptions? (?:to all events|(?:to record )?(.+))$/],
  ["record", /(?:^| )record (.+)$/],
  ["parcel", /(?:^| )parcel (.+)$/],
  ["application", /(?:^| )application (.+)$/],
  ["order", /^order (.+)$/],
  ["rules", /rules$/],
  ["other", /^/],
];

const elsewhere: Patterns = [
  ["object", /^the (?:stored record|label|custody events of) (.+)$/],
  ["upload", /^the upload (.+)$/],
  ["class", /^the record class (.+)$/],
  ["issuer", /^the (?:issuer|certificate chain) (.+)$/],
  ["token", /^(?:the (?:token|certificate) (.+)$|a token )/],
  ["session", /^a session$/],
  ["code", /^an enrollment code$/],
  ["subscription", /^a subscription /],
  ["anchor", /^the anchor of size (\d+) /],
  ["entry", /entry (\d+)$/],
  ["index", /index|^the map /],
  ["other", /^/],
];

/** @param what a mismatch's description, such as `record 4711 of the register "land"` */
export function itemOf(what: string): Item {
  const [, part = what, register] = /^(.*) of the register "(.*)"$/.exec(what) ?? [];
  const patterns = register === undefined ? elsewhere : inRegister;
  const [kind = "other", pattern] = patterns.find(([, one]) => one.test(part)) ?? [];
  const id = pattern?.exec(part)?.[1];
  return { kind, ...(id !== undefined && { id }), ...(register !== undefined && { register }) };
}
