/**
 * Where features meet: every kind of content, in every state, inside another file, stamped, recorded, copied or
 * registered again. Every place must give the verdict that the laws in `test-kit/pairs.ts` say.
 *
 * The tier for releases runs a sample of each group of cases, and `npm test -- FILE` that of four groups.
 * ATTESTRY_TEST_PAIRS=all runs every case; any other value is the seed of another sample.
 */

import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { test } from "node:test";
import { equalBytes, parseProofFile, sha256 } from "@attestry/core";
import { sampleCases } from "../../../core/test-kit/runs.ts";
import { builtPortal } from "../../../portal/test-kit/browser.ts";
import { officeAt, startInstruments } from "../../../registers/test-kit/counter.ts";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { now } from "../../../server/test-kit/notary.ts";
import { kinds } from "../../test-kit/exhibits.ts";
import {
  type County,
  containers,
  type Exhibit,
  isPdf,
  type MakeExhibit,
  makeExhibit,
  makeHomeMadePage,
  pack,
  type State,
  states,
  treatments,
} from "../../test-kit/pairs.ts";
import {
  askHashRoute,
  askPdfRoute,
  contentPlaces,
  noPlaces,
  openReader,
  type Reader,
  readCertificate,
  readEntryPage,
  type Shown,
} from "../../test-kit/places.ts";

const seed = process.env["ATTESTRY_TEST_PAIRS"] || "1";

const treatedBefore = "treated before, and ";

interface Case {
  readonly title: string;
  readonly isPdf: boolean;
  readonly make: MakeExhibit;
}

/** Cases by the group of which the sample takes some. */
type Groups = Record<string, readonly Case[]>;

function sampleOf(cases: readonly Case[], size: number): readonly Case[] {
  const keyOf = ({ title }: Case): string => hash("sha256", `${seed} ${title}`);
  return seed === "all" ? cases : cases.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1)).slice(0, size);
}

/** The cases that result from each treatment of these, in each of its states. */
function treat(cases: readonly Case[]): Groups {
  const entries = Object.entries(treatments).map(([name, { needsPdf, states: ownStates, apply }]) => [
    name,
    cases
      .filter((inner) => inner.isPdf || !needsPdf)
      .flatMap((inner) =>
        ownStates.map(
          (state): Case => ({
            title: `${inner.title}, ${name}${ownStates.length > 1 ? ` (${state})` : ""}`,
            isPdf: inner.isPdf,
            make: async (county) => apply(await inner.make(county), state, county),
          }),
        ),
      ),
  ]);
  return Object.fromEntries(entries);
}

async function settle(exhibit: Exhibit): Promise<Exhibit> {
  for (const withdraw of exhibit.withdrawals) await withdraw();
  return exhibit;
}

/** One document of each kind that is a file, in each state. Putting one into a container changes nothing of it. */
async function makeDocuments(county: County): Promise<{ kind: string; state: State; exhibit: Exhibit }[]> {
  const documents = [];
  for (const kind of Object.keys(kinds))
    for (const state of states) {
      const exhibit = await makeExhibit(county, kind, state);
      if (exhibit.bytes.length === 0) break;
      documents.push({ kind, state, exhibit: await settle(exhibit) });
    }
  return documents;
}

