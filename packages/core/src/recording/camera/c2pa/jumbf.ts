/** JUMBF (ISO 19566-5) as C2PA uses it (C2PA 2.2 §11.1): boxes that begin with a description, which has a type and a label. */
import { decodeUtf8, encodeHex } from "../../../bytes.ts";
import { AttestryError } from "../../../errors.ts";
import { type Box, readBoxHeader } from "../../../media/boxes.ts";

export interface Superbox {
  readonly label: string;
  /** Four letters such as `c2ma`; the whole UUID in hexadecimal if the type has no four-letter form. */
  readonly type: string;
  /** The boxes after the description. */
  readonly boxes: readonly Box[];
  /** The bytes that a reference hashes (§8.4.2.3): the description and all boxes, without its own header. */
  readonly body: Uint8Array;
}

const maxBoxes = 10_000;
const fourLetterTypeSuffix = "00110010800000aa00389b71";

/**
 * @param body the content of a `jumb` box, with no bytes left over
 * @throws MALFORMED_EVIDENCE
 */
export function parseSuperbox(body: Uint8Array): Superbox {
  const [description, ...boxes] = parseBoxes(body);
  if (description?.type !== "jumd" || description.body.length < 17)
    throw malformedEvidence("A box has no description.");
  const id = encodeHex(description.body.subarray(0, 16));
  const text = description.body.subarray(17);
  const hasLabel = ((description.body[16] ?? 0) & 2) !== 0;
  const end = text.indexOf(0);
  if (!hasLabel || end < 1) throw malformedEvidence("A box has no label.");
  return {
    label: decodeUtf8(text.subarray(0, end), "MALFORMED_EVIDENCE"),
    type: id.endsWith(fourLetterTypeSuffix) ? String.fromCharCode(...description.body.subarray(0, 4)) : id,
    boxes,
    body,
  };
}

export function superboxesIn({ boxes }: Superbox): Superbox[] {
  return boxes.filter(({ type }) => type === "jumb").map(({ body }) => parseSuperbox(body));
}

/** The only one with that label; undefined when there is none. @throws MALFORMED_EVIDENCE when there are several */
export function findSuperbox(parent: Superbox, label: string): Superbox | undefined {
  const [found, duplicate] = superboxesIn(parent).filter((box) => box.label === label);
  if (duplicate !== undefined) throw malformedEvidence(`There are two boxes "${label}".`);
  return found;
}

/** The CBOR that is all of a superbox's content. */
export function cborIn({ boxes, label }: Superbox): Uint8Array {
  const [box, secondBox] = boxes.filter(({ type }) => type !== "free");
  if (box?.type !== "cbor" || secondBox !== undefined) throw malformedEvidence(`"${label}" is not CBOR.`);
  return box.body;
}

function parseBoxes(body: Uint8Array): Box[] {
  const boxes: Box[] = [];
  for (let offset = 0; offset < body.length;) {
    const header = readBoxHeader(body.subarray(offset, offset + 16));
    if (header === undefined || header.length < header.header || offset + header.length > body.length)
      throw malformedEvidence("A box is cut off.");
    if (boxes.length === maxBoxes) throw malformedEvidence(`There are more than ${maxBoxes} boxes.`);
    boxes.push({ type: header.type, body: body.subarray(offset + header.header, offset + header.length) });
    offset += header.length;
  }
  return boxes;
}

export function malformedEvidence(message: string): AttestryError {
  return new AttestryError("MALFORMED_EVIDENCE", message);
}
