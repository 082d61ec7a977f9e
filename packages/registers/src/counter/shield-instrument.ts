/**
 * Changes what the public sees of an instrument. Nobody but a clerk can tell whether the black areas cover a name, so
 * whatever may uncover one withholds the image, and only `releaseImage` ends that.
 */

import { AttestryError, encodeHex, equalBytes, isAttestryError, sha256 } from "@attestry/core";
import type { HiddenArea, ImageRelease, Shielding } from "@attestry/core/client";
import { removedState } from "@attestry/core/internal/register";
import { encodeErasure, type Hash, type RecordState } from "@attestry/core/register";
import { nameSeparator, parseProtectedNames, toProtectedName } from "../fields/protected-field.ts";
import { readVisibility } from "../records/audience/read-visibility.ts";
import { anonymousViewer, registrarViewer } from "../records/audience/viewer.ts";
import { readFieldValues } from "../records/field-values.ts";
import type { WriteLock } from "../store/state/register-context.ts";
import { changeRecord, checkVersion } from "./change-instrument.ts";
import { registerCounterStep } from "./counter-steps.ts";
import {
  type CounterContext,
  checkAreas,
  counterRefusalError,
  coversAnything,
  encodeAreas,
} from "./record-instrument.ts";
import { listTypedTexts } from "./typed-texts.ts";

type FieldValues = Readonly<Record<string, string | undefined>>;

/** What is to be shielded in one instrument. Without a version, no black area may be given. */
interface InstrumentShielding extends Partial<Omit<Shielding, "others">> {
  readonly number: string;
}

interface ShieldingPlan {
  /** What a step must set; undefined if none is needed. */
  readonly fieldValues: FieldValues | undefined;
  /** What must then be erased. */
  readonly digests: readonly Hash[];
}

const storedAreasOf = (values: FieldValues): HiddenArea[] => JSON.parse(values["counter-hidden"] ?? "[]");
const areaKeyOf = (area: HiddenArea): string => encodeAreas([area]);

function areasMissingFrom(others: readonly HiddenArea[], areas: readonly HiddenArea[]): HiddenArea[] {
  const otherKeys = new Set(others.map(areaKeyOf));
  return areas.filter((area) => !otherKeys.has(areaKeyOf(area)));
}

/** A fed image that awaits its release is withheld, whatever is stored, until a clerk's step sets `copy`. */
async function readShownValues(tx: WriteLock, record: RecordState): Promise<FieldValues> {
  const values = await readFieldValues(tx, record);
  const { isImageWithdrawn } = await readVisibility(tx, registrarViewer, record, ["withdrawal"]);
  return isImageWithdrawn ? { ...values, copy: "withheld" } : values;
}

const hasValues = (values: FieldValues, wanted: FieldValues): boolean =>
  Object.entries(wanted).every(([field, value]) => values[field] === value);

/** A rejection takes no further step, so its reason is only erased. */
export function allowsShielding({ context, register }: CounterContext, { state }: RecordState): boolean {
  return (
    state === "rejected" || context.ruleBook.current(register).rules.steps["shield"]?.from.includes(state) === true
  );
}

/** @throws MALFORMED_REQUEST, CONFLICT_EXISTS */
function checkStepAllowed(counter: CounterContext, record: RecordState, version = record.version): void {
  checkVersion(record, version);
  if (allowsShielding(counter, record)) return;
  const problem = `The register's rules do not allow shielding ${record.number}, since it is ${record.state}.`;
  throw record.state === removedState
    ? counterRefusalError(
        `${problem} Ask an administrator to save the feed's set-up again, and have the new rules approved.`,
        "old_feed_rules",
      )
    : counterRefusalError(
        `${problem} Ask an administrator to add that state to the change type "shield".`,
        "old_rules",
      );
}

function copyAfterShielding(values: FieldValues, areas: readonly HiddenArea[], protectsMore: boolean): string {
  const mayUncover = values["protected"] !== undefined && areasMissingFrom(areas, storedAreasOf(values)).length > 0;
  const wasPublic = values["copy"] === "whole" || values["copy"] === "redacted";
  if (protectsMore || mayUncover || !wasPublic) return "withheld";
  return areas.length > 0 ? "redacted" : "whole";
}

/** Works out what is still to do, and changes nothing. @throws MALFORMED_REQUEST, CONFLICT_EXISTS */
async function planShielding(
  tx: WriteLock,
  counter: CounterContext,
  record: RecordState,
  shielding: InstrumentShielding,
): Promise<ShieldingPlan> {
  const secrets = await tx.loadSecrets();
  const sameNameAs = (a: string) => (b: string) => equalBytes(secrets.nameSearchKeyOf(a), secrets.nameSearchKeyOf(b));
  const values = await readShownValues(tx, record);
  const names = shielding.names?.map(toProtectedName) ?? [];
  const protectedNames = parseProtectedNames(values["protected"]);
  const typedTexts = await listTypedTexts(tx, record);
  const isRejected = record.state === "rejected";
  // Nothing is left of an erased reason, by which a repeated request could be recognized.
  if (isRejected && typedTexts.length === 0) return { fieldValues: undefined, digests: [] };
  const knownNames = [...protectedNames, ...typedTexts.map(({ text }) => text)];
  const unknownName = names.find((name) => !knownNames.some(sameNameAs(name)));
  if (unknownName !== undefined)
    throw counterRefusalError(`The index of ${record.number} has no "${unknownName}".`, "name");
  const named = typedTexts.filter(({ text }) => names.some(sameNameAs(text)));
  const exposed = typedTexts.filter(
    (typed) => named.includes(typed) || named.some(({ field }) => field !== undefined && field === typed.field),
  );
  for (const name of [...names, ...exposed.map(({ text }) => text)])
    if (!protectedNames.some(sameNameAs(name))) protectedNames.push(name);
  const { version, hidden: areas = storedAreasOf(values) } = shielding;
  const hasScan = values["counter-scan"] !== undefined;
  if (hasScan) checkAreas(areasMissingFrom(storedAreasOf(values), areas), Number(values["pages"]));
  const fieldValues = {
    ...(hasScan && {
      copy: copyAfterShielding(values, areas, exposed.length > 0 || shielding.isWithheld === true),
      "counter-hidden": encodeAreas(areas),
    }),
    ...(protectedNames.length > 0 && { protected: protectedNames.join(nameSeparator) }),
  };
  const digests = [...new Set(exposed.map(({ digest }) => digest))];
  if (isRejected || hasValues(values, fieldValues)) return { fieldValues: undefined, digests };
  checkStepAllowed(counter, record, version);
  return { fieldValues, digests };
}

