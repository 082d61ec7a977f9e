/** For tests: claims that only the notary may sign, plain and in disguise, and claims that resemble them but are free. */
import { handOverKind, type StatementClaims } from "../src/index.ts";

const hash = new Uint8Array(32);

export const notarysClaims: readonly Partial<StatementClaims>[] = [
  ...[
    "register:land/4711",
    "register:land",
    "register:*",
    "Certificate of entry 7",
    "administration",
    "clock",
    "current-state",
    handOverKind.subject,
    "log-keys",
    "predecessor",
    "register names",
    "registers adopted",
    "registers' secret",
    "subscriptions sealed",
    "REGISTER:land/4711",
    " register :land/4711",
    "reg1ster:land/4711",
    "régister:land/4711",
    "r\u0435gister:land/4711",
    "register\uff1aland/4711",
    "register\ua789land/4711",
    "regis\ufe0fter:land/4711",
  ].map((subject) => ({ subject })),
  ...[
    "application/vnd.attestry.custody+cbor",
    "application/vnd.attestry-map-root",
    "Application/VND.Attestry.register-step+cbor",
    "application/vnd.attestry.guard-scan+json; v=2",
  ].map((contentType) => ({ contentType })),
  { also: ["ni:///sha-256;x"] },
  { facts: [{ name: hash, value: hash }] },
  { mapRoot: { ownKeys: [], registers: [] } },
  { extract: { register: "land", record: "4711", version: 1, step: hash } },
  { subject: "register:land/4711", relation: { kind: "supersedes", target: hash, reason: "sold" } },
  { subject: "register:land/4711", relation: { kind: "revokes", target: hash, reason: "sold" } },
];

export const freeClaims: readonly Partial<StatementClaims>[] = [
  { subject: "register of deeds 4711" },
  { subject: "my register:4711" },
  { subject: "clock 7" },
  { subject: "Administration" },
  { subject: "guardian:7" },
  { contentType: "application/dc+sd-jwt" },
  { contentType: "text/vnd.attestry.manifest" },
];
