/** Amounts of money: stored in the currency's minor unit (ISO 4217), parsed and formatted as people write them. */

export interface Money {
  /** In the minor unit, such as cents. */
  readonly amount: number;
  /** ISO 4217 code, such as "EUR". Undefined if the amount has no currency. */
  readonly currency?: string | undefined;
}

export interface MoneyWithCurrency extends Money {
  readonly currency: string;
}

/** Why a text is not a valid amount. */
export type MoneyProblem = "unreadable" | "currency" | "unclear" | "decimals" | "large";

/** The most decimal digits that a double holds exactly. */
const maxDigits = 15;

/**
 * Currencies whose minor unit is not a hundredth, by number of decimal places. Browsers' own tables differ from ISO
 * 4217.
 */
const nonStandardDecimals: Readonly<Record<string, number>> = {
  ...withDecimals(0, "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF"),
  ...withDecimals(3, "BHD IQD JOD KWD LYD OMR TND"),
  ...withDecimals(4, "CLF UYW"),
};

function withDecimals(count: number, currencies: string): Record<string, number> {
  return Object.fromEntries(currencies.split(" ").map((currency) => [currency, count]));
}

/** The number of decimal places. */
export function decimalPlacesOf(currency: string): number {
  return Object.hasOwn(nonStandardDecimals, currency) ? (nonStandardDecimals[currency] as number) : 2;
}

/** Every currency that this program knows by its code. */
export function currencies(): readonly string[] {
  return Intl.supportedValuesOf("currency");
}

/** Symbols that stand for one currency. Ambiguous ones, such as "$" and "kr", are in `sharedSymbols`. */
const currencySymbols: Readonly<Record<string, string>> = {
  "€": "EUR",
  "£": "GBP",
  "₹": "INR",
  "₩": "KRW",
  "₺": "TRY",
  "₴": "UAH",
  "₽": "RUB",
  "₦": "NGN",
  "₫": "VND",
  "₪": "ILS",
  "₱": "PHP",
  "₸": "KZT",
  "₾": "GEL",
  R$: "BRL",
  US$: "USD",
  A$: "AUD",
  C$: "CAD",
  NZ$: "NZD",
  MX$: "MXN",
  ZŁ: "PLN",
  KČ: "CZK",
};

/** Symbols shared by several currencies. Such a symbol is accepted only if the chosen currency matches its pattern. */
const sharedSymbols: Readonly<Record<string, RegExp>> = {
  $: /^(USD|CAD|AUD|NZD|MXN|ARS|CLP|COP|UYU|DOP|SGD|HKD|TWD|[A-Z]{2}D|CUP|PHP)$/,
  "¥": /^(JPY|CNY)$/,
  KR: /^(SEK|NOK|DKK|ISK)$/,
  "KR.": /^(SEK|NOK|DKK|ISK)$/,
};

/**
 * Parses text such as "250 000,00", "250,000.00", "€250.000" or "1'234.50 CHF" to the exact amount, or the problem.
 * @param defaultCurrency the currency to use if the text names none
 */
