/** Vectors of extracts from a register, and of the facts in their QR codes. */
import {
  type CborValue,
  defaultSubject,
  encodeBase64Url,
  encodeCbor,
  encodeSign1,
  encodeUtf8,
  type Signer,
  sealPdf,
  sha256,
  sigStructure,
} from "../../src/index.ts";
import {
  encodeHistory,
  encodeRegisteredStep,
  encodeStep,
  parseRules,
  partyByName,
  partyField,
  partyOf,
  recordSubject,
  rulesContentType,
  rulesSubject,
  type Step,
  signApproval,
  stepContentType,
  stepHash,
} from "../../src/register/index.ts";
import { testPdf } from "../pdf.ts";
import { seedOf, signerOf } from "../word-signer.ts";
import { type ContentVector, replaced, vectorsOf } from "./case.ts";
import { clerk, keeper, type Office, openOffice, stranger, time } from "./office.ts";

const subject = recordSubject("land", "4711");
const salt = seedOf("salt").subarray(0, 16);
const applicant = signerOf("ES256", "applicant");
const pages = testPdf("Title 4711: A. Moreau");

const correctionRule = { from: ["open"], needs: ["officer"], change: ["set parcels"], ground: "mistake" };

const rulesWith = (otherSteps: object): string =>
  JSON.stringify({
    register: "land",
    version: 1,
    title: "Land register",
    states: ["open"],
    held: ["open"],
    officials: { officer: [partyOf(clerk.publicKey)] },
    steps: { register: { from: ["none"], to: "open", needs: ["officer"], change: ["open"] }, ...otherSteps },
  });

interface Issuing {
  /** Who registers the rules and the step. Default: the keeper, as for `by`. */
  readonly keptBy?: Signer;
  readonly by?: Signer;
  readonly approvedBy?: Signer;
  readonly version?: number;
  readonly hasHistory?: boolean;
  readonly isSuperseded?: boolean;
  /** The rule of a second step, which sets the title's parcels. */
  readonly correction?: object;
}

/** Registers the rules, a title's first step, and an extract that names those facts. Gives the extract's proof. */
async function issue(office: Office, facts: Uint8Array, issuing: Issuing = {}): Promise<Uint8Array> {
  const { keptBy = keeper, by = keeper, approvedBy = clerk, hasHistory = true, isSuperseded, correction } = issuing;
  const rules = rulesWith(correction ? { correct: correction } : {});
  const holder = partyByName(salt, "A. Moreau");
  const opening: Step = {
    register: "land",
    rules: parseRules(rules).hash,
    record: "4711",
    version: 0,
    name: "register",
    change: [{ verb: "open", holders: [{ party: holder, share: [1, 1] }] }],
    instruments: [],
    applicant: partyOf(applicant.publicKey),
    at: { number: 1, time: time - 120 },
  };
  const correcting: Step = {
    ...opening,
    version: 1,
    name: "correct",
    change: [{ verb: "set", parcels: [{ number: "12-7", area: 640 }] }],
    at: { number: 2, time: time - 120 },
  };
  const ofRules = { subject: rulesSubject("land"), contentType: rulesContentType, by: keptBy };
  const rulesProof = await office.notarize(encodeUtf8(rules), ofRules);
  const steps = await Array.fromAsync(correction ? [opening, correcting] : [opening], async (one) => {
    const approvals = await Promise.all([applicant, approvedBy].map((signer) => signApproval(stepHash(one), signer)));
    const step = encodeRegisteredStep({ step: encodeStep(one), approvals, orders: [], entered: time - 60 });
    return { step, proof: await office.notarize(step, { subject, contentType: stepContentType, by: keptBy }) };
  });
  const history = encodeHistory({
    keys: [],
    rules: [{ text: rules, proof: rulesProof }],
    steps,
    values: [{ salt, field: partyField, value: "A. Moreau" }],
  });
  const { version = steps.length } = issuing;
  const extract = { register: "land", record: "4711", version, step: sha256(steps.at(-1)?.step ?? new Uint8Array()) };
  const also = [defaultSubject(sha256(facts))];
  const entry = await office.register(pages, { subject, contentType: "application/pdf", extract, also, by });
  const later = isSuperseded ? [await office.withdraw(entry, "supersedes", { by })] : [];
  return office.prove(entry, {
    later,
    evidence: hasHistory ? { history, isNewerHistory: correction !== undefined } : {},
  });
}

