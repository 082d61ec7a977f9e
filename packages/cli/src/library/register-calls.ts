/** The library's calls for registers. */
import { AttestryError } from "@attestry/core";
import {
  type ApplicationState,
  createRegisterClient,
  type RegisterClient,
  type RegisterRecord,
} from "@attestry/core/client";
import {
  checkApplication,
  checkEffectMatches,
  checkUndecidedOnLedger,
  describeRequestedEffect,
  describeStep,
  findLedgerEffect,
  stepOf,
  withEffect,
} from "@attestry/core/internal/signing";
import { partyOf } from "@attestry/core/register";
import { prepareApplication, submitApplication } from "../register/apply.ts";
import { checkNotWithheld, signAndApprove } from "../register/approve.ts";
import { describeApplication, fetchRules } from "../register/describe-application.ts";
import { fetchZoneFor } from "../register/parse-until.ts";
import { signPass } from "../register/party-session.ts";
import { warnOfNewAddress } from "../register/pass-address.ts";
import { optionalTokenOptions } from "../settings/administrator-token.ts";
import { chooseServer } from "../settings/choose-server.ts";
import { dataFolder, parseWholeNumber } from "../settings/cli-settings.ts";
import { contactNotary } from "../settings/contact-notary.ts";
import {
  checkNoPrivateKey,
  checkOptions,
  checkString,
  notaryOptionKinds,
  omitUndefined,
  requireKey,
} from "./arguments.ts";
import type { Application, ApproveOptions, PartyKey, ReadOptions, StepOptions } from "./types.ts";

const readOptionKinds = { ...notaryOptionKinds, key: "object", token: "string" } as const;

export async function readRecord(register: string, record: string, options: ReadOptions): Promise<RegisterRecord> {
  checkString(record, "The record's number");
  checkOptions(options, readOptionKinds);
  return (await connect(register, options)).record(register, record);
}

export async function readApplication(register: string, number: number, options: ReadOptions): Promise<Application> {
  const applicationNumber = parseWholeNumber(String(number), "The application's number", 0, Number.MAX_SAFE_INTEGER);
  checkOptions(options, readOptionKinds);
  const { application, shown, ledgerEffect } = await describeApplication(
    await connect(register, options),
    register,
    applicationNumber,
  );
  return {
    ...application,
    register,
    changes: shown.changes,
    details: shown.details,
    notes: shown.notes,
    ...(ledgerEffect && { ledgerEffect }),
  };
}

export async function applyForStep(
  target: readonly [register: string, record: string, step: string],
  options: StepOptions,
): Promise<Application> {
  const [register, record, step] = target;
  checkString(record, "The record's number");
  checkString(step, "The change type");
  const key = requireKey(options);
  checkOptions(options, {
    ...readOptionKinds,
    instrument: "string[]",
    from: "string or object",
    to: "string or object",
    name: "string",
    share: "string",
    add: "string",
    for: "string or object",
    forName: "string",
    amount: "string",
    until: "string",
    end: "string[]",
    set: "object",
    parcel: "string[]",
    into: "string[]",
    assign: "boolean",
    notified: "boolean",
    with: "string[]",
    holds: "object",
    ranks: "string[]",
    link: "string[]",
  });
  const { from, to, for: beneficiary, set = {}, holds = {} } = options;
  const change = omitUndefined({
    ...options,
    from: from && formatParty(from, "from"),
    to: to && formatParty(to, "to"),
    for: beneficiary && formatParty(beneficiary, "for"),
    set: Object.entries(set).map(([field, value]) => formatPair("set", field, value)),
    holds: Object.entries(holds).map(([number, holder]) => formatPair("holds", number, formatParty(holder, "holds"))),
  });
  const client = await connect(register, options);
  const prepared = await prepareApplication(
    target,
    client,
    { ...change, timeZone: await fetchZoneFor(options.until, { url: chooseServer(options) }) },
    async () => key,
  );
  const { state, description } = await submitApplication(client, prepared, change);
  const lodged = stepOf(state).step;
  // Only a step that was signed has been compared with the request.
  const isConfirmed = description !== undefined && lodged.ledger !== undefined && state.withheld !== true;
  const ledgerEffect: Application["ledgerEffect"] = isConfirmed ? "confirmed" : "unconfirmed";
  const effectLines = isConfirmed ? describeRequestedEffect(prepared.request, lodged) : [];
  const { changes, details } = withEffect(describeStep(lodged, prepared.values), effectLines);
  return {
    ...state,
    register,
    changes,
    details,
    notes: description?.notes ?? [],
    ...(lodged.ledger && { ledgerEffect }),
  };
}

