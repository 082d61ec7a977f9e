/**
 * What lets a visitor play the county's people. The demo holds their passkeys, and signs as their phones would. The
 * notary has no shortcut for this: it sees an ordinary sign-in.
 */
import { AttestryError, decodeHex } from "@attestry/core";
import { signInHash } from "@attestry/core/internal/staff-client";
import {
  encodePass,
  type Hash,
  type PasskeyApproval,
  passHash,
  passkeyApproval,
  passSeconds,
  writeApproval,
} from "@attestry/core/register";
import { type CharacterRole, doorCharacters, loadCharacter, staffRoles } from "../county/county-people.ts";
import { findDoorWork } from "../county/door-work.ts";
import { createAssertion } from "../county/passkeys.ts";
import type { DemoContext } from "../stage/demo-context.ts";
import type { DoorName } from "../stage/office-protocol.ts";
import {
  type ChapterInput,
  type DoorEntry,
  doorNames,
  type IndexedScan,
  type SignedChallenge,
} from "../stage/tour-protocol.ts";

export type JsonRoute = readonly [route: string, answer: (input: ChapterInput) => unknown];

export function listDoorRoutes(context: DemoContext): JsonRoute[] {
  const routesOf = (door: DoorName): JsonRoute[] => [
    [`POST doors/${door}`, () => openDoor(context, door)],
    [`POST passkey/${door}`, (input) => signChallenge(context, doorCharacters[door], challengeOf(input))],
    [
      `POST sign-in/${door}`,
      async (input) => [writeApproval(await approve(context, doorCharacters[door], signInHash(challengeOf(input))))],
    ],
  ];
  return [...doorNames.flatMap(routesOf), ["POST sample-scan", createIndexedScan]];
}

async function openDoor(context: DemoContext, door: DoorName): Promise<DoorEntry> {
  await context.notary.start(); // the tour may have left it stopped
  const role = doorCharacters[door];
  const { name, party } = await loadCharacter(context, role);
  const entry = { county: context.origin, name, party, ...(await findDoorWork(context, door)) };
  if (role in staffRoles) return entry;
  const expiresAt = Math.floor(Date.now() / 1000) + passSeconds;
  const pass = encodePass(expiresAt, [await approve(context, role, passHash(context.origin, expiresAt))]);
  return { ...entry, pass: `${expiresAt} ${pass} ${party}` };
}

async function approve(context: DemoContext, role: CharacterRole, hash: Hash): Promise<PasskeyApproval> {
  const { signer } = await loadCharacter(context, role);
  return passkeyApproval(signer.publicKey, createAssertion(context, role, decodeHex(hash)));
}

/** @param challenge in base64 */
function signChallenge(context: DemoContext, role: CharacterRole, challenge: string): SignedChallenge {
  const { authenticatorData, clientDataJSON, signature } = createAssertion(
    context,
    role,
    Buffer.from(challenge, "base64"),
  );
  return {
    authenticatorData: toBase64(authenticatorData),
    clientDataJSON: toBase64(clientDataJSON),
    signature: toBase64(signature),
  };
}

async function createIndexedScan(): Promise<IndexedScan> {
  const { createSampleScan } = await import("../county/fill-recorder.ts"); // slow to load
  const { bytes, grantor, grantee, parcel, dollars } = await createSampleScan();
  return { pdf: toBase64(bytes), kind: "deed", dollars, names: [grantor, grantee, parcel] };
}

/** @throws USAGE */
function challengeOf({ challenge }: ChapterInput): string {
  if (challenge) return challenge;
  throw new AttestryError("USAGE", 'There is nothing to sign: "challenge" is missing.');
}

const toBase64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString("base64");