export function parseMoney(text: string, defaultCurrency?: string): MoneyWithCurrency | MoneyProblem {
  const normalized = text.normalize("NFKC").trim();
  const [, prefix = "", number = "", suffix = ""] =
    /^([\p{L}\p{Sc}.\s]*?)\s*(\d(?:[\d.,'’\s]*\d)?)(?:[.,]\s?[-–—])?\s*([\p{L}\p{Sc}.\s]*)$/u.exec(normalized) ?? [];
  if (number === "" || (prefix !== "" && suffix !== "")) return "unreadable";
  const currency = currencyOf((prefix + suffix).trim().toUpperCase(), defaultCurrency);
  if (currency === undefined) return "currency";
  const places = decimalPlacesOf(currency);
  const parsed = parseDigits(number, places);
  if (typeof parsed === "string") return parsed;
  const amount = parsed.integerDigits + parsed.fractionDigits.padEnd(places, "0");
  return amount.replace(/^0+/, "").length > maxDigits ? "large" : { amount: Number(amount), currency };
}

function currencyOf(symbol: string, defaultCurrency: string | undefined): string | undefined {
  const defaultCode = defaultCurrency?.toUpperCase();
  if (symbol === "") return defaultCode !== undefined && currencies().includes(defaultCode) ? defaultCode : undefined;
  if (Object.hasOwn(sharedSymbols, symbol))
    return defaultCode !== undefined && sharedSymbols[symbol]?.test(defaultCode) ? defaultCode : undefined;
  if (Object.hasOwn(currencySymbols, symbol)) return currencySymbols[symbol];
  return currencies().find((code) => code === symbol);
}

interface Digits {
  readonly integerDigits: string;
  readonly fractionDigits: string;
}

/** @param places the most decimal places allowed */
function parseDigits(text: string, places: number): Digits | MoneyProblem {
  const separators: string[] = text.match(/[^\d]/gu) ?? [];
  const lastSeparator = separators.at(-1);
  if (lastSeparator === undefined) return { integerDigits: text, fractionDigits: "" };
  const separatorIndex = text.lastIndexOf(lastSeparator);
  const head = text.slice(0, separatorIndex);
  const tail = text.slice(separatorIndex + 1);
  const occursOnce = separators.indexOf(lastSeparator) === separators.length - 1;
  const mayBeDecimalPoint = (lastSeparator === "." || lastSeparator === ",") && occursOnce;
  // A thousands separator cannot follow "0" or "1234".
  const isThousandsGroup = tail.length === 3 && (!mayBeDecimalPoint || /^[1-9]\d{0,2}$/.test(head));
  // "1.234" dinars is ambiguous: a little over one, or over a thousand.
  if (isThousandsGroup && mayBeDecimalPoint && places >= 3) return "unclear";
  if (isThousandsGroup)
    return isGrouped(text) ? { integerDigits: text.replaceAll(/\D/gu, ""), fractionDigits: "" } : "unreadable";
  if (!mayBeDecimalPoint || !(separators.length === 1 || isGrouped(head))) return "unreadable";
  return tail.length > places ? "decimals" : { integerDigits: head.replaceAll(/\D/gu, ""), fractionDigits: tail };
}

/** Groups of three digits, or of two before the last as in India, all with the same separator. */
function isGrouped(text: string): boolean {
  return /^\d{1,3}(?:([.,'’]|\s)\d{3})(?:\1\d{3})*$/u.test(text) || /^\d{1,2}(?:,\d{2})+,\d{3}$/.test(text);
}

/**
 * Formats an amount in the reader's language. An amount without a currency is shown as a plain number.
 * @param withSign whether to show "€" and "£" instead of EUR and GBP. Other currencies always get their code, since
 * their symbols may be ambiguous.
 */
export function formatMoney({ amount, currency }: Money, language: string, withSign = true): string {
  if (currency === undefined) return new Intl.NumberFormat(language).format(amount);
  const places = decimalPlacesOf(currency);
  const options = { minimumFractionDigits: places, maximumFractionDigits: places } as const;
  // A double keeps fifteen digits exactly, wherever the decimal point is.
  const value = amount / 10 ** places;
  const display = withSign && (currency === "EUR" || currency === "GBP") ? "symbol" : "code";
  return new Intl.NumberFormat(language, { style: "currency", currency, currencyDisplay: display, ...options }).format(
    value,
  );
}

/** For programs and tables: "250000.00 EUR". */
export function writeMoney({ amount, currency }: Money): string {
  if (currency === undefined) return String(amount);
  const places = decimalPlacesOf(currency);
  const text = String(amount).padStart(places + 1, "0");
  const pointIndex = text.length - places;
  return `${text.slice(0, pointIndex)}${places === 0 ? "" : `.${text.slice(pointIndex)}`} ${currency}`;
}
