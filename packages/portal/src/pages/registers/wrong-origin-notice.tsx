/** Passkeys work on one origin only. Users on another origin get a link to the right one. */
import type { VNode } from "preact";
import { decryptFromAddress } from "../../addresses/address-cipher.ts";
import { Alert } from "../../parts/alert.tsx";
import type { Terms } from "./terms.ts";

export interface WrongOriginNoticeProps {
  readonly words: Terms["elsewhere"];
  /** The origin on which the register accepts passkeys, if it has one. */
  readonly passkeyOrigin: string | undefined;
}

export function WrongOriginNotice({ words, passkeyOrigin }: WrongOriginNoticeProps): VNode {
  const { pathname, search, hash, origin } = location;
  // The other origin lacks this one's key, and encrypts the values again with its own.
  const fragment = hash && `#${decryptFromAddress(hash.slice(1)) ?? hash.slice(1)}`;
  const isCurrentOrigin = passkeyOrigin === origin;
  const otherOriginText = passkeyOrigin === undefined ? words.noOrigin : words.continueAt;
  return (
    <Alert tone="info" isStatic>
      <p class="usa-alert__text">
        {isCurrentOrigin ? words.noPasskeys : otherOriginText}{" "}
        {!isCurrentOrigin && passkeyOrigin !== undefined && (
          <a href={`${passkeyOrigin}${pathname}${search}${fragment}`}>{passkeyOrigin}</a>
        )}
      </p>
    </Alert>
  );
}
