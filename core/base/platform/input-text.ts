/** Parses the files that people give to Quorum Lab. */

/** The deepest of these formats, a list of results, has 5 levels. */
const JSON_DEPTH_MAX = 16;

/** A file that cannot be used. */
export class InputError extends Error {
  override readonly name = "InputError";

  /** @param problem completes a sentence that begins with the file's name */
  constructor(
    file: string,
    readonly problem: string,
    options?: ErrorOptions,
  ) {
    super(`${file} ${problem}`, options);
  }
}

/** JSON.parse accepts any depth, but JSON.stringify and other recursive code do not. @throws InputError, SyntaxError */
export function parseInputJson(text: string, file: string): unknown {
  let depth = 0;
  let inString = false;
  for (let at = 0; at < text.length; at++) {
    const char = text[at];
    if (char === '"') inString = !inString;
    else if (inString) at += char === "\\" ? 1 : 0;
    else if (char === "]" || char === "}") depth--;
    else if ((char === "[" || char === "{") && ++depth > JSON_DEPTH_MAX)
      throw new InputError(file, `is nested more than ${JSON_DEPTH_MAX} levels deep`);
  }
  return JSON.parse(text);
}
