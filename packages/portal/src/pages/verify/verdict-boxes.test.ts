/** Enumerates the verdicts' boxes in both languages. A day or time counts as one word, and each name has two. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Check, IssuedBy, Report } from "@attestry/core";
import type { Standing } from "@attestry/core/client";
import { type Language, languages } from "../../language.ts";
import { type BoxPart, type NamedSignersState, type VerdictBox, verdictBoxOf } from "../../parts/verdict-box.ts";
import type { NamedSigner, VerifyResult } from "../../verify/verify-messages.ts";
import { words as en } from "../../words/en/verify.ts";
import { words as es } from "../../words/es/verify.ts";
import { headlineOf } from "./headline.ts";

/** How a case differs from a verified file that is in force. Its members have only what a box reads. */
type Case = { readonly [key in Exclude<keyof VerifyResult, "report">]?: unknown } & {
  readonly report?: { readonly [key in keyof Report]?: unknown };
  readonly named?: NamedSignersState;
  readonly hasOwnCode?: boolean;
};

const county: IssuedBy = { role: "notary", name: "Kent County", origin: "kent.example" };
const lateConfirmation = { claimedAt: 0, confirmedAt: 400 * 86_400 };
const witness: NamedSigner = { kind: "witness", name: "Birch County", since: 1, link: "https://birch.example/" };
const authority: NamedSigner = { kind: "authority", name: "Acme Stamps", since: 1 };
const naming = (...signers: NamedSigner[]): Case => ({ named: { signers, lateConfirmation: undefined } });
const unknown = (cause: string): Standing => ({ state: "unknown", cause }) as Standing;

function boxOf(language: Language, ...cases: Case[]): VerdictBox {
  const words = { en, es }[language];
  const signed = { checks: [], vouchedBy: { independent: false }, issuedBy: { role: "issuer", name: "Ana Lee" } };
  const report = Object.assign(signed, ...cases.map((one) => one.report));
  const result = Object.assign({ outcome: "verified", standing: { state: "in_force" } }, naming(), ...cases, {
    report,
  });
  return verdictBoxOf(words.verdicts, result, headlineOf(words, result, language, result.hasOwnCode), result.named);
}

function textOf({ title, lines }: VerdictBox): string {
  const textOfPart = (part: BoxPart): string => {
    if (typeof part === "string") return part;
    return "at" in part ? "DAY" : part.name + (part.href ? " (host)" : "");
  };
  return [title, ...lines.map(({ parts }) => parts.map(textOfPart).join("").trim())].join("\n");
}

const countWords = (box: VerdictBox): number => textOf(box).match(/\S*[\p{L}\d]\S*/gu)?.length ?? 0;

const papers = {
  file: {},
  certificate: {
    record: "B-100 (Births)",
    report: { issuedBy: county, statement: { subject: "register:births/B-100" } },
  },
  copy: { report: { issuedBy: { ...county, capacity: "copy", instrument: "2026-14" } } },
  closedCertificate: { report: { issuedBy: county, statement: { subject: "register:*" } } },
  closedCopy: { report: { issuedBy: { ...county, capacity: "copy" } } },
  filed: { registeredBy: county, record: "2026-14", behindSteps: [{}], report: { issuedBy: undefined } },
  ancillary: { recordStanding: { isAncillary: true } },
  row: { row: {} },
  clip: { recording: { parts: [] } },
  redactedRecording: { recording: { redacted: {} } },
  redactedCopy: { report: { statement: { recipe: {}, redaction: { subject: "report-7" } } } },
  proofAlone: { outcome: "registered" },
} satisfies Record<string, Case>;

const confirmations = {
  nobody: naming(),
  ownWitness: naming({ ...witness, isOwn: true }),
  checking: { named: "checking" },
  unchecked: { named: "unchecked" },
  namedWitness: naming(witness, authority),
  namedWitnesses: naming(witness, { ...witness, name: "Lake County" }, { ...witness, name: "State Archives" }),
  namedAuthority: naming(authority),
  nobodyTrusted: { basis: "trust_file", report: { notAfter: { independent: false, names: ["own ledger"] } } },
  trustedWitness: { basis: "trust_file", report: { confirmedBy: [{ organizations: [witness.name] }] } },
  trustedAuthority: {
    basis: "trust_file",
    report: {
      confirmedBy: [{ organizations: [authority.name], isTimeOnly: true }],
      notAfter: { independent: true, organizations: [authority.name] },
    },
  },
} satisfies Record<string, Case>;

