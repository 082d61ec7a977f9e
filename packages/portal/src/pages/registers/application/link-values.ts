/**
 * The typed values, such as names, after the "#" of an application's address, where no server sees them. They are plain
 * only in a link that is made for sharing. A value is trusted only once its hash matches one in the step.
 */
import type { RegisterValue } from "@attestry/core/client";
import { useEffect, useMemo } from "preact/hooks";
import { decryptFromAddress, encryptForAddress } from "../../../addresses/address-cipher.ts";
import type { Session } from "../../../session.ts";
import { useRemote } from "../../../use-remote.ts";
import { readKnownSession } from "../recognition.ts";
import { applicationHref } from "../register-hrefs.ts";
import type { ApplicationData } from "./load-application.ts";

/** As compactly as possible, since the link goes into QR codes. Outlines of land are left out, since they are public. */
function encodeValues(values: readonly RegisterValue[]): string {
  const names = values.filter(({ field }) => field !== "outline");
  return String(new URLSearchParams(names.map(({ salt, field, value }) => [`${salt}.${field}`, value])));
}

function parseValues(text: string): RegisterValue[] {
  return [...new URLSearchParams(text)].flatMap(([name, value]) => {
    const [salt = "", field = ""] = name.split(/\.(.*)/s);
    return /^[\w-]{22}$/.test(salt) ? [{ salt, field, value }] : [];
  });
}

/** The end of the address in the user's own browser. */
export function ownFragmentOf(values: readonly RegisterValue[]): string {
  const text = encodeValues(values);
  return text && `#${encryptForAddress(text)}`;
}

/** The link for the other approvers. It has no values if all of them are officials, whom the notary shows those. */
export function sharedHrefOf({ application, step, rules }: ApplicationData, values: readonly RegisterValue[]): string {
  const approvers = rules.steps[step.name]?.needs.flat() ?? [];
  const isForOfficials = approvers.every((role) => role === "applicant" || role === "order" || role in rules.officials);
  const text = isForOfficials ? "" : encodeValues(values);
  return `${location.origin}${applicationHref(step.register, application.application)}${text && `#${text}`}`;
}

/** Encrypts the address if it is a shared link, once the notary has said whose key to use, or has failed to. */
export function useEncryptedFragment(): void {
  const { value: session, problem } = useRemote(readKnownSession, "session");
  const isSettled = session !== undefined || problem !== undefined;
  useEffect(() => {
    const sharedValues = parseValues(location.hash.slice(1));
    if (isSettled && sharedValues.length > 0) history.replaceState(null, "", ownFragmentOf(sharedValues));
  });
}

/** @param session undefined until it is known, with its key */
export function useLinkValues(session: Session | undefined): RegisterValue[] {
  const fragment = location.hash.slice(1);
  return useMemo(() => parseValues(decryptFromAddress(fragment) ?? fragment), [fragment, session]);
}
