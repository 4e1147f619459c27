/**
 * An exam's settings as a short code, such as 4TQ7M-0XK2D, that a teacher can dictate. It uses Crockford's Base32,
 * which has no letters that look like digits, and ends with two check digits. Codes are stored and handed out, so
 * their meaning must never change.
 */
import { EXAM_FINGERPRINTS, EXAM_TASKS_MAX, type ExamSettings, SEED_MAX } from "./exam.ts";

const DIGITS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const LENGTH_MIN = 10;
const LENGTH_MAX = 13;
/** The order is part of the format. There is room for two more. */
const TOPICS = ["", "set-up", "backup", "troubleshooting", "security", "maintenance"] as const;
/** How many values each field has: tasks, level, topic, Kubernetes only, fingerprint. The seed takes the rest. */
const RADIXES = [EXAM_TASKS_MAX, 5, 8, 2, EXAM_FINGERPRINTS];
/** A prime modulus detects every wrong character and every swap of two characters. */
const MODULUS = 1021n;
const CHECK_VALUES = 1024n;

export function examCode({ tasks, level, topic, seed, kubernetes, fingerprint }: ExamSettings): string {
  const fields = [tasks - 1, level - 1, TOPICS.indexOf(topic), kubernetes === true ? 1 : 0, fingerprint ?? 0];
  const shifted =
    fields.reduceRight((rest, field, at) => rest * BigInt(RADIXES[at]!) + BigInt(field), BigInt(seed)) * CHECK_VALUES;
  const digits = (shifted + MODULUS - (shifted % MODULUS))
    .toString(32)
    .padStart(LENGTH_MIN, "0")
    .replace(/./g, (digit) => DIGITS[parseInt(digit, 32)]!);
  return `${digits.slice(0, 5)}-${digits.slice(5)}`;
}

/** Ignores case, spaces and dashes, and reads O as 0, and I and L as 1. @returns undefined if the code is mistyped */
export function parseExamCode(code: string): ExamSettings | undefined {
  const digits = code
    .toUpperCase()
    .replace(/[\s\p{Pd}]/gu, "")
    .replace(/O/g, "0")
    .replace(/[IL]/g, "1");
  if (digits.length > LENGTH_MAX || !/^[0-9A-HJKMNP-TV-Z]+$/.test(digits)) return undefined;
  let rest = digits.split("").reduce((sum, digit) => sum * 32n + BigInt(DIGITS.indexOf(digit)), 0n) / CHECK_VALUES;
  const [tasks, level, topicIndex, kubernetes, fingerprint] = RADIXES.map((radix) => {
    const field = Number(rest % BigInt(radix));
    rest /= BigInt(radix);
    return field;
  }) as [number, number, number, number, number];
  const topic = TOPICS[topicIndex];
  if (topic === undefined || rest < 1 || rest > SEED_MAX) return undefined;
  const settings: ExamSettings = {
    tasks: tasks + 1,
    level: level + 1,
    topic,
    seed: Number(rest),
    ...(kubernetes === 1 && { kubernetes: true }),
    ...(fingerprint !== 0 && { fingerprint }),
  };
  return examCode(settings).replace("-", "") === digits ? settings : undefined;
}