const backdatings: Case[] = [
  { named: { signers: [witness], lateConfirmation } },
  { basis: "trust_file", report: { ...confirmations.trustedWitness.report, lateConfirmation } },
];

const { outcomes, checks, standing: standingWords } = en.verdicts;
const onRecord: Case = { standing: { state: "in_force", isOnRecord: true } };
const amended: Case = { standing: { state: "in_force", order: { amendedOn: "2026-01-02" } } };
const corrected: Case = { standing: { state: "in_force", order: { correctedOn: "2026-01-02" } } };
const holding: Case[] = [
  {},
  onRecord,
  amended,
  corrected,
  { standing: { state: "in_force", order: {} } },
  { mirrorAsOf: 1 },
];
const endings: Case[] = [
  ...Object.keys(standingWords.ended).map((reason) => ({ standing: { state: "ended", reason } })),
  { standing: { state: "ended", reason: "revoked" }, behindSteps: [{ ended: { name: "feed-removal" } }] },
];
const causes = [
  ...Object.keys(standingWords.unknown.sentences),
  "pending",
  "review",
  "attachment",
  "later_instruments",
  "not_asked",
  "stored",
];
const doubts: Case[] = [{ standing: { state: "disputed" } }, ...causes.map((cause) => ({ standing: unknown(cause) }))];

const photo: Case = { outcome: "not_found", standing: unknown("unproven"), hasOwnCode: true };
const copyOfEnded: Case = { outcome: "not_found", copyOf: [{ entries: [{ standing: { state: "ended" } }] }] };
const spans = [0, 2, 4, 6].map((from) => ({ from, to: from + 1 }));
const cut = { missing: spans, altered: spans, moved: [], repeated: [], added: [], gaps: [], total: 0 };
const reasons = (status: Check["status"]): object[] => Object.keys(checks.names).map((name) => ({ name, status }));
const refusals: Case[] = [
  ...Object.keys(outcomes)
    .filter((outcome) => outcome !== "verified" && outcome !== "registered")
    .flatMap((outcome) => [
      { outcome },
      { outcome, seals: [{ decides: true }] },
      { outcome, seals: [{ decides: true, isNamed: true }] },
    ]),
  ...["invalid", "untrusted"].flatMap((outcome) => reasons("fail").map((reason) => ({ outcome, reason }))),
  ...[...reasons("unknown"), { code: "UNSUPPORTED_FORMAT" }].map((reason) => ({ outcome: "incomplete", reason })),
  ...Object.keys(en.obstacles).map((obstacle) => ({ outcome: "incomplete", obstacle })),
  ...Object.keys(en.container.refusals).map((refusal) => ({ outcome: "not_found", contents: { refusal } })),
  ...[{ isCutShort: true }, { revisionLength: 1 }, { row: {} }].map((change) => ({ outcome: "altered", ...change })),
  ...[{ isRemux: true }, cut, { ...cut, unit: "bytes" }].map((recording) => ({ outcome: "altered", recording })),
  { outcome: "not_found", isSearchUnsigned: true },
  copyOfEnded,
  photo,
].map((refusal) => ({ ...refusal, standing: unknown("unproven") }));

function listBoxes(language: Language, standings: Case[], outsiders: Case[]): VerdictBox[] {
  return Object.values(papers).flatMap((paper) =>
    standings.flatMap((standing) => outsiders.map((outsider) => boxOf(language, paper, standing, outsider))),
  );
}

for (const language of languages) {
  const outsiders: Case[] = Object.values(confirmations);
  const refused = refusals.map((refusal) => boxOf(language, refusal));
  const all = [...refused, ...listBoxes(language, [...holding, ...endings, ...doubts], [...outsiders, ...backdatings])];
  const longerThan = (maxWords: number, boxes: VerdictBox[]): string[] =>
    boxes.filter((box) => countWords(box) > maxWords).map(textOf);

  test(`a box has about 30 words (${language})`, (t) => {
    const counts = all.map(countWords).toSorted((a, b) => a - b);
    const median = counts[counts.length >> 1] ?? Number.NaN;
    t.diagnostic(`${counts.length} boxes: ${counts[0]} to ${counts.at(-1)} words, median ${median}`);
    assert.ok(median <= 30, `the median is ${median}`);
    assert.deepEqual(longerThan(36, [...refused, ...listBoxes(language, [{}], outsiders)]), []);
    // The longest have three things to warn of, such as a redacted copy that is both disputed and backdated.
    assert.deepEqual(longerThan(42, all), []);
  });

  test(`verdicts that call for the same action share a headline (${language})`, () => {
    const titles = new Set(all.map(({ title }) => title));
    assert.equal(titles.size, 20, [...titles].join("\n"));
  });

  test(`each standing still has a box of its own (${language})`, () => {
    const texts = [...holding, ...endings, ...doubts].map((standing) => textOf(boxOf(language, standing)));
    assert.equal(new Set(texts).size, texts.length);
  });
}

