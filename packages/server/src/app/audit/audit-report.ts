/** The report of an audit that the notary ran, as stored in the data folder and returned over HTTP. */
import { readFileSync } from "node:fs";
import type { AuditLimit } from "@attestry/core/client";
import type { AuditFinding } from "@attestry/notary/internal/audit";
import { defineResource } from "@attestry/platform/internal/http";
import type { VaultAuditSummary } from "@attestry/vault/internal/vault";
import { Type } from "typebox";
import { Check } from "typebox/schema";

/** The parts of an audit, in their order. */
export const auditParts = ["log", "map", "renewals", "files", "settings", "vault", "registers"] as const;
export type AuditPart = (typeof auditParts)[number];

/** The scope of an audit. */
export interface AuditScope {
  readonly treeSize: number;
  /** Hexadecimal; absent for an empty log, as is `checkpointTime`. */
  readonly rootHash?: string;
  /** ISO 8601, as all times here. */
  readonly checkpointTime?: string;
  /** Absent when there is no vault. */
  readonly vault?: Pick<VaultAuditSummary, "objects" | "events" | "bytes">;
  /** Absent when there is no register. */
  readonly registers?: { readonly records: number; readonly steps: number };
}

/** The report of one audit. The audit has passed only if there is no finding and no problem. */
export interface AuditReport {
  readonly startedAt: string;
  readonly endedAt: string;
  /** The principal who started the audit. */
  readonly by: string;
  /** Absent when an error stopped the audit. */
  readonly scope?: AuditScope;
  /** Number of inconsistencies. */
  readonly findings: number;
  /** The first findings, at most 1,000. `attestry audit` prints all of them. */
  readonly named: readonly AuditFinding[];
  /** What the audit did not or cannot check, as sentences. */
  readonly limits: readonly string[];
  /** The same, with their codes. A stored report may lack it. */
  readonly notChecked?: readonly AuditLimit[];
  /** Stored data that nothing can be checked against, as sentences; also in `limits`. A stored report may lack it. */
  readonly unknown?: readonly string[];
  /** Why the audit did not finish: a code of the error catalogue, and its meaning. */
  readonly problem?: { readonly code: string; readonly message: string };
}

/** The maximum number of findings that a report lists. */
export const maxListedFindings = 1000;

const text = Type.String();
const uint = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });

const params = Type.Record(Type.String(), Type.Unknown(), { description: "The values that the code's words name" });

const valueSchema = defineResource("AuditValue", "A field's value, or why it is not given", {
  status: Type.Enum(["shown", "none", "unknown", "unmatched", "erased", "withheld", "not-read"], {
    description:
      "none: there is no such field; unknown, erased: it cannot be known; unmatched: nothing that the caller may see has the stored hash; withheld: the caller may not see it; not-read: it was not looked up",
  }),
  text: Type.Optional(Type.String({ description: "The value; if it is unmatched, the start of the stored hash" })),
});

const differenceSchema = defineResource("AuditDifference", "A field as the log has it, and as it is stored", {
  field: Type.String({ description: "A code, such as holders, amount or fields" }),
  about: Type.Optional(Type.String({ description: "Which one: a field's name, or an entry's number" })),
  logged: valueSchema,
  stored: valueSchema,
});

export const auditReportSchema = defineResource(
  "AuditReport",
  "An audit has passed only if it has no findings and no problem; one that an error stopped has no scope",
  {
    startedAt: text,
    endedAt: text,
    by: text,
    scope: Type.Optional(
      Type.Object({
        treeSize: uint,
        rootHash: Type.Optional(text),
        checkpointTime: Type.Optional(text),
        vault: Type.Optional(Type.Object({ objects: uint, events: uint, bytes: uint })),
        registers: Type.Optional(Type.Object({ records: uint, steps: uint })),
      }),
    ),
    findings: Type.Integer({ minimum: 0, description: "Number of inconsistencies" }),
    named: Type.Array(
      defineResource("AuditFinding", "One inconsistency", {
        code: Type.Optional(Type.String({ description: "What was found; a stored report may lack it" })),
        params: Type.Optional(params),
        record: text,
        problem: text,
        at: Type.Record(Type.String(), Type.Unknown(), { description: "What it concerns: index, object, segment, …" }),
        expected: Type.Optional(text),
        found: Type.Optional(text),
        differences: Type.Optional(Type.Array(differenceSchema)),
        omittedDifferences: Type.Optional(uint),
        message: text,
      }),
      { description: "The first 1,000 inconsistencies" },
    ),
    limits: Type.Array(text, { description: "What the audit did not or cannot check" }),
    notChecked: Type.Optional(
      Type.Array(Type.Object({ code: text, params, message: text }), { description: "The limits, with their codes" }),
    ),
    unknown: Type.Optional(Type.Array(text, { description: "Stored data that nothing can be checked against" })),
    problem: Type.Optional(Type.Object({ code: text, message: text }, { description: "Why the audit did not finish" })),
  },
);

/** Reads the report in a file; undefined when it is missing or unreadable, which says nothing about the last result. */
export function readAuditReport(path: string): AuditReport | undefined {
  try {
    const value: unknown = JSON.parse(readFileSync(path, "utf8"));
    return Check(auditReportSchema, value) ? (value as AuditReport) : undefined;
  } catch {
    return undefined; // harmless: optional; only a summary, which the next audit writes again
  }
}

/**
 * The name of the shared note that holds the time of the last `attestry repair` that left no problem, in whole seconds
 * of Unix time.
 */
export const repairedNoteName = "mended";
