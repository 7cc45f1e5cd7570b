// Numbers, sizes, money and times as people say them.
import { locale, t } from ".";
import type { Schema } from "../api/types";

export const NONE = "–";
export const DAY_MS = 86_400_000;

/** Creating a formatter costs far more than using one, and a table uses hundreds. */
function cached<Options, Formatter>(Kind: new (locale: string, options: Options) => Formatter) {
  const known = new Map<string, Formatter>();
  return (options: Options): Formatter => {
    const key = locale() + JSON.stringify(options);
    const formatter = known.get(key) ?? new Kind(locale(), options);
    known.set(key, formatter);
    return formatter;
  };
}
const numbers = cached<Intl.NumberFormatOptions, Intl.NumberFormat>(Intl.NumberFormat);
const dates = cached<Intl.DateTimeFormatOptions, Intl.DateTimeFormat>(Intl.DateTimeFormat);

export function number(value: number | undefined, digits = 0): string {
  return value === undefined ? NONE : numbers({ maximumFractionDigits: digits }).format(value);
}

export const compact = (value: number) => numbers({ notation: "compact", maximumSignificantDigits: 3 }).format(value);
export const percent = (ratio: number) => numbers({ style: "percent", maximumFractionDigits: 1 }).format(ratio);

export function bytes(value: number | undefined): string {
  if (value === undefined) return NONE;
  const units = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];
  const power = Math.min(Math.floor(Math.log2(Math.max(value, 1)) / 10), units.length - 1);
  return `${number(value / 1024 ** power, 1)} ${units[power]}`;
}

export const mebibytes = (value = 0) => bytes(value * 2 ** 20);
export const cores = (milli = 0) => t("{count} CPU", { count: milli / 1000 });

export function resources(of: Schema<"amounts"> | undefined): string {
  if (!of) return NONE;
  const values = { cpu: cores(of.cpus_milli), memory: mebibytes(of.mem_mib), disk: mebibytes(of.disk_mib) };
  return t("{cpu} · {memory} memory · {disk} disk", values);
}

/** Without a currency no price list applies. `digits` is for prices below the smallest coin. */
export function money(amount: string | number | undefined, currency: string | undefined, digits?: number): string {
  if (amount === undefined || !currency) return NONE;
  // Intl formats a decimal string exactly, which its type for ES2022 does not say.
  return numbers({ style: "currency", currency, maximumFractionDigits: digits }).format(amount as number);
}

const TIME_UNITS = [
  ["day", DAY_MS],
  ["hour", 3_600_000],
  ["minute", 60_000],
  ["second", 1000],
] as const;

/** For a time that someone has chosen, which must not be rounded. */
export function exactDuration(seconds: number): string {
  const [unit, size] = TIME_UNITS.find(([, size]) => (seconds * 1000) % size === 0) ?? ["second", 1000];
  return numbers({ style: "unit", unit, unitDisplay: "long" }).format((seconds * 1000) / size);
}

export function duration(ms: number): string {
  const [unit, size] = TIME_UNITS.find(([, size]) => ms >= size) ?? ["millisecond", 1];
  return numbers({ style: "unit", unit, maximumFractionDigits: ms < 10 * size ? 1 : 0 }).format(ms / size);
}

function dateFormat(options: Intl.DateTimeFormatOptions) {
  return (at: string | number | undefined): string => {
    const moment = new Date(at ?? NaN);
    return isNaN(moment.getTime()) ? NONE : dates(options).format(moment);
  };
}
export const time = dateFormat({ dateStyle: "medium", timeStyle: "short" });
export const exactTime = dateFormat({ dateStyle: "long", timeStyle: "long" });
export const logTime = dateFormat({ dateStyle: "short", timeStyle: "medium" });
export const clock = dateFormat({ timeStyle: "medium" });
export const hourAndMinute = dateFormat({ timeStyle: "short" });
export const day = dateFormat({ month: "short", day: "numeric" });
export const longDay = dateFormat({ dateStyle: "full" });
export const date = dateFormat({ dateStyle: "medium" });
export const utcDay = dateFormat({ month: "short", day: "numeric", timeZone: "UTC" });
export const utcDate = dateFormat({ dateStyle: "medium", timeZone: "UTC" });
export const utcWeekday = dateFormat({ weekday: "short", timeZone: "UTC" });
export const monthName = dateFormat({ year: "numeric", month: "long", timeZone: "UTC" });

/** The value of an <input type="datetime-local">. */
export function localInput(moment: Date): string {
  if (isNaN(moment.getTime())) return "";
  return new Date(moment.getTime() - moment.getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
}

export const list = (items: readonly (string | undefined)[] = []) => items.filter(Boolean).join(", ") || NONE;
