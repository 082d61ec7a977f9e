/** JSON schemas of the routes for programs. They take what other languages' libraries write by default. */

import { AttestryError } from "@attestry/core";
import { endReasons } from "@attestry/core/internal/proofs";
import { formatSize, noExtraProperties, oneOf, timeSchema, uintSchema } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyReply, FastifyRequest, HookHandlerDoneFunction } from "fastify";
import type { TString } from "typebox";
import { Type } from "typebox";
import { eventTypes } from "../event-feeds.ts";

const MiB = 1024 * 1024;
export const apiClientLimits = {
  maxBatchFiles: 1000,
  maxPdfBytes: 20 * MiB,
  maxPdfBodyBytes: 28 * MiB,
  maxProofBodyBytes: 2 * MiB,
} as const;
export const pdfLimitNote: string = `The PDF itself has at most ${formatSize(apiClientLimits.maxPdfBytes)}.`;

const textSchema = (description: string, example: string): TString =>
  Type.String({ minLength: 1, maxLength: 512, description, examples: [example] });
const base64Schema = (contentName: string): TString =>
  Type.String({ minLength: 1, description: `${contentName}, in base64` });

const sha256 = Type.String({
  pattern: "^[0-9a-fA-F]{64}$",
  description: "the file's SHA-256, as 64 hexadecimal digits",
  examples: ["2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae"],
});
const subject = Type.Optional(textSchema("Your record number. It is public for good, so never a name.", "2026-17"));
const contentType = Type.Optional(textSchema("The file's media type", "application/pdf"));
const reason = textSchema("Why. It is public for good, so never a name.", "issued in error");
const entry = { ...uintSchema, description: "The entry's number in the log", examples: [17] };
const original = Type.Optional({
  ...sha256,
  description: "For a PDF that got a signature or a printed URL: its SHA-256 before that",
});
const flags = {
  revive: Type.Optional(Type.Boolean({ description: "Put content back in force that you have revoked or replaced" })),
  force: Type.Optional(Type.Boolean({ description: "The same as `revive`" })),
  addPage: Type.Optional(Type.Boolean({ description: "Add a file to a record number that has another file of yours" })),
  all: Type.Optional(Type.Boolean({ description: "Also end this content under your other record numbers" })),
  only: Type.Optional(Type.Boolean({ description: "End only this entry" })),
  hasNoProofInside: Type.Optional(
    Type.Boolean({
      description:
        "You know that the file holds no other proof, for example because your program created it. " +
        "Otherwise a hash shows that a file is in force only if the file was registered as audio, video, an image or text.",
    }),
  ),
};
const { revive, force, addPage, all, only, hasNoProofInside } = flags;
const proof = base64Schema("The proof file");
const pdf = base64Schema("The PDF");

export const notarizeBody = Type.Object(
  { sha256, subject, contentType, original, revive, force, addPage },
  { title: "NotarizeRequest", ...noExtraProperties },
);
export const batchBody = Type.Object(
  { files: Type.Array(notarizeBody, { minItems: 1, maxItems: apiClientLimits.maxBatchFiles }) },
  { title: "NotarizeBatchRequest", ...noExtraProperties },
);

export const revokeBody = Type.Object({ entry, reason, all, only }, { title: "RevokeRequest", ...noExtraProperties });
export const supersedeBody = Type.Object(
  { entry, reason, sha256, contentType, revive, force, all, only },
  { title: "SupersedeRequest", ...noExtraProperties },
);
export const sealBody = Type.Object({ pdf, subject, revive, addPage }, { title: "SealRequest", ...noExtraProperties });

