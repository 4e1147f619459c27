export { plainLine } from "../base/text/plain-line.ts";
