// One chunk, loaded only by those who read Chinese.
import sentences from "../generated/zh_server.json";
import advice from "./zh_rules.json";

export { default as messages } from "./zh.json";
export const rules: Record<string, string> = advice;
export const ofServer: Record<string, string> = sentences;
