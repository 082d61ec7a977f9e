/** Indexes in memory that find the few names, among very many, for which `compareNames` need be asked. */
import type { Name } from "./compare-names.ts";
import { type Feature, featuresOf, type MatchCondition, matchConditionsOf } from "./match-conditions.ts";

export interface NameIndex<Value> {
  add(name: Name, value: Value): void;
  /** The values of all names that match, and of a few others. */
  findCandidates(name: Name): Set<Value>;
}

export interface TypedNameIndex<Value> extends NameIndex<Value> {
  /** @param name the one that the value was added with */
  delete(name: Name, value: Value): void;
}

const meets = (features: ReadonlySet<Feature>, condition: MatchCondition): boolean =>
  condition.every((choices) => choices.some((feature) => features.has(feature)));

function append<Item>(itemsByFeature: Map<Feature, Item[]>, feature: Feature, item: Item): void {
  const items = itemsByFeature.get(feature);
  if (items === undefined) itemsByFeature.set(feature, [item]);
  else items.push(item);
}

/** The list of the condition whose features have the fewest items. */
function rarestListOf(condition: MatchCondition, itemsByFeature: ReadonlyMap<Feature, unknown[]>): readonly Feature[] {
  const counts = condition.map((list) => list.reduce((sum, one) => sum + (itemsByFeature.get(one)?.length ?? 0), 0));
  return condition[counts.indexOf(Math.min(...counts))] ?? [];
}

/** Holds typed names, and finds those that ask for a stored name. */
export function createTypedNameIndex<Value>(): TypedNameIndex<Value> {
  const itemsByFeature = new Map<Feature, { readonly condition: MatchCondition; readonly value: Value }[]>();
  return {
    add(typed, value) {
      for (const condition of matchConditionsOf(typed)) {
        const item = { condition, value };
        for (const feature of rarestListOf(condition, itemsByFeature)) append(itemsByFeature, feature, item);
      }
    },
    delete(typed, value) {
      for (const feature of matchConditionsOf(typed).flat(2)) {
        const otherItems = itemsByFeature.get(feature)?.filter((item) => item.value !== value) ?? [];
        if (otherItems.length === 0) itemsByFeature.delete(feature);
        else itemsByFeature.set(feature, otherItems);
      }
    },
    findCandidates(stored) {
      const features = featuresOf(stored);
      const values = new Set<Value>();
      for (const feature of features)
        for (const { condition, value } of itemsByFeature.get(feature) ?? [])
          if (meets(features, condition)) values.add(value);
      return values;
    },
  };
}

/** Holds stored names, and finds those that a typed name asks for. */
export function createStoredNameIndex<Value>(): NameIndex<Value> {
  const itemsByFeature = new Map<Feature, { readonly features: ReadonlySet<Feature>; readonly value: Value }[]>();
  return {
    add(stored, value) {
      const item = { features: featuresOf(stored), value };
      for (const feature of item.features) append(itemsByFeature, feature, item);
    },
    findCandidates(typed) {
      const values = new Set<Value>();
      for (const condition of matchConditionsOf(typed))
        for (const feature of rarestListOf(condition, itemsByFeature))
          for (const { features, value } of itemsByFeature.get(feature) ?? [])
            if (meets(features, condition)) values.add(value);
      return values;
    },
  };
}
