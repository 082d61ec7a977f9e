/**
 * The manual as the build writes it. Its pages are trees and not HTML, because the Content-Security-Policy lets no
 * script turn text into markup.
 */

export type ManualNode = string | ManualElement;
export type ManualElement = readonly [
  tag: string,
  attributes: Readonly<Record<string, string>>,
  ...children: ManualNode[],
];

export interface ManualPage {
  /** What follows `/manual/` in its address; empty for the first page. */
  readonly name: string;
  /** Its path in the repository. */
  readonly file: string;
  readonly title: string;
  /** Without the title. */
  readonly blocks: readonly ManualNode[];
}

export interface ManualSection {
  /** Its heading's anchor; empty for the text under the page's title. */
  readonly anchor: string;
  readonly heading: string;
  readonly text: string;
}

/** Address of the folder with `pages.json` and the pictures. */
export const filesPath = "/manual/files";

export function pageHref(name: string, anchor = ""): string {
  return `/manual${name && `/${name}`}${anchor && `#${anchor}`}`;
}

export function textOf(content: ManualNode): string {
  if (typeof content === "string") return content;
  const [tag, , ...children] = content;
  return children.map(textOf).join("") + (/^(p|li|td|th|pre|br)$/.test(tag) ? " " : "");
}

/** The elements with this tag, at any depth. */
export function findElements(nodes: readonly ManualNode[], tag: string): ManualElement[] {
  return nodes.flatMap((node) => {
    if (typeof node === "string") return [];
    const [ownTag, , ...children] = node;
    return ownTag === tag ? [node] : findElements(children, tag);
  });
}

export function sectionsOf({ title, blocks }: ManualPage): ManualSection[] {
  let section = { anchor: "", heading: title, text: "" };
  const sections = [section];
  for (const block of blocks) {
    if (typeof block !== "string" && /^h\d$/.test(block[0])) {
      section = { anchor: block[1]["id"] ?? "", heading: textOf(block), text: "" };
      sections.push(section);
    } else section.text += textOf(block);
  }
  return sections;
}
