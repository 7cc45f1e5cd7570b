// One chunk, loaded only by those who read Chinese.
import titles from "./zh_checks.json";
import sentences from "./zh_rules.json";

export { default as messages } from "./zh.json";
export const rules: Record<string, string> = sentences;
export const checks: Record<string, string> = titles;
