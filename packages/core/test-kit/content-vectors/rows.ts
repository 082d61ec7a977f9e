/** Vectors of the rows of a guarded table. */
import { concatBytes, encodeHex, encodeUtf8, type Signer, sha256 } from "../../src/index.ts";
import { createStateMap } from "../../src/map/index.ts";
import {
  encodeRowProof,
  encodeScan,
  encodeTableDescription,
  guardSubject,
  hashCell,
  hashDocument,
  scanContentType,
} from "../../src/row/index.ts";
import { seedOf } from "../word-signer.ts";
import { type ContentVector, vectorsOf } from "./case.ts";
import { clerk, nameOf, openOffice, stranger, time } from "./office.ts";

/** A table of three deeds, and the evidence of the first. Its price stays hidden. */
function scanTable() {
  const map = createStateMap();
  const salts = ["id", "owner", "note", "price"].map((name) => seedOf(name).subarray(0, 16));
  const saltsHash = sha256(concatBytes(...salts));
  const cellsOf = (id: string): Uint8Array[] =>
    [id, "A. Moreau", null, "250000"].map((value, at) => hashCell(salts[at] as Uint8Array, value));
  for (const id of ["1", "2", "3"]) map.set(seedOf(`row ${id}`), concatBytes(...cellsOf(id), saltsHash));
  const columns = ["id", "owner", "note", "price"].map((name) => ({ name, type: "text" }));
  const table = encodeTableDescription({ name: "deeds", key: ["id"], columns, rows: 3, root: encodeHex(map.root()) });
  const cells = [...salts.slice(0, 3), ...cellsOf("1").slice(3)];
  return { table, cells, salts: saltsHash, path: map.snapshot().prove(seedOf("row 1")) };
}

export async function rowVectors(): Promise<ContentVector[]> {
  const office = openOffice();
  const evidence = scanTable();
  const about = { guard: "county", time: new Date((time - 60) * 1000).toISOString() };
  const hashes = {
    settings: hashDocument("settings"),
    tables: [hashDocument(evidence.table)],
    report: hashDocument("report"),
  };
  const scan = encodeScan({ ...about, number: 1, kind: "scan", previous: null, stream: null, ...hashes });
  const entry = await office.register(encodeUtf8(scan), {
    subject: guardSubject("county"),
    contentType: scanContentType,
  });
  const row = { ...about, scan: 1, table: "deeds", values: { id: "1", owner: "A. Moreau", note: null } };
  const proven = (proof: Uint8Array): string => encodeRowProof(row, { ...evidence, scan, proof });
  const content = proven(await office.prove(entry));
  const revoked = proven(await office.prove(entry, { later: [await office.withdraw(entry, "revokes")] }));
  const edited = (text: string, by: string) => ({ content: content.replace(text, by) });
  const guardedBy = (signer: Signer) =>
    ({
      feature: "authority",
      trust: { ...office.trust, guards: [{ name: "county", issuer: nameOf(signer) }] },
    }) as const;
  return vectorsOf({ kind: "row", feature: "plain", fileName: "row.json", content, trust: office.trust }, [
    ["with a hidden column", "verified"],
    ["with a changed value", "altered by content", edited("A. Moreau", "B. Moreau")],
    ["with an empty text for null", "altered by content", edited('"note": null', '"note": ""')],
    ["with a column that the table lacks", "altered by content", edited('"note": null', '"note": null, "paid": "yes"')],
    ["with another scan's number", "altered by content", edited('"scan": 1', '"scan": 2')],
    ["with an unknown member", "invalid by format", edited('"scan": 1', '"scan": 1, "remark": "paid"')],
    ["with a value twice", "invalid by format", edited('"id": "1"', '"owner": "B. Moreau", "id": "1"')],
    [
      "of a scan that was notarized as a plain file",
      "altered by content",
      { content: proven(await office.notarize(encodeUtf8(scan))) },
    ],
    ["by the guard's issuer in the trust file", "verified by authority", guardedBy(clerk)],
    ["by another issuer than the guard's", "untrusted by authority", guardedBy(stranger)],
    ["of a revoked scan", "revoked by later", { feature: "later", content: revoked }],
  ]);
}
