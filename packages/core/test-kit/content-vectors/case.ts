/** The form of a vector in `vectors/content.json`. `vectors/README.md` describes its members. */
import { type CheckName, encodeBase64, encodeUtf8, type Verdict } from "../../src/index.ts";
import { time } from "./office.ts";

export const kinds = [
  "file",
  "sealed-pdf",
  "extract",
  "credential",
  "row",
  "recording",
  "clip",
  "mail",
  "zip",
  "qr-facts",
] as const;

export const features = [
  "plain",
  "witnesses",
  "later",
  "status",
  "authority",
  "quoted-checkpoint",
  "evm-anchor",
  "time-stamp",
  "rsa",
  "certificate",
  "key-change",
  "renewal",
] as const;

/** The verdict of each document in a mail or archive, by its path. */
type Documents = Readonly<Record<string, Verdict>>;

interface ExpectedStanding {
  readonly state: string;
  readonly reason?: string;
  readonly cause?: string;
}

export interface ContentVector {
  readonly name: string;
  readonly kind: (typeof kinds)[number];
  readonly feature: (typeof features)[number];
  readonly fileName: string;
  /** Base64, as is `proof`. */
  readonly content: string;
  readonly proof?: string | undefined;
  readonly trust: object;
  readonly now: number;
  readonly options?: { readonly nonce: string; readonly audience: string } | undefined;
  readonly expect: {
    readonly verdict: Verdict;
    readonly check?: CheckName | undefined;
    readonly documents?: Documents | undefined;
    readonly standing?: ExpectedStanding | undefined;
  };
}

interface Input extends Pick<ContentVector, "kind" | "feature" | "fileName" | "trust" | "options"> {
  readonly content: Uint8Array | string;
  readonly proof?: Uint8Array | undefined;
  readonly now?: number;
  readonly documents?: Documents;
  readonly standing?: ExpectedStanding;
}

/** The verdict is written down from the specification, and never computed. */
export type Case = readonly [name: string, expected: Verdict | `${Verdict} by ${CheckName}`, input?: Partial<Input>];

/** One vector for each case, whose input replaces parts of the usual one. */
export function vectorsOf(usual: Input, cases: readonly Case[]): ContentVector[] {
  return cases.map(([name, expected, input]) => {
    const {
      kind,
      feature,
      fileName,
      content,
      proof,
      trust,
      now = time + 60,
      options,
      documents,
      standing,
    } = { ...usual, ...input };
    const [verdict, check] = expected.split(" by ") as [Verdict, CheckName?];
    return {
      name: `${kind}: ${name}`,
      kind,
      feature,
      fileName,
      content: encodeBase64(typeof content === "string" ? encodeUtf8(content) : content),
      proof: proof && encodeBase64(proof),
      trust,
      now,
      options,
      expect: { verdict, check, documents, standing },
    };
  });
}

/** The bytes with one text replaced. @throws if they lack it */
export function replaced(bytes: Uint8Array, text: string, by: string): Uint8Array {
  const whole = Buffer.from(bytes).toString("latin1");
  if (!whole.includes(text)) throw new Error(`"${text}" is not there to be replaced`);
  return Uint8Array.from(Buffer.from(whole.replace(text, by), "latin1"));
}
