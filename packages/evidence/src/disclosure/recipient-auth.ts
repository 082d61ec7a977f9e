/**
 * Authenticates a recipient, by the link's secret and either a code from their mail or their passkey. Codes and passes
 * derive from the notary's key and are not stored: so every notary of the log accepts them, and none leaves a trace.
 *
 * The link is `/receive#ID.SECRET`. The secret, the codes and the pass are HMAC-SHA-256 values under a key derived from
 * the notary's own key. A code works only in the browser that asked for it, which then gets the pass as a cookie.
 */

import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { createSecretMatcher, generateSecret, refusalOf } from "@attestry/notary/internal/access";
import { createSealedStore } from "@attestry/notary/internal/collections";
import { mailRefusalOf } from "@attestry/notary/internal/notices";
import { createRateLimiter } from "@attestry/platform/internal/http";
import { type Disclosure, packageRows } from "./disclosure-collections.ts";
import { deriveDisclosureSecret } from "./disclosure-deps.ts";
import type { DisclosureService } from "./disclosure-service.ts";
import { createGuessLimiter, guessRateLimit } from "./guess-limiter.ts";
import { buildCodeMail } from "./recipient-mails.ts";

export interface RecipientAuth {
  /** @throws NOT_FOUND, alike for a wrong secret and for a disclosure that is over */
  findByLink(id: string, secret: string): Promise<Disclosure>;
  /** @throws POLICY_UNAUTHORISED; NOT_FOUND when the disclosure is over */
  findByPass(id: string, pass: string | undefined): Promise<Disclosure>;
  /** Mails a code. Returns the ticket, without which it is useless. @throws POLICY_RATE, UNAVAILABLE_SERVER */
  sendCode(disclosure: Disclosure): Promise<string>;
  /** @throws POLICY_SIGN_IN, POLICY_RATE */
  checkCode(disclosure: Disclosure, ticket: string, code: string): Promise<void>;
  /** Only the first passkey is kept. */
  addPasskey(disclosure: Disclosure, party: string): Promise<void>;
  /** @throws POLICY_SIGN_IN unless one of the keys is the recipient's */
  checkPasskey(disclosure: Disclosure, parties: readonly string[]): Promise<void>;
  /** For the cookie of somebody who has been checked. */
  issuePass(disclosure: Disclosure): string;
  isValidPass(id: string, pass: string | undefined): boolean;
}

const codeTtlSeconds = 10 * 60;
/** Long enough to outlast a long download. */
const passTtlSeconds = 12 * 3600;

export function createRecipientAuth({ deps, disclosures }: DisclosureService): RecipientAuth {
  const { now, mail, access } = deps;
  const rows = createSealedStore(packageRows, access.sources);
  const mailLimiter = createRateLimiter(guessRateLimit);
  const checkGuess = createGuessLimiter(deps);
  const derivePass = (id: string, expiresAt: number): string =>
    `${expiresAt}-${deriveDisclosureSecret(deps, "pass", id, expiresAt)}`;

  function deriveCode(id: string, ticket: string): string {
    const number = Buffer.from(deriveDisclosureSecret(deps, "code", id, ticket), "base64url").readUIntBE(0, 6);
    return String(number % 1e8).padStart(8, "0");
  }

  function isValidPass(id: string, pass = ""): boolean {
    const expiresAt = Number.parseInt(pass, 10);
    return now() < expiresAt && createSecretMatcher(derivePass(id, expiresAt))(pass);
  }

  access.principals.defineKind("disclosure-link", async (id) => {
    const disclosure = await disclosures.read(id);
    return disclosure !== undefined && disclosures.isActive(disclosure) ? {} : { endReason: "the disclosure is over" };
  });

  async function requireActive(id: string | undefined): Promise<Disclosure> {
    const disclosure = id === undefined ? undefined : await disclosures.read(id);
    if (disclosure === undefined) throw refusalOf("disclosure-link", "unknown link");
    await access.principals.checkMayAct({ kind: "disclosure-link", id: disclosure.id });
    return disclosure;
  }

  return {
    isValidPass,
    issuePass: ({ id }) => derivePass(id, now() + passTtlSeconds),
    findByLink: (id, secret) =>
      requireActive(createSecretMatcher(deriveDisclosureSecret(deps, "link", id))(secret) ? id : undefined),
    async findByPass(id, pass) {
      if (!isValidPass(id, pass)) throw new AttestryError("POLICY_UNAUTHORISED", "Open the link that you were sent.");
      return requireActive(id);
    },
    async sendCode(disclosure) {
      const { id, address } = disclosure;
      if (address === null) throw new AttestryError("MALFORMED_REQUEST", "This link is opened with a passkey.");
      mailLimiter.consume(id, 1);
      const ticket = `${now() + codeTtlSeconds}-${generateSecret()}`;
      await mail.send(buildCodeMail(disclosure, address, deriveCode(id, ticket))).catch((cause: unknown) => {
        const refusal = "The mail server refuses to send a code to this address. Ask the sender for a new link.";
        if (mailRefusalOf(cause) !== undefined)
          throw new AttestryError("MALFORMED_REQUEST", refusal, { cause, data: { fault: "refused" } });
        throw new AttestryError("UNAVAILABLE_SERVER", "The code could not be sent. Try again later.", { cause });
      });
      return ticket;
    },
    async checkCode(disclosure, ticket, code) {
      const { id, address } = disclosure;
      const isCorrect =
        address !== null && now() < Number.parseInt(ticket, 10) && createSecretMatcher(deriveCode(id, ticket))(code);
      await checkGuess(disclosure, isCorrect);
      if (!isCorrect) throw new AttestryError("POLICY_SIGN_IN", "The code is wrong, or has expired.");
    },
    addPasskey: ({ id, expires_at }, content) =>
      rows.add({ id, kind: "passkey", expires_at, content }).catch(fallbackIf(hasCode("CONFLICT_EXISTS"), undefined)),
    async checkPasskey({ id }, parties) {
      const [passkeyRow] = await rows.find({ id, kind: "passkey" });
      if (passkeyRow === undefined || !parties.includes(passkeyRow.content))
        throw new AttestryError("POLICY_SIGN_IN", "This passkey does not open the link.");
    },
  };
}
