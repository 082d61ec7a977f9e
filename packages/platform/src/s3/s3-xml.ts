/**
 * Reads the XML that S3 and STS answer with. That XML has only elements and text, and no element is nested in one of
 * the same name.
 */

export interface XmlElement {
  readonly name: string;
  /** The XML inside the element. */
  readonly content: string;
}

/** The elements with one of these names, in the document's order. */
export function findXmlElements(xml: string, ...names: readonly string[]): XmlElement[] {
  const elements: XmlElement[] = [];
  const openingTag = new RegExp(`<(${names.join("|")})(?:\\s[^<>]*)?(?<!/)>`, "g");
  for (let match = openingTag.exec(xml); match !== null; match = openingTag.exec(xml)) {
    const name = match[1] ?? "";
    const end = xml.indexOf(`</${name}>`, openingTag.lastIndex);
    if (end < 0) break;
    elements.push({ name, content: xml.slice(openingTag.lastIndex, end) });
    openingTag.lastIndex = end;
  }
  return elements;
}

const entities: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

/** The text of the first element of that name. Undefined if there is none, or it is empty. */
export function xmlTextOf(xml: string, name: string): string | undefined {
  const text = findXmlElements(xml, name)[0]?.content.replace(
    /&(#x[0-9a-f]{1,5}|#\d{1,6}|[a-z]+);/gi,
    (match, entity: string) =>
      entity.startsWith("#") ? String.fromCodePoint(Number(`0${entity.slice(1)}`)) : (entities[entity] ?? match),
  );
  return text || undefined;
}

/** The code of an error document. Its other parts may quote the request with its token, so they are never shown. */
export function s3ErrorCodeOf(xml: string): string | undefined {
  const code = xmlTextOf(findXmlElements(xml, "Error")[0]?.content ?? "", "Code");
  return code !== undefined && /^[\w.]{1,80}$/.test(code) ? code : undefined;
}