/**
 * Shields one instrument up to that stage. Each call plans anew, since colleagues work between the stages.
 * - `check` changes nothing.
 * - `withhold` copies the names to a field that only staff see, and withholds the image.
 * - `erase` also erases the names where they were, which cannot be undone.
 */
function shieldUpTo(
  stage: "check" | "withhold" | "erase",
  counter: CounterContext,
  shielding: InstrumentShielding,
): Promise<void> {
  const { register } = counter;
  const { number } = shielding;
  return changeRecord(counter, number, async (tx, record, header) => {
    const { fieldValues, digests } = await planShielding(tx, counter, record, shielding);
    if (stage !== "check" && fieldValues !== undefined)
      await registerCounterStep(tx, { ...header, name: "shield", fieldValues });
    if (stage !== "erase" || digests.length === 0) return;
    const order = encodeHex(sha256((await tx.reader.readSteps(register, number)).at(-1)?.step ?? new Uint8Array()));
    await tx.eraseValues(encodeErasure({ register, record: number, digests, order, time: tx.now() }));
  });
}

function halfShieldedError(cause: unknown, failed: string, unfinished: ReadonlySet<string>): AttestryError {
  const { code, message } = isAttestryError(cause) ? cause : new AttestryError("FATAL_INTERNAL");
  const numbers = [...new Set([failed, ...unfinished])];
  // Of an internal error, the client is told only the `reason`.
  const reason = `Shielding stopped at ${failed}, and names may still be public in ${numbers.join(", ")}. Send the request again.`;
  return new AttestryError(code, `${message} ${reason}`, { cause, data: { fault: "half_shielded", reason, numbers } });
}

/**
 * Shields names, or the values of typed fields, in every version of this instrument and of the `others`. So no page,
 * search or alert can show them. Nothing is erased until all instruments have taken their steps, and a request that was
 * cut off is completed by repeating it.
 * @throws CONFLICT_EXISTS if the record has changed, since the areas replace those that a colleague may have drawn; any
 * code with the fault `half_shielded`, and the `numbers` of the unfinished instruments, the one that failed first
 */
export async function shieldNames(
  counter: CounterContext,
  number: string,
  { others = [], ...shielding }: Shielding,
): Promise<void> {
  const first = { ...shielding, number };
  const unfinished = new Set([number, ...others.map((other) => other.number)]);
  if (unfinished.size <= others.length) throw counterRefusalError("List each instrument only once.", "listed_twice");
  async function continueWith(stage: "withhold" | "erase", instrument: InstrumentShielding): Promise<void> {
    await shieldUpTo(stage, counter, instrument).catch((error: unknown) => {
      throw halfShieldedError(error, instrument.number, unfinished);
    });
    if (stage === "erase") unfinished.delete(instrument.number);
  }
  for (const other of others) await shieldUpTo("check", counter, other);
  await shieldUpTo("withhold", counter, first);
  try {
    for (const other of others) await continueWith("withhold", other);
    // The clerk's own page comes last, so that it shows the name for as long as any other does.
    for (const instrument of [...others, { number, names: shielding.names ?? [] }])
      await continueWith("erase", instrument);
  } finally {
    await counter.context.searchIndex.purgeErased();
  }
}

/**
 * Gives the public a copy with these areas black: the clerk's word that they cover all that is protected.
 * @throws CONFLICT_EXISTS if the record has changed, since a colleague may have protected another name
 */
export function releaseImage(
  counter: CounterContext,
  number: string,
  { version, hidden }: ImageRelease,
): Promise<void> {
  return changeRecord(counter, number, async (tx, record, header) => {
    const values = await readShownValues(tx, record);
    if (values["counter-scan"] === undefined) throw counterRefusalError(`${number} has no image.`, "no_image");
    const areas = hidden ?? storedAreasOf(values);
    checkAreas(areasMissingFrom(storedAreasOf(values), areas), Number(values["pages"]));
    if ((await readVisibility(tx, anonymousViewer, record, ["access"])).access !== "public")
      throw counterRefusalError("No image of this kind of document is public.", "restricted_kind");
    if (record.fields.some(({ name }) => name === "protected") && !areas.some(coversAnything))
      throw counterRefusalError("Black out what is protected before you release the image.", "uncovered");
    const copy = areas.length > 0 ? "redacted" : "whole";
    const fieldValues = { copy, "counter-hidden": encodeAreas(areas) };
    if (hasValues(values, fieldValues)) return;
    checkStepAllowed(counter, record, version);
    await registerCounterStep(tx, { ...header, name: "shield", fieldValues });
  });
}
