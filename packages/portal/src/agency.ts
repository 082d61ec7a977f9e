/** The agency that runs this portal. The notary writes these details into the HTML document, from its `agency.json`. */
export interface Agency {
  readonly name: string;
  /** The URL of the agency's emblem. */
  readonly seal?: string;
  readonly phone?: string;
  readonly email?: string;
  readonly website?: string;
  /** What staff read before they sign in. Each line is a paragraph. */
  readonly signInNotice?: string;
}

const agencyJson = globalThis.document?.querySelector<HTMLMetaElement>("meta[name=agency]")?.content;

/** Undefined when none is configured. */
export const agency: Agency | undefined = agencyJson === undefined ? undefined : JSON.parse(agencyJson);

export const siteName: string = agency?.name ?? "Attestry";