export async function approveStep(application: Application, options: ApproveOptions): Promise<Application> {
  if (typeof application?.step !== "string")
    throw new AttestryError("USAGE", "approveStep takes the result of applyForStep or readApplication.");
  const key = requireKey(options);
  checkOptions(options, { ...readOptionKinds, lift: "string[]", answer: "string" });
  // An application that was refused on submission loses its number, which another application may have by now.
  if (application.state === "refused") return application;
  checkNotWithheld(application);
  const { register, changes, details = [], notes = [] } = application;
  // The caller may have stored or edited it since it was read, so a copy is parsed and checked anew.
  const checked = checkApplication({ ...application }, register, application.application);
  const client = await connect(register, options);
  const ledgerEffect = await recheckEffect(client, checked, application.ledgerEffect);
  const state = await signAndApprove(client, checked, key, options);
  return { ...state, register, changes, details, notes, ...(ledgerEffect && { ledgerEffect }) };
}

/** @throws VERIFY_DIGEST for a mismatch, now or when it was read; CONFLICT_EXISTS */
async function recheckEffect(
  client: RegisterClient,
  application: ApplicationState,
  statusAsRead: Application["ledgerEffect"],
): Promise<Application["ledgerEffect"]> {
  const { register, ledger, at } = stepOf(application).step;
  if (ledger === undefined) return undefined;
  checkUndecidedOnLedger(application);
  checkEffectMatches(application, statusAsRead);
  const effect = await findLedgerEffect(client, application, await fetchRules(client, register));
  // The step itself may have changed the record since it was read.
  if (effect?.status === "mismatch") checkUndecidedOnLedger(await client.application(register, at.number));
  checkEffectMatches(application, effect?.status);
  // A result that the caller has not seen confirms nothing.
  const status = statusAsRead ?? effect?.status;
  if (status !== "confirmed")
    process.emitWarning(`The effect of application ${at.number} on the ledger is not confirmed.`);
  return status;
}

/** Checks the notary against its pinned keys, and returns a client. With `options.key`, it sends a signed pass. */
async function connect(register: string, options: ReadOptions): Promise<RegisterClient> {
  checkString(register, "The register's name");
  const key = options.key === undefined ? undefined : requireKey(options);
  const url = chooseServer(options);
  const data = dataFolder(options.data);
  const { origin } = (await contactNotary(url, data)).status;
  if (key !== undefined) await warnOfNewAddress(data, url, origin, (warning) => process.emitWarning(warning));
  const { token } = options;
  const tokenOptions =
    token === undefined
      ? optionalTokenOptions({ server: url, data }, (warning) => process.emitWarning(warning))
      : { token };
  return createRegisterClient({ url, ...tokenOptions, pass: key && (() => signPass(key, origin)) });
}

/** Converts a party to the text that the command line accepts for it. */
function formatParty(party: PartyKey, option: string): string {
  checkNoPrivateKey(party, `The option ${option}`);
  if (typeof party === "string") return party;
  if (party?.publicKey !== undefined) return partyOf(party.publicKey);
  throw new AttestryError("USAGE", `The option ${option} takes a loaded key, or the path of a public key.`);
}

/** Formats an option as `NAME=VALUE`, the form that the command line accepts. */
function formatPair(option: string, name: string, value: string): string {
  if (!name.includes("=") && typeof value === "string") return `${name}=${value}`;
  throw new AttestryError("USAGE", `In the option ${option}, "${name}" must be a name without "=" for a string.`);
}
