/** `@attestry/core/internal/disclosure`: the calls of those who hand evidence over, and of a disclosure's recipient. */
import type { ExhibitList } from "../document/court-package.ts";
import { AttestryError } from "../errors.ts";
import type { CourtPackage, Disclosure, PackagePreview, PackingProgress, PreviewedEvent } from "./api-types.ts";
import { createSend, createStreamingSend, type HttpOptions } from "./http.ts";
import { getJson, postJson } from "./json-requests.ts";
import { type ChallengeReply, type SignWithPasskey, signInHash } from "./staff-client.ts";

export type { CourtPackage, Disclosure, PackagePreview, PackingProgress, PreviewedEvent };

export interface PackageRequest {
  /** Random idempotency key: repeating the request with the same key creates nothing new, and another request is refused. */
  readonly key: string;
  readonly exhibits: readonly string[];
  readonly purpose: string;
  readonly language?: "en" | "es";
  /** Events of other cases are withheld. Default: the one case that the exhibits share, or else none. */
  readonly case?: string;
  /** Log entries of further custody events to withhold. */
  readonly withhold?: readonly number[];
  /** Log entries of undecided events to show. */
  readonly reveal?: readonly number[];
}

export interface DisclosureRequest extends PackageRequest {
  readonly recipient: string;
  readonly address?: string;
  readonly days: number;
}

export interface DisclosureResult {
  readonly disclosure: Disclosure;
  /** To hand over, if the recipient has no address. */
  readonly link?: string;
  /** The witnesses whose confirmation was missing when the package was made. */
  readonly unconfirmedBy?: readonly string[];
}

type OnProgress = (progress: PackingProgress) => void;

/** For the role custodian. */
export interface DisclosureSenderClient {
  preview(request: Pick<PackageRequest, "exhibits" | "case">): Promise<PackagePreview>;
  export(request: PackageRequest, onProgress?: OnProgress): Promise<CourtPackage>;
  disclose(request: DisclosureRequest, onProgress?: OnProgress): Promise<DisclosureResult>;
  list(
    filter: Readonly<Partial<Record<"case" | "exhibit", string>>>,
  ): Promise<{ disclosures: Disclosure[]; hasMail: boolean }>;
  withdraw(id: string): Promise<Disclosure>;
}

export function createDisclosureSenderClient(options: HttpOptions): DisclosureSenderClient {
  const send = createSend(options);
  async function postUntilDone<T>(
    path: string,
    request: PackageRequest,
    onProgress: OnProgress | undefined,
  ): Promise<T> {
    for (;;) {
      const response = await postJson<T & { readonly progress?: PackingProgress }>(send, path, request);
      if (response.progress === undefined) return response;
      onProgress?.(response.progress); // the notary has waited a second before it answered
    }
  }
  return {
    preview: (request) => postJson(send, "/v1/packages/preview", request),
    export: async (request, onProgress) =>
      (await postUntilDone<{ package: CourtPackage }>("/v1/packages", request, onProgress)).package,
    disclose: (request, onProgress) => postUntilDone("/v1/disclosures", request, onProgress),
    list: (filter) => getJson(send, `/v1/disclosures?${new URLSearchParams(filter)}`, ["disclosures"]),
    withdraw: (id) => postJson(send, `/v1/disclosures/${id}/withdrawal`, {}),
  };
}

/** A file of the package, and where it is in the archive. */
export interface ReceivedFile {
  readonly path: string;
  readonly offset: number;
  readonly size: number;
}

/** Times are whole seconds of Unix time. */
export interface ReceivedPackage extends Readonly<Record<"recipient" | "sender" | "purpose" | "name", string>> {
  readonly expiresAt: number;
  readonly receivedAt: number | null;
  readonly list: ExhibitList;
  readonly size: number;
  readonly files: readonly ReceivedFile[];
}

export interface LinkInfo {
  readonly agency: string;
  /** Whether this browser is signed in. */
  readonly isIn: boolean;
  /** The recipient's address, mostly masked. Absent if only a passkey opens the link. */
  readonly address?: string;
}

/** What `POST /receive/ID/ACTION` answers, by the action. */
export interface LinkReplies {
  readonly link: LinkInfo;
  readonly code: { readonly ticket: string };
  readonly challenge: ChallengeReply;
  readonly session: object;
  readonly passkey: object;
  readonly receipt: Pick<ReceivedPackage, "receivedAt">;
}

/** It needs a `fetch` that keeps cookies. Every method throws NOT_FOUND once the disclosure is over. */
export interface DisclosureRecipientClient {
  /** The path of the whole package. */
  readonly packagePath: string;
  readLink(): Promise<LinkInfo>;
  /** Returns the ticket that goes with the code. */
  sendCode(): Promise<string>;
  signIn(ticket: string, code: string): Promise<void>;
  /** @param isNew whether the passkey is to become the recipient's */
  signInWithPasskey(sign: SignWithPasskey, isNew: boolean): Promise<void>;
  readContents(): Promise<ReceivedPackage>;
  readFile(file: ReceivedFile): Promise<Response>;
  /** Returns the time of the receipt. */
  confirmReceipt(): Promise<number | null>;
}

/** @param fragment what follows the "#" in the link. @throws NOT_FOUND if it is not complete */
export function createDisclosureRecipientClient(options: HttpOptions, fragment: string): DisclosureRecipientClient {
  const [, id, secret] = /^([0-9a-f]{20})\.([\w-]{43})$/.exec(fragment) ?? [];
  if (id === undefined) throw new AttestryError("NOT_FOUND", "This link is not complete.");
  const send = createSend(options);
  const sendStreaming = createStreamingSend(options);
  const packagePath = `/receive/${id}/package.zip`;
  const post = <Action extends keyof LinkReplies>(action: Action, body = {}): Promise<LinkReplies[Action]> =>
    postJson(send, `/receive/${id}/${action}`, { secret, ...body });
  return {
    packagePath,
    readLink: () => post("link"),
    sendCode: async () => (await post("code")).ticket,
    signIn: async (ticket, code) => void (await post("session", { ticket, code })),
    async signInWithPasskey(sign, isNew) {
      const { challenge } = await post("challenge");
      await post("passkey", { challenge, signatures: await sign(signInHash(challenge)), isNew });
    },
    readContents: () => getJson(send, `/receive/${id}/contents`, ["files"]),
    readFile: async ({ offset, size }) =>
      size === 0
        ? new Response("")
        : sendStreaming({ path: packagePath, headers: { range: `bytes=${offset}-${offset + size - 1}` } }),
    confirmReceipt: async () => (await post("receipt")).receivedAt,
  };
}