const entryList = (description: string) => Type.Optional(Type.Array(uintSchema, { description }));
export const notarizedSchema = Type.Object(
  {
    entry,
    proof,
    alsoEnded: entryList("After a revocation or replacement: your other entries that it has ended, if any"),
    stillInForce: entryList(
      "After a revocation or replacement: your entries of that content or record number that stay in force, if any",
    ),
  },
  { title: "Notarized" },
);
export const sealedPdfSchema = Type.Object({ entry, proof, pdf: base64Schema("The sealed PDF") }, { title: "Sealed" });
const refusalSchema = Type.Object({ code: Type.String(), detail: Type.String() }, { title: "Refusal" });
export const batchResultSchema = Type.Object(
  { entry: Type.Optional(entry), proof: Type.Optional(proof), error: Type.Optional(refusalSchema) },
  { title: "BatchResult", description: "Either `entry` and `proof`, or `error`" },
);
export const batchResultsSchema = Type.Object({ results: Type.Array(batchResultSchema) }, { title: "NotarizedBatch" });

export const idempotencyHeader = Type.Object({
  "Idempotency-Key": Type.Optional(
    Type.String({
      description:
        "Up to 255 characters. The same key with the same body gives the same entry, and with another body 409.",
    }),
  ),
});

/** @throws MALFORMED_REQUEST */
export function readIdempotencyKey({ headers }: FastifyRequest): string | undefined {
  const key = headers["idempotency-key"];
  if (key === undefined || (typeof key === "string" && /^.{1,255}$/.test(key))) return key;
  throw new AttestryError("MALFORMED_REQUEST", "Idempotency-Key takes 1 to 255 characters, such as a UUID.");
}

export const verifyBody = Type.Object(
  { sha256, proof: Type.Optional(proof), hasNoProofInside },
  { title: "VerifyRequest", ...noExtraProperties },
);
export const verifyPdfBody = Type.Object(
  { pdf, proof: Type.Optional(proof) },
  { title: "VerifyPdfRequest", ...noExtraProperties },
);

const allowsExtraMembers = { additionalProperties: true } as const;

const optionalText = Type.Optional(Type.String());
const signerSchema = (title: string) =>
  Type.Object(
    {
      role: Type.String(),
      name: optionalText,
      isKeyHeld: Type.Optional(Type.Boolean()),
      capacity: Type.Optional(
        Type.String({ description: "Absent for the author; `copy` if the agency only made a copy" }),
      ),
      voidedBy: Type.Optional(
        Type.String({ description: "The recorded order by which a court has struck the instrument" }),
      ),
    },
    { title, ...allowsExtraMembers },
  );

/** The members of the report that most programs read. docs/reference/verdicts.md has the others. */
export const verdictSchema = Type.Object(
  {
    isReliable: Type.Boolean({ description: "The answer: the file was checked, and you may rely on it" }),
    verdict: {
      ...oneOf([
        "verified",
        "altered",
        "not_found",
        "superseded",
        "revoked",
        "issuer_revoked",
        "untrusted",
        "invalid",
        "incomplete",
      ]),
      description: "What the proof shows. A `verified` file may still have ended",
      examples: ["verified"],
    },
    standing: Type.Object(
      {
        state: { ...oneOf(["in_force", "ended", "disputed", "unknown"]), examples: ["in_force"] },
        reason: Type.Optional(Type.String({ description: `If it is ended or disputed: ${endReasons.join(", ")}` })),
        at: Type.Optional(timeSchema),
        by: optionalText,
        instrument: Type.Optional(Type.String({ description: "The recorded release, or court order" })),
        note: Type.Optional(Type.String({ description: "The words of the signer who withdrew it" })),
        isMistake: Type.Optional(Type.Boolean({ description: "The agency recorded it in error" })),
        changedInstruments: Type.Optional(
          Type.Array(Type.Object({ register: Type.String(), number: Type.String() }, allowsExtraMembers), {
            description: "Set if an extract's list of instruments is out of date: those that are new or changed since",
          }),
        ),
        lastDay: optionalText,
        cause: Type.Optional(Type.String({ description: "Why it is unknown" })),
        isOnRecord: Type.Optional(
          Type.Literal(true, {
            description: "It is a recorded instrument, which proves neither ownership nor validity",
          }),
        ),
        laterInstruments: Type.Optional(
          Type.Array(Type.Object({ number: Type.String() }, allowsExtraMembers), {
            description: "The recorded instruments that refer to it, as in `RecordStanding`",
          }),
        ),
      },
      {
        title: "Standing",
        description: "Whether the file is in force today, or why that is not known",
        ...allowsExtraMembers,
      },
    ),
    summary: Type.String({ description: "The verdict in English, for people" }),
    hash: optionalText,
    issuedBy: Type.Optional(signerSchema("IssuedBy")),
    registeredBy: Type.Optional(signerSchema("RegisteredBy")),
    statement: Type.Optional(
      Type.Object(
        { issuer: Type.String(), subject: Type.String() },
        { title: "VerifiedStatement", ...allowsExtraMembers },
      ),
    ),
    entry: Type.Optional(
      Type.Object({ index: uintSchema, origin: Type.String() }, { title: "VerifiedEntry", ...allowsExtraMembers }),
    ),
    notAfter: Type.Optional(
      Type.Object({ time: timeSchema, basis: Type.String() }, { title: "ProvenTime", ...allowsExtraMembers }),
    ),
    checks: Type.Array(
      Type.Object(
        { name: Type.String(), status: oneOf(["pass", "fail", "unknown"]), detail: Type.String() },
        { title: "Check", ...allowsExtraMembers },
      ),
    ),
    unchecked: Type.Optional(
      Type.Array(Type.String(), { description: "Checks that were impossible, such as `content` for a hash alone" }),
    ),
    warnings: Type.Array(Type.String()),
  },
  { title: "Verdict", description: "The report of `attestry verify --json`", ...allowsExtraMembers },
);

