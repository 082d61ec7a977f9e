/** For tests: what a register issues, as a later version may write it. */
import { decodeBase64Url, defaultSubject, encodeBase64Url, encodeHex, encodeUtf8, sha256 } from "../../src/index.ts";
import { credentialContentType, jwkOf, signedPart } from "../../src/register/credential/index.ts";
import { encodeErasure, erasureContentType } from "../../src/register/erasure.ts";
import {
  encodeHistory,
  encodeRegisteredStep,
  encodeStep,
  partyOf,
  recordSubject,
  rulesContentType,
  rulesSubject,
  type Step,
  signApproval,
  stepContentType,
  stepHash,
} from "../../src/register/index.ts";
import { signPaper } from "../../src/register/paper-facts.ts";
import { clerk, deed, keeper, openOffice, stranger, time } from "../content-vectors/office.ts";
import {
  type Addition,
  type Additions,
  addToCbor,
  addToJson,
  addToSign1,
  type Sample,
  type SampleMaker,
} from "./addition.ts";

const subject = recordSubject("land", "4711");
const unchanged: Additions = { signed: "none", shown: "none" };
const ruleFile = {
  register: "land",
  version: 1,
  title: "Land register",
  states: ["open"],
  held: ["open"],
  officials: { officer: [partyOf(clerk.publicKey)] },
  steps: { register: { from: ["none"], to: "open", needs: ["officer"], change: ["open"] } },
};

type ExtractParts = Partial<Record<"rules" | "step" | "erasure", Additions>> & { readonly history?: Addition };

export async function extractSample(parts: ExtractParts): Promise<Sample> {
  const { rules = unchanged, step = unchanged, erasure = unchanged, history = "none" } = parts;
  const office = openOffice();
  const notarize = (content: Uint8Array, contentType: string, about = subject): Promise<Uint8Array> =>
    office.notarize(content, { subject: about, contentType, by: keeper });
  const signedRules = encodeUtf8(addToJson(ruleFile, rules.signed));
  const hash = encodeHex(sha256(signedRules));
  const applicant = partyOf(stranger.publicKey);
  const opening: Step = {
    register: "land",
    rules: hash,
    record: "4711",
    version: 0,
    name: "register",
    instruments: [],
    applicant,
    change: [{ verb: "open", holders: [{ party: applicant, share: [1, 1] }] }],
    at: { number: 1, time: time - 120 },
  };
  const approvals = await Promise.all([stranger, clerk].map((signer) => signApproval(stepHash(opening), signer)));
  const registered = encodeRegisteredStep({ step: encodeStep(opening), approvals, orders: [], entered: time - 60 });
  const signedStep = addToCbor(registered, step.signed);
  const erased = encodeErasure({ register: "land", record: "4711", digests: [hash], order: hash, time });
  const encoded = encodeHistory({
    keys: [],
    rules: [
      {
        text: addToJson(ruleFile, rules.shown),
        proof: await notarize(signedRules, rulesContentType, rulesSubject("land")),
      },
    ],
    steps: [{ step: addToCbor(registered, step.shown), proof: await notarize(signedStep, stepContentType) }],
    erasures: [
      {
        erasure: addToCbor(erased, erasure.shown),
        proof: await notarize(addToCbor(erased, erasure.signed), erasureContentType),
      },
    ],
    values: [],
  });
  const extract = { register: "land", record: "4711", version: 1, step: sha256(signedStep) };
  const entry = await office.register(deed, { subject, extract, by: keeper });
  const proof = await office.prove(entry, { evidence: { history: addToCbor(encoded, history) } });
  return { content: deed, proof, trust: office.trustWithKeeper };
}

/** Nothing signs the history as a whole, so the forger changes a step in it too. */
export const historySample: SampleMaker = ({ signed, shown }) =>
  extractSample({ history: shown, ...(signed !== shown && { step: { signed, shown } }) });

export const paperSample: SampleMaker = async (additions) => {
  const office = openOffice();
  const address = { register: "land", record: "4711", version: 1 };
  const none = { count: 0, rows: [] };
  const facts = {
    ...address,
    issuedAt: time,
    state: "open",
    holders: none,
    entries: none,
    parcels: none,
    fields: none,
  };
  const original = decodeBase64Url((await signPaper(facts, keeper, 900)).fragment.slice("facts=".length));
  const signed = await addToSign1(original, keeper, { signed: additions.signed, shown: additions.signed });
  const shown = await addToSign1(original, keeper, additions);
  const extract = { ...address, step: sha256(deed) };
  const proof = await office.notarize(deed, { subject, extract, also: [defaultSubject(sha256(signed))], by: keeper });
  return { paper: { ...address, fragment: `facts=${encodeBase64Url(shown)}` }, proof, trust: office.trustWithKeeper };
};

export const credentialSample: SampleMaker = async ({ signed, shown }) => {
  const office = openOffice();
  const encode = (text: string): string => encodeBase64Url(encodeUtf8(text));
  const header = encode(JSON.stringify({ alg: "ES256", typ: "dc+sd-jwt", jwk: jwkOf(keeper.publicKey) }));
  const payload = { iss: "https://notary.example.gov", iat: time - 60, register: "land", record: "4711", version: 1 };
  const unsigned = (addition: Addition): string => `${header}.${encode(addToJson(payload, addition))}`;
  const signature = encodeBase64Url(await keeper.sign(encodeUtf8(unsigned(signed))));
  const credential = (addition: Addition): string => `${unsigned(addition)}.${signature}~`;
  const proof = await office.notarize(signedPart(credential(signed)), {
    subject,
    contentType: credentialContentType,
    by: keeper,
  });
  return { content: encodeUtf8(credential(shown)), proof, trust: office.trustWithKeeper };
};
