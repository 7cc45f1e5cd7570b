// One chunk, loaded only by those who read Chinese.
import sentences from "../generated/zh_server.json";

export { default as messages } from "./zh.json";
export const ofServer: Record<string, string> = sentences;