const url = Type.String({ minLength: 1, maxLength: 2000, examples: ["https://permits.example.gov/attestry"] });
export const webhookBody = Type.Object(
  { url, events: Type.Optional(Type.Array(oneOf(eventTypes), { minItems: 1, description: "Default: all" })) },
  { title: "WebhookRequest", ...noExtraProperties },
);
export const webhookSchema = Type.Object(
  {
    url,
    events: Type.Array(Type.String()),
    secret: Type.String({ description: "Checks the events' signatures, as Standard Webhooks describes" }),
    failure: Type.Optional(
      Type.Object(
        { at: timeSchema, status: Type.Integer({ description: "0: no answer" }) },
        { title: "WebhookFailure", description: "The last attempt, if it failed" },
      ),
    ),
  },
  { title: "Webhook" },
);

/** Makes the routes of this scope accept only JSON, and treat `null` as a member that is left out. */
export function acceptOnlyJson(app: FastifyInstance): void {
  app.removeContentTypeParser("text/plain"); // so that JSON under that type is refused for the true reason
  app.addHook("preValidation", dropNulls);
}

/** Validation would turn `null` and `true` into numbers or texts. Only the flags are true or false. */
function dropNulls({ body }: FastifyRequest, _reply: FastifyReply, done: HookHandlerDoneFunction): void {
  const dropNullsIn = (value: unknown): void => {
    if (typeof value !== "object" || value === null) return;
    for (const [name, member] of Object.entries(value))
      if (member === null && !Array.isArray(value)) Reflect.deleteProperty(value, name);
      else if (typeof member === "boolean" && !Object.hasOwn(flags, name))
        throw new AttestryError("MALFORMED_REQUEST", `"${name.slice(0, 40)}" does not take ${member}.`);
      else dropNullsIn(member);
  };
  dropNullsIn(body);
  done();
}

/** Accepts line breaks, the URL-safe alphabet, and missing padding. @throws MALFORMED_REQUEST */
export function parseBase64(text: string, member: string): Uint8Array {
  if (/[^\w+/\s=-]/.test(text))
    throw new AttestryError("MALFORMED_REQUEST", `"${member}" takes the file's bytes in base64, and nothing else.`);
  const bytes = Buffer.from(text, "base64");
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** @throws MALFORMED_REQUEST, POLICY_TOO_LARGE */
export function parsePdf(text: string): Uint8Array {
  const bytes = parseBase64(text, "pdf");
  if (bytes.length <= apiClientLimits.maxPdfBytes) return bytes;
  throw new AttestryError("POLICY_TOO_LARGE", "A PDF has at most 20 MiB here. For a larger one, use the command.");
}
