/** Validates a CronJob schedule, with the error messages of Kubernetes' parser (robfig/cron, ParseStandard). */
const FIELDS: readonly (readonly [low: number, high: number, names: readonly string[]])[] = [
  [0, 59, []],
  [0, 23, []],
  [1, 31, []],
  [1, 12, ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"]],
  [0, 6, ["sun", "mon", "tue", "wed", "thu", "fri", "sat"]],
];
const NAMES = ["@yearly", "@annually", "@monthly", "@weekly", "@daily", "@midnight", "@hourly"];

/** @returns undefined if the schedule is valid */
export function cronProblem(text: string): string | undefined {
  if (text === "") return "empty spec string";
  if (text.startsWith("@")) return NAMES.includes(text) ? undefined : `unrecognized descriptor: ${text}`;
  const fields = text.split(/\s+/).filter((one) => one !== "");
  if (fields.length !== 5) return `expected exactly 5 fields, found ${fields.length}: [${fields.join(" ")}]`;
  for (const [at, field] of fields.entries()) {
    for (const part of field.split(",")) {
      const [low, high, names] = FIELDS[at]!;
      const problem = rangeProblem(part, low, high, names);
      if (problem !== undefined) return problem;
    }
  }
  return undefined;
}

function rangeProblem(part: string, low: number, high: number, names: readonly string[]): string | undefined {
  const [range = "", step, ...more] = part.split("/");
  if (more.length > 0) return `too many slashes: ${part}`;
  const ends = range.split("-");
  if (ends.length > 2) return `too many hyphens: ${part}`;
  const numbers: number[] = [];
  for (const word of [...(range === "*" || range === "?" ? [] : ends), ...(step === undefined ? [] : [step])]) {
    const name = names.indexOf(word.toLowerCase());
    if (name < 0 && !/^\d+$/.test(word))
      return `failed to parse int from ${word}: strconv.Atoi: parsing ${JSON.stringify(word)}: invalid syntax`;
    numbers.push(name < 0 ? Number(word) : name + low);
  }
  if (step === "0") return `step of range should be a positive number: ${part}`;
  if (range === "*" || range === "?") return undefined;
  const [from, to] = [numbers[0]!, ends.length === 2 ? numbers[1]! : numbers[0]!];
  if (from < low) return `beginning of range (${from}) below minimum (${low}): ${part}`;
  if (to > high) return `end of range (${to}) above maximum (${high}): ${part}`;
  return from > to ? `beginning of range (${from}) beyond end of range (${to}): ${part}` : undefined;
}