async function listGroups(county: County): Promise<Groups> {
  const documents = await makeDocuments(county);
  const originals: Case[] = [
    { title: "a home-made page", isPdf: true, make: makeHomeMadePage },
    ...documents.map(({ kind, state, exhibit }) => ({
      title: `${kind} (${state})`,
      isPdf: isPdf(exhibit),
      make: () => makeExhibit(county, kind, state),
    })),
  ];
  // All seals are alike to a second treatment, and all withdrawals.
  const treatedOnce = Object.values(
    treat(originals.filter(({ title }) => /home-made|^sealed PDF \((good|revoked)/.test(title))),
  )
    .flat()
    .filter(({ title }) => !/superseded|altered/.test(title));
  const statePairs = states.flatMap((first, index) => states.slice(index + 1).map((second) => [first, second]));
  const packed = Object.entries(containers).map(([name, container]): [string, Case[]] => [
    `inside ${name}`,
    statePairs.map((pair) => {
      const members = documents.filter(({ state }) => pair.includes(state)).map(({ exhibit }) => exhibit);
      return {
        title: `every kind (${pair.join(" and ")}), inside ${name}`,
        isPdf: false,
        make: () => pack(container, members, county),
      };
    }),
  ]);
  const treatedTwice = Object.entries(treat(treatedOnce)).map(([name, cases]) => [
    treatedBefore + name,
    // The counter refuses a scan that it has already, if other areas are to be blacked out.
    cases.filter(({ title }) => !/, recorded, .*blacked out/.test(title)),
  ]);
  return { ...Object.fromEntries(packed), ...treat(originals), ...Object.fromEntries(treatedTwice) };
}

function compare(
  place: string,
  shown: Shown | undefined,
  { verdicts, agencyRole }: Pick<Shown, "verdicts" | "agencyRole">,
): string[] {
  if (shown === undefined) return [];
  const faults = Object.entries(verdicts)
    .filter(([path, verdict]) => shown.verdicts[path] !== verdict)
    .map(([path, verdict]) => `${place}: ${path || "it"} is ${shown.verdicts[path]}, not ${verdict}`);
  if (verdicts[""] === "verified" && shown.agencyRole !== undefined && shown.agencyRole !== agencyRole)
    faults.push(`${place}: the agency is ${shown.agencyRole}, not ${agencyRole}`);
  return faults;
}

/** Without the content, the route says so. It agrees wherever the hash is enough, and calls nothing genuine false. */
async function checkHashRoute(exhibit: Exhibit, reader: Reader): Promise<string[]> {
  const place = "route for hashes";
  const { proof, bytes, basis, agencyRole, verdicts } = exhibit;
  const shown = await askHashRoute(exhibit, reader);
  const verdict = shown.verdicts[""];
  if (!shown.unchecked?.includes("content")) return [`${place}: does not say that the content is unchecked`];
  const isProofOfHash = proof !== undefined && equalBytes(parseProofFile(proof).statement.digest, sha256(bytes));
  if (isProofOfHash || basis !== "proof")
    return compare(place, shown, { verdicts: { "": verdicts[""] ?? "not_found" }, agencyRole });
  if ((verdict === "altered" || verdict === "invalid") && verdicts[""] !== "altered")
    return [`${place}: it is ${verdict}`];
  return shown.agencyRole === "author" && agencyRole !== "author" ? [`${place}: the agency is its author`] : [];
}

/** A certificate takes a second to print, and it sees no content. So entries that are alike are looked at once. */
const seenEntries = new Set<string>();

async function checkEntry({ entry, agencyRole, basis }: Exhibit, reader: Reader, treatment: string): Promise<string[]> {
  if (entry === undefined || basis !== "proof") return [];
  const { proof, verdict, verdictWithSources } = entry;
  const key = [seed === "all" ? treatment : "", agencyRole, verdict, verdictWithSources].join();
  if (seenEntries.has(key)) return [];
  seenEntries.add(key);
  const certificate = await readCertificate(proof, reader);
  const certified = verdict === verdictWithSources ? verdict : "source_withdrawn";
  const isCalledCopy = /copy of instrument \S+ It did not write/.test(certificate.text.replaceAll("\n", " "));
  return [
    ...compare("entry's page", await readEntryPage(proof, reader), {
      verdicts: { "": verdictWithSources },
      agencyRole,
    }),
    ...compare("certificate", certificate, { verdicts: { "": certified }, agencyRole }),
    ...(isCalledCopy === (agencyRole === "copyist")
      ? []
      : [`certificate: it is ${isCalledCopy ? "" : "not "}called a copy`]),
  ];
}

async function findFaults(exhibit: Exhibit, reader: Reader, treatment: string): Promise<string[]> {
  const faults: string[] = [];
  for (const [name, place] of Object.entries({ ...contentPlaces, "route for PDFs": askPdfRoute }))
    faults.push(...compare(name, await place(exhibit, reader), exhibit));
  return [...faults, ...(await checkHashRoute(exhibit, reader)), ...(await checkEntry(exhibit, reader, treatment))];
}

test("every place gives the verdict that the laws say", { skip: noPlaces }, async (t) => {
  const server = await startVaultServer(t, { portal: await builtPortal(), agency: { name: "Kent County" } });
  const county = { server, now, counter: officeAt(server.url, await startInstruments(server)) };
  const groups = await listGroups(county);
  const reader = await openReader(t, county);
  for (const [name, allCases] of seed === "all" ? Object.entries(groups) : sampleCases(Object.entries(groups), 4)) {
    const cases = sampleOf(allCases, name.startsWith("inside") ? 1 : 2);
    await t.test(`${name}: ${cases.length} of ${allCases.length} cases`, async () => {
      const faults: string[] = [];
      for (const { title, make } of cases)
        faults.push(
          ...(await findFaults(await settle(await make(county)), reader, name.replace(treatedBefore, ""))).map(
            (fault) => `${title}; ${fault}`,
          ),
        );
      assert.deepEqual(faults, []);
    });
  }
});
