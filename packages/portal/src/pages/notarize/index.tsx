/**
 * The page `notarize`: a clerk drops files, signs their hashes with a key that never leaves the browser, and gets the
 * proofs.
 */
import { encodeBase64Url } from "@attestry/core";
import type { EnrolledIssuer } from "@attestry/core/client";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { notary } from "../../notary-api.ts";
import type { PageProps } from "../../page-props.ts";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { SignIn } from "../../parts/sign-in.tsx";
import { Time } from "../../parts/time.tsx";
import { fetchSession, type Session } from "../../session.ts";
import { useReloadable, useRemote } from "../../use-remote.ts";
import { pinNotaryKeys } from "../../verify/first-contact.ts";
import { openDatabase } from "./device-database.ts";
import { type DeviceKey, loadDeviceKey } from "./device-key.ts";
import { Enrollment } from "./enrollment.tsx";
import { FilesSection } from "./files-section.tsx";
import { createJournal, type Journal } from "./journal.ts";
import type { NotarizeWords } from "./notarize-words.ts";
import { UnclaimedKey } from "./unclaimed-key.tsx";
import "../../style/notarize.scss";
import { Alert } from "../../parts/alert.tsx";

export function Page({ words }: PageProps<NotarizeWords>): VNode {
  const { value: session, problem } = useRemote(fetchSession, "session");
  return (
    <div class="notarize">
      <h1>{words.title}</h1>
      <p class="intro">{words.intro}</p>
      {problem && <ProblemAlert error={problem} />}
      {!session && !problem && <p>{words.loading}</p>}
      {session &&
        (session.signedIn ? (
          <DeviceDataLoader words={words} session={session} />
        ) : (
          <SignIn text={words.signIn} session={session} />
        ))}
    </div>
  );
}

interface DeviceData {
  readonly key: DeviceKey;
  readonly journal: Journal;
}

function DeviceDataLoader({
  words,
  session,
}: {
  readonly words: NotarizeWords;
  readonly session: Session;
}): VNode | null {
  const deviceData = useDeviceData(session);
  if (deviceData === undefined) return null;
  if (deviceData !== "none") return <NotarizeView words={words} session={session} deviceData={deviceData} />;
  return <Alert tone="error" text={words.storageUnavailable} />;
}

interface NotarizeViewProps {
  readonly words: NotarizeWords;
  readonly session: Session;
  readonly deviceData: DeviceData;
}

function NotarizeView({ words, session, deviceData: { key, journal } }: NotarizeViewProps): VNode {
  const { value: lookup, problem, reload } = useReloadable(() => findIssuer(encodeBase64Url(key.thumbprint)));
  const issuer = lookup?.issuer;
  const activeIssuer = issuer?.revokedAt === undefined ? issuer : undefined;
  return (
    <>
      {problem && <ProblemAlert error={problem} />}
      {issuer?.revokedAt !== undefined && <RevokedNotice words={words.enrolment} issuer={issuer} />}
      {lookup && issuer === undefined && <UnclaimedKey words={words.enrolment.unclaimed} session={session} />}
      {lookup && issuer === undefined && (
        <Enrollment words={words.enrolment} session={session} ownKey={key} onChange={reload} />
      )}
      {lookup && (
        <FilesSection words={words.files} ownKey={key} issuer={activeIssuer} journal={journal} session={session} />
      )}
    </>
  );
}

function RevokedNotice({
  words,
  issuer,
}: {
  readonly words: NotarizeWords["enrolment"];
  readonly issuer: EnrolledIssuer;
}): VNode {
  return (
    <Alert tone="warning" isStatic>
      <p class="usa-alert__text">
        {words.revoked} <Time at={issuer.revokedAt ?? ""} />. {words.reason}: {issuer.reason}
      </p>
    </Alert>
  );
}

/** The key and the journal of this device; "none" if the browser's storage is unavailable. */
function useDeviceData(session: Session): DeviceData | "none" | undefined {
  const [deviceData, setDeviceData] = useState<DeviceData | "none">();
  useEffect(() => {
    deviceDataPromise ??= loadDeviceData(session);
    deviceDataPromise.then(setDeviceData, () => {
      deviceDataPromise = undefined; // harmless: reported; the next visit tries again
      setDeviceData("none");
    });
  }, []);
  return deviceData;
}

/** The key and the journal are opened once per tab, because notarizing continues while other pages are open. */
let deviceDataPromise: Promise<DeviceData> | undefined;

async function loadDeviceData(session: Session): Promise<DeviceData> {
  const database = await openDatabase();
  await pinNotaryKeys(); // receipts are checked with the keys that are pinned now
  return { key: await loadDeviceKey(database, session), journal: createJournal(database) };
}

/** The key's enrollment; `issuer` is undefined when it is not enrolled. */
async function findIssuer(id: string): Promise<{ readonly issuer: EnrolledIssuer | undefined }> {
  return { issuer: (await notary.listIssuers()).find((issuer) => issuer.id === id) };
}
