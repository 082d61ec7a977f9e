/** `@attestry/core/internal/package`: the names and the list in a package for a court (docs/format/package.md). */

export const packageFileNames = {
  index: "index.html",
  list: "exhibits.json",
  declaration: "declaration.html",
  page: "verify.html",
  trust: "trust.json",
} as const;

/** The name under which the portal's build has the verifying page. */
export const builtVerifyPageName = "verify-package.html";

/** The content of `exhibits.json`. */
export interface ExhibitList {
  readonly id: string;
  readonly agency: string;
  /** Whole seconds of Unix time. */
  readonly madeAt: number;
  readonly exhibits: readonly ListedExhibit[];
  /** The witnesses whose required confirmation was missing when the package was made. */
  readonly unconfirmedBy?: readonly string[];
}

export interface ListedExhibit {
  readonly title: string;
  readonly officer?: string | undefined;
  /** The recording or document, and then its sidecars. */
  readonly files: readonly ExhibitFile[];
}

export interface ExhibitFile {
  /** Below the package's folder. */
  readonly path: string;
  readonly size: number;
  /** SHA-256, in hexadecimal. */
  readonly hash: string;
  /** What the notary knew of its registration when it made the package. A proof cannot show a revoked signer. */
  readonly standing: "in_force" | "revoked" | "superseded" | "revocation" | "issuer_revoked" | "unknown";
  /** Nobody has certified it, so `in_force` says only that the entry of its storing was not withdrawn. */
  readonly isOnlyStored?: true | undefined;
}