/** As `signPaper`, with a fixed salt. */
async function signFacts(holder: string, signer: Signer = keeper): Promise<Uint8Array> {
  const protectedBytes = encodeCbor(
    new Map<number, CborValue>([
      [1, -7],
      [3, "application/vnd.attestry.paper"],
    ]),
  );
  const payload = encodeCbor([salt, "land", "4711", 1, time - 60, "open", [1, ["1/1", holder]], [0], [0], [0]]);
  const signature = await signer.sign(sigStructure(protectedBytes, payload));
  return encodeSign1({ protectedBytes, unprotected: new Map(), payload, signature });
}

export async function extractVectors(): Promise<ContentVector[]> {
  const office = openOffice();
  const facts = await signFacts("A. Moreau");
  const sealed = async (issuing?: Issuing) => ({ content: sealPdf(pages, await issue(office, facts, issuing)) });
  const { content } = await sealed();
  const feature = "authority";
  const imitation = { ...(await sealed({ keptBy: stranger, by: stranger })), feature } as const;
  return vectorsOf(
    { kind: "extract", feature: "plain", fileName: "extract.pdf", content, trust: office.trustWithKeeper },
    [
      ["with its history", "verified by register"],
      ["changed", "altered by content", { content: replaced(content, "A. Moreau", "B. Moreau") }],
      ["of a log that is not trusted", "untrusted by log", { trust: {} }],
      ["without its history", "incomplete by register", await sealed({ hasHistory: false })],
      ["of a version that its history does not reach", "invalid by register", await sealed({ version: 2 })],
      ["whose step no officer approved", "invalid by register", await sealed({ approvedBy: stranger })],
      ["superseded", "superseded by later", { ...(await sealed({ isSuperseded: true })), feature: "later" }],
      ["whose keeper only its history shows", "verified by authority", { feature, trust: office.trust }],
      [
        "by a stranger, with the keeper's history",
        "invalid by register",
        { ...(await sealed({ by: stranger })), feature },
      ],
      ["by a stranger, with a history of their own", "untrusted by authority", imitation],
      ["whose parcels were corrected", "verified by register", await sealed({ correction: correctionRule })],
      [
        "whose parcels were set by a step that may only set fields",
        "invalid by register",
        await sealed({ correction: { ...correctionRule, change: ["set"] } }),
      ],
      [
        "whose parcels were set without the losers or a ground",
        "invalid by register",
        await sealed({ correction: { ...correctionRule, ground: undefined } }),
      ],
    ],
  );
}

export async function factsVectors(): Promise<ContentVector[]> {
  const office = openOffice();
  const addressOf = (signed: Uint8Array, record = "4711"): string =>
    `https://notary.example.gov/registers/land/extracts/${record}?version=1#facts=${encodeBase64Url(signed)}`;
  const facts = await signFacts("A. Moreau");
  const forged = await signFacts("B. Moreau", stranger);
  const usual = { content: addressOf(facts), proof: await issue(office, facts), trust: office.trustWithKeeper };
  const imitation = {
    content: addressOf(forged),
    proof: await issue(office, forged, { keptBy: stranger, by: stranger }),
  };
  return vectorsOf({ ...usual, kind: "qr-facts", feature: "plain", fileName: "address.txt" }, [
    ["with their extract's proof", "verified"],
    ["changed", "altered", { content: addressOf(replaced(facts, "A. Moreau", "B. Moreau")) }],
    ["signed, and never registered", "altered", { content: addressOf(await signFacts("B. Moreau")) }],
    ["under another record's address", "altered", { content: addressOf(facts, "4712") }],
    ["cut short", "invalid", { content: addressOf(facts.subarray(0, -3)) }],
    [
      "superseded",
      "superseded by later",
      { feature: "later", proof: await issue(office, facts, { isSuperseded: true }) },
    ],
    ["of a stranger's extract", "untrusted by authority", { ...imitation, feature: "authority" }],
  ]);
}
