/** Limits for untrusted YAML. The `yaml` package recurses, and takes quadratic time for keys and aliases. */
import { CST, Lexer, Parser } from "yaml";

const DEPTH_MAX = 64;
const TOKENS_MAX = 20_000;
const ALIASES_MAX = 100;
/** The lexer adds these, and the text does not contain them. */
const MARKERS = new Set<string>([CST.DOCUMENT, CST.SCALAR]);

/** Call it before parsing. @returns which limit the text exceeds, such as "has more than ..."; "" if none */
export function yamlLimitProblem(text: string): string {
  const parser = new Parser();
  let tokens = 0;
  let aliases = 0;
  let previous = "";
  for (const token of new Lexer().lex(text)) {
    if (token.trim() !== "" && !MARKERS.has(token) && ++tokens > TOKENS_MAX)
      return `has more than ${TOKENS_MAX} YAML tokens`;
    if (token.startsWith("*") && previous !== CST.SCALAR && ++aliases > ALIASES_MAX)
      return `has more than ${ALIASES_MAX} YAML aliases`;
    previous = token;
    Array.from(parser.next(token));
    if (parser.stack.filter(CST.isCollection).length > DEPTH_MAX) return `is nested more than ${DEPTH_MAX} levels deep`;
  }
  return "";
}