test("a certificate's box says what it is, who issued it, that it holds, and that nobody else confirms it", () => {
  assert.deepEqual(textOf(boxOf("en", papers.certificate)).split("\n"), [
    "Verified",
    "Issued by: Kent County · B-100 (Births)",
    "The file is unchanged. It is still current.",
    "No one outside the agency confirms it.",
  ]);
});

test("a box claims no more confirmation than was checked", () => {
  const lastLines = Object.entries(confirmations).map(([name, one]) => [
    name,
    textOf(boxOf("en", one)).split("\n").at(-1),
  ]);
  assert.deepEqual(Object.fromEntries(lastLines), {
    nobody: "No one outside the agency confirms it.",
    ownWitness: "No one outside the agency confirms it.",
    checking: "Checking who else confirms it…",
    unchecked: "No independent confirmation could be checked.",
    namedWitness: "The agency says it was cosigned by Birch County (host).",
    namedWitnesses: "The agency says it was cosigned by Birch County (host) and 2 more.",
    namedAuthority: "The agency says it was time-stamped by Acme Stamps.",
    nobodyTrusted: "No independent party in your trust file confirms it.",
    trustedWitness: "Registration confirmed by Birch County.",
    trustedAuthority: "Time confirmed by Acme Stamps.",
  });
});

test("only a register's own paper, which the register has just answered for, is called still current", () => {
  for (const standing of [onRecord, amended, { mirrorAsOf: 1 }, ...endings, ...doubts])
    assert.doesNotMatch(textOf(boxOf("en", papers.certificate, standing)), /still current/);
  const imitation = boxOf("en", papers.certificate, { report: { issuedBy: { role: "issuer", name: "Ana Lee" } } });
  assert.doesNotMatch(textOf(imitation), /still current|Births/);
});

test("a backdated paper keeps its headline, is never fully green, and gets both days and what to do", () => {
  const independent: Case = { report: { vouchedBy: { independent: true } } };
  assert.equal(boxOf("en", ...backdatings, independent).tone, "fair");
  for (const paper of Object.values(papers))
    assert.equal(boxOf("en", paper, ...backdatings).title, boxOf("en", paper).title);
  for (const box of listBoxes("en", holding, backdatings)) {
    assert.match(textOf(box), /It is dated DAY, but was first independently confirmed on DAY\. Ask the agency why\.$/);
    assert.doesNotMatch(textOf(box), /Birch County/);
  }
});

test("a date that too few witnesses confirm names them, and is not fully green", () => {
  const late = { ...lateConfirmation, timelyWitnesses: ["Birch County"] };
  const box = boxOf("en", {
    basis: "trust_file",
    report: { vouchedBy: { independent: true }, lateConfirmation: late },
  });
  assert.match(textOf(box), /It is dated DAY, confirmed only by Birch County\. More confirmation followed on DAY\.$/);
  assert.equal(box.tone, "fair");
});

test("a doubtful date does not hide that a paper has ended", () => {
  for (const ending of endings) assert.equal(boxOf("en", ending, ...backdatings).title, boxOf("en", ending).title);
});

test("a photo whose code was read is to be compared, and is not green", () => {
  assert.equal(boxOf("en", photo).title, "Compare with the agency’s record");
  assert.equal(boxOf("en", photo).tone, "caution");
});

test("a code does not soften the verdict on an altered file, or on a copy of an ended record", () => {
  assert.equal(boxOf("en", photo, { outcome: "altered" }).title, "Altered");
  assert.match(textOf(boxOf("en", photo, copyOfEnded)), /^Not found.*no longer in force/s);
});

test("a file that was only stored is not green, and has no issuer", () => {
  for (const paper of [papers.file, papers.proofAlone]) {
    const box = boxOf("en", paper, { standing: unknown("stored") });
    assert.equal(box.title, "Stored, not certified");
    assert.equal(box.tone, "open");
    assert.doesNotMatch(textOf(box), /Ana Lee|not been revoked/);
  }
});
