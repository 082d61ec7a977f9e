/**
 * Changes what the public sees of an instrument. Nobody but a clerk can tell whether the black areas cover a name, so
 * whatever may uncover one withholds the image, and only `releaseImage` ends that.
 */
import { encodeHex, equalBytes, sha256 } from "@attestry/core";
import type { HiddenArea, ImageRelease, Shielding } from "@attestry/core/client";
import { isTypedField } from "@attestry/core/internal/register";
import { encodeErasure, type Hash, partiesIn, type RecordState, valuesIn } from "@attestry/core/register";
import { nameSeparator, parseProtectedNames, toProtectedName } from "../fields/protected-field.ts";
import { readAccess } from "../records/audience/restricted-kinds.ts";
import type { WriteLock } from "../store/state/register-context.ts";
import { changeRecord, checkVersion } from "./change-instrument.ts";
import { readFieldValues, registerCounterStep } from "./counter-steps.ts";
import {
  type CounterContext,
  checkAreas,
  counterRefusalError,
  coversAnything,
  encodeAreas,
} from "./record-instrument.ts";

type FieldValues = Readonly<Record<string, string | undefined>>;

/** A line of the index, or a version of a field. */
interface TypedText {
  readonly digest: Hash;
  readonly text: string;
  readonly field?: string;
}

const storedAreasOf = (values: FieldValues): HiddenArea[] => JSON.parse(values["counter-hidden"] ?? "[]");
const areaKeyOf = (area: HiddenArea): string => encodeAreas([area]);

function areasMissingFrom(others: readonly HiddenArea[], areas: readonly HiddenArea[]): HiddenArea[] {
  const otherKeys = new Set(others.map(areaKeyOf));
  return areas.filter((area) => !otherKeys.has(areaKeyOf(area)));
}

/** All that clerks have typed into the record, in every version, unless it is erased. */
async function listTypedTexts(tx: WriteLock, register: string, record: RecordState): Promise<TypedText[]> {
  const changes = (await tx.reader.readSteps(register, record.number)).flatMap(({ parsedStep }) => parsedStep.change);
  const places = [
    ...[...new Set(partiesIn(changes))].map((digest) => ({ digest })),
    ...valuesIn(changes).flatMap(({ name: field, digest }) => (isTypedField(field) ? { digest, field } : [])),
  ];
  const digests = places.map(({ digest }) => digest);
  const findOpening = await (await tx.loadSecrets()).decryptAll(digests, undefined, [record]);
  return places.flatMap((place) => {
    const value = findOpening(place.digest)?.value;
    return value === undefined ? [] : { ...place, text: toProtectedName(value) };
  });
}

/** Registers a step, unless the record has these values already. */
async function setPublicFields(
  tx: WriteLock,
  { register, clerk }: CounterContext,
  record: RecordState,
  version: number,
  fieldValues: FieldValues,
): Promise<void> {
  const values = await readFieldValues(tx, record);
  if (Object.entries(fieldValues).every(([field, value]) => values[field] === value)) return;
  checkVersion(record, version);
  await registerCounterStep(tx, { register, record: record.number, version, name: "shield", clerk, fieldValues });
}

function copyAfterShielding(values: FieldValues, areas: readonly HiddenArea[], protectsMore: boolean): string {
  const mayUncover = values["protected"] !== undefined && areasMissingFrom(areas, storedAreasOf(values)).length > 0;
  const wasPublic = values["copy"] === "whole" || values["copy"] === "redacted";
  if (protectsMore || mayUncover || !wasPublic) return "withheld";
  return areas.length > 0 ? "redacted" : "whole";
}

/**
 * Moves the names, or the values of typed fields, to a field that only staff see, and then erases them where they were,
 * in every version. So no page, search or alert can show them. A request that was cut off between the two is completed
 * by repeating it. A rejection takes no further step, so its reason is only erased.
 * @throws CONFLICT_EXISTS if the record has changed, since the areas replace those that a colleague may have drawn
 */
export async function shieldNames(counter: CounterContext, number: string, shielding: Shielding): Promise<void> {
  const { register } = counter;
  await changeRecord(counter, number, async (tx, record) => {
    const secrets = await tx.loadSecrets();
    const sameNameAs = (a: string) => (b: string) => equalBytes(secrets.nameSearchKeyOf(a), secrets.nameSearchKeyOf(b));
    const values = await readFieldValues(tx, record);
    const names = shielding.names?.map(toProtectedName) ?? [];
    const protectedNames = parseProtectedNames(values["protected"]);
    const typedTexts = await listTypedTexts(tx, register, record);
    const knownNames = [...protectedNames, ...typedTexts.map(({ text }) => text)];
    const unknownName = names.find((name) => !knownNames.some(sameNameAs(name)));
    if (unknownName !== undefined) throw counterRefusalError(`The index of ${number} has no "${unknownName}".`, "name");
    const named = typedTexts.filter(({ text }) => names.some(sameNameAs(text)));
    const exposed = typedTexts.filter(
      (typed) => named.includes(typed) || named.some(({ field }) => field !== undefined && field === typed.field),
    );
    for (const name of [...names, ...exposed.map(({ text }) => text)])
      if (!protectedNames.some(sameNameAs(name))) protectedNames.push(name);
    const { version, hidden: areas = storedAreasOf(values) } = shielding;
    const hasScan = values["counter-scan"] !== undefined;
    if (hasScan) checkAreas(areasMissingFrom(storedAreasOf(values), areas), Number(values["pages"]));
    if (record.state !== "rejected")
      await setPublicFields(tx, counter, record, version, {
        ...(hasScan && {
          copy: copyAfterShielding(values, areas, exposed.length > 0 || shielding.isWithheld === true),
          "counter-hidden": encodeAreas(areas),
        }),
        ...(protectedNames.length > 0 && { protected: protectedNames.join(nameSeparator) }),
      });
    if (exposed.length === 0) return;
    const digests = exposed.map(({ digest }) => digest);
    const order = encodeHex(sha256((await tx.reader.readSteps(register, number)).at(-1)?.step ?? new Uint8Array()));
    await tx.eraseValues(encodeErasure({ register, record: number, digests, order, time: tx.now() }));
  });
  await counter.context.searchIndex.purgeErased();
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
  return changeRecord(counter, number, async (tx, record) => {
    const values = await readFieldValues(tx, record);
    if (values["counter-scan"] === undefined) throw counterRefusalError(`${number} has no image.`, "no_image");
    const areas = hidden ?? storedAreasOf(values);
    checkAreas(areasMissingFrom(storedAreasOf(values), areas), Number(values["pages"]));
    if ((await readAccess(tx, record)) !== "public")
      throw counterRefusalError("No image of this kind of document is public.", "restricted_kind");
    if (record.fields.some(({ name }) => name === "protected") && !areas.some(coversAnything))
      throw counterRefusalError("Black out what is protected before you release the image.", "uncovered");
    const copy = areas.length > 0 ? "redacted" : "whole";
    await setPublicFields(tx, counter, record, version, { copy, "counter-hidden": encodeAreas(areas) });
  });
}
