/** Which records a paper was stored for, as facts of the map (docs/format/vault.md, "Owners"). */
import { decodeUtf8, encodeUtf8 } from "@attestry/core";
import type { StatedFact } from "@attestry/core/map";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { type NotaryState, nextFactVersion, padFacts } from "@attestry/notary/internal/map";
import type { StoredObject } from "../catalogue/catalogue.ts";
import { stateFacts } from "../state/owner-facts.ts";
import type { PaperClaim } from "./paper-owner.ts";

/** The header blinds the facts: ids leave the agency in custody reports, and the header does not. */
export type ClaimedObject = Pick<StoredObject, "id" | "header">;

export interface ObjectClaim {
  readonly object: ClaimedObject;
  readonly claim: PaperClaim;
}

const valueBytes = 32;
const factsPerEntry = 400;
const factNameOf = (id: string): string => `vault owner ${id}`;

const encodeClaim = ({ register, number, application }: PaperClaim): string =>
  [register, number, application ?? ""].map(encodeURIComponent).join();

function parseClaim(text: string): PaperClaim {
  const [register = "", number = "", application] = text.split(",").map(decodeURIComponent);
  return { register, number, application: application ? Number(application) : undefined };
}

/** The fact's versions, joined, are the encoded claims with spaces between them. */
async function readEncodedClaims(notaryState: NotaryState, { id, header }: ClaimedObject) {
  const versions = await notaryState.factStore(header).listVersionsAfter({ name: factNameOf(id), version: 0 });
  const text = versions.map(({ value }) => decodeUtf8(value)).join("");
  return { version: versions.length, texts: new Set(text.match(/\S+/g)) };
}

export async function readClaims(notaryState: NotaryState, object: ClaimedObject): Promise<PaperClaim[]> {
  return Array.from((await readEncodedClaims(notaryState, object)).texts, parseClaim);
}

/** The facts of those claims that the log lacks, as far as they fit into one entry. */
async function listMissingFacts(notaryState: NotaryState, claims: readonly ObjectClaim[]): Promise<StatedFact[]> {
  const facts: StatedFact[] = [];
  const plannedIds = new Set<string>();
  for (const { object, claim } of claims) {
    if (facts.length >= factsPerEntry || plannedIds.has(object.id)) continue;
    const { version, texts } = await readEncodedClaims(notaryState, object);
    const text = encodeClaim(claim);
    if (texts.has(text)) continue;
    plannedIds.add(object.id);
    for (let count = 0; count * valueBytes <= text.length; count++) {
      const value = encodeUtf8(text.slice(count * valueBytes, (count + 1) * valueBytes).padEnd(valueBytes));
      facts.push(nextFactVersion(object.header, { name: factNameOf(object.id), version: version + count }, value));
    }
  }
  return facts;
}

/** Safe to repeat, also at several notaries at once. */
export async function logClaims(issuer: NotaryIssuer, claims: readonly ObjectClaim[]): Promise<void> {
  for (;;) {
    const facts = await listMissingFacts(issuer.notaryState, claims);
    if (facts.length === 0) return;
    // The padding keeps a usual claim's length, and so its register, from the log's readers.
    await stateFacts(issuer, padFacts(facts, 2));
  }
}
