/** The published fees of five offices, and totals that were worked out by hand. Amounts are cents. */
import type { Fee, FeeSchedule, Rate } from "../src/register/profile/register-profile.ts";

const fee = (label: string, amount: number, more: Partial<Fee> = {}): Fee => ({
  label: { en: label },
  for: ["record"],
  amount,
  after: 0,
  when: {},
  ...more,
});
const only = (...kind: string[]): Partial<Fee> => ({ when: { kind } });
const except = (...kind: string[]): Partial<Fee> => ({ unless: { kind } });
const perUnit = (unit: number, amount: number): Rate => ({
  unit,
  rounding: "up",
  marginal: false,
  brackets: [{ amount }],
});

function kingTax(lowerBy: number): Fee {
  const limits = [52_500_000, 152_500_000, 302_500_000].map((upTo) => ({ upTo: upTo - lowerBy }));
  const brackets = [1.6, 1.78, 3.25, 3.5].map((percent, index) => ({ ...limits[index], percent }));
  return fee("Excise tax", 0, { ...only("deed"), rate: { rounding: "nearest", marginal: true, brackets } });
}

export interface WorkedExample {
  readonly kind: string;
  readonly day: string;
  readonly pages: number;
  readonly names: number;
  readonly price?: number;
  readonly exemption?: string;
  readonly total: number;
}

const deed = { kind: "deed", day: "2026-06-01", pages: 1, names: 2 };

export const feeTables: Readonly<Record<string, { fees: FeeSchedule; examples: readonly WorkedExample[] }>> = {
  "Wake County": {
    fees: {
      currency: "USD",
      items: [
        fee("Recording", 2600, except("mortgage", "release")),
        fee("Further pages", 400, { per: "page", after: 15, ...except("mortgage", "release") }),
        fee("Mortgage", 6400, only("mortgage")),
        fee("Further pages of a mortgage", 400, { per: "page", after: 35, ...only("mortgage") }),
        fee("Further names", 200, { per: "name", after: 20, ...except("release") }),
        fee("Excise tax", 0, { ...only("deed"), rate: perUnit(50_000, 100) }),
      ],
    },
    examples: [
      { ...deed, pages: 17, names: 22, price: 10_480_000, total: 24_800 },
      { ...deed, kind: "mortgage", pages: 36, total: 6800 },
      { ...deed, kind: "release", pages: 40, names: 30, total: 0 },
    ],
  },
  Florida: {
    fees: {
      currency: "USD",
      items: [
        fee("First page", 1000),
        fee("Further pages", 850, { per: "page", after: 1 }),
        fee("Further names", 100, { per: "name", after: 4 }),
        fee("Deed stamps", 0, { ...only("deed"), rate: perUnit(10_000, 70) }),
        fee("Mortgage stamps", 0, { ...only("mortgage"), rate: perUnit(10_000, 35) }),
        fee("Intangible tax", 0, {
          ...only("mortgage"),
          rate: { rounding: "nearest", marginal: false, brackets: [{ percent: 0.2 }] },
        }),
      ],
    },
    examples: [
      { ...deed, kind: "mortgage", pages: 12, names: 5, price: 28_005_000, total: 164_495 },
      { ...deed, price: 35_000_000, total: 246_000 },
    ],
  },
  "Storey County": {
    fees: {
      currency: "USD",
      items: [],
      later: [
        {
          from: "2017-10-01",
          exemptions: { "parent-to-child": { en: "Parent to child" } },
          items: [
            fee("Recording", 3500),
            fee("Transfer tax", 0, { ...only("deed"), rate: perUnit(100_000, 390), waivedBy: ["parent-to-child"] }),
          ],
        },
      ],
    },
    examples: [
      { ...deed, price: 30_000_000, total: 120_500 },
      { ...deed, exemption: "parent-to-child", total: 3500 },
    ],
  },
  "San Francisco": {
    fees: {
      currency: "USD",
      exemptions: { "owner-occupier": { en: "Owner occupier" } },
      items: [
        fee("First page", 1400),
        fee("Further pages", 300, { per: "page", after: 1 }),
        fee("Survey monuments", 1000, { ...only("deed"), ifTaxed: true }),
        fee("Housing fee", 7500, { ifTaxed: false, waivedBy: ["owner-occupier"] }),
        fee("Transfer tax", 0, {
          ...only("deed"),
          rate: {
            ...perUnit(50_000, 0),
            brackets: [{ upTo: 25_000_000, amount: 250 }, { upTo: 99_999_999, amount: 340 }, { amount: 375 }],
          },
        }),
      ],
    },
    examples: [
      { ...deed, pages: 3, price: 100_000_000, total: 753_000 },
      { ...deed, pages: 3, price: 99_999_900, total: 683_000 },
      { ...deed, price: 0, total: 8900 },
      { ...deed, kind: "lien", exemption: "owner-occupier", total: 1400 },
    ],
  },
  "King County": {
    fees: { currency: "USD", items: [kingTax(2_500_000)], later: [{ from: "2023-01-01", items: [kingTax(0)] }] },
    examples: [
      { ...deed, day: "2023-01-01", price: 100_000_000, total: 1_685_500 },
      { ...deed, day: "2022-12-31", price: 100_000_000, total: 1_690_000 },
      { ...deed, price: 400_000_000, total: 10_907_500 },
    ],
  },
};
