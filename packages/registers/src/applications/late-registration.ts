/** Keeps a late birth out of the ordinary step, where the rules mark a late registration on certificates. */
import { type Comparison, lateKind, printsMark, profileLabelOf } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { type Hash, type Rules, type Step, valuesIn } from "@attestry/core/register";
import type { ReadContext } from "../store/state/register-context.ts";

/**
 * The refusal of a step that an entry `late` would stop, if more than a field's `late` days have passed since its date.
 * @param suppliedValues the step's values by their hashes, if its application is not stored yet
 */
export async function findLateRefusals(
  context: ReadContext,
  rules: Rules,
  step: Step,
  suppliedValues?: ReadonlyMap<Hash, string>,
): Promise<(Comparison & { readonly name: string })[]> {
  const { stops = [] } = rules.entries[lateKind] ?? {};
  if (!printsMark(rules, lateKind) || stops === "all" || !stops.includes(step.name)) return [];
  const record = await context.reader.readRecord(step.register, step.record);
  const dates = [...(record?.fields ?? []), ...valuesIn(step.change)].filter(({ name }) => rules.fields[name]?.late);
  const findOpening = await (await context.loadSecrets()).decryptAll(
    dates.map(({ digest }) => digest).filter((digest) => !suppliedValues?.has(digest)),
    suppliedValues === undefined ? { register: step.register, number: step.at.number } : undefined,
    record === undefined ? [] : [record],
  );
  const today = Date.parse(formatLocalDay(context.now(), context.timeZone ?? "UTC"));
  const profile = await context.profiles.readParsed(step.register);
  const [lateStep = ""] =
    Object.entries(rules.steps).find(([, { change }]) => change.includes(`end ${lateKind}`)) ?? [];
  const labelOf = (language: string): string => profileLabelOf(profile, "steps", lateStep, language);
  return [...new Map(dates.map(({ name, digest }) => [name, digest]))].flatMap(([name, digest]) => {
    const days = rules.fields[name]?.late ?? 0;
    const day = suppliedValues?.get(digest) ?? findOpening(digest)?.value ?? "";
    if (!(today - Date.parse(day) > days * 86_400_000)) return [];
    const text = {
      en: `More than ${days} days have passed since the birth. Apply for “${labelOf("en")}” (${lateStep}) instead, with evidence. It also needs a senior officer.`,
      es: `Han pasado más de ${days} días desde el nacimiento. Solicite “${labelOf("es")}” (${lateStep}), con pruebas. También la debe aprobar un funcionario superior.`,
    };
    return { name: lateKind, earlier: name, later: `state ${rules.steps[step.name]?.to}`, otherwise: "refuse", text };
  });
}
