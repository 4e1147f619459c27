/** Parses the files of a lesson, and collects all format errors. Pure: the caller passes in the contents. */
import {
  defaultEtcd,
  LEARNERS_MAX,
  normalizeShape,
  LAB_KUBERNETES,
  PLAIN_SHAPE,
  UNNAMED_KUBERNETES,
  shapeProblem,
} from "../../contract/labs/state.ts";
import { laterFormat } from "../../base/schema/later-format.ts";
import { missingMessage, type Problem, PROBLEMS_MAX } from "../../drills/format/drill.ts";
import { reportDeepMarkdown } from "../../drills/format/markdown-limits.ts";
import type { DrillFiles } from "../../drills/format/read-drill.ts";
import { readZones } from "../../drills/format/read-zones.ts";
import { Fields } from "./fields.ts";
import type { ClosingQuestion, Lesson, LessonNeeds, Report, Step } from "./lesson.ts";
import { linesOf, readQuestion, type Section, sectionsOf, textOf } from "./markdown.ts";
import { readStep } from "./read-step.ts";
import { sampleAddressValues, sampleValues, substitute, type Values, variablesIn } from "./variables.ts";

const VERSION = 2;
const TEXT = "lesson.md";
const SCRIPTS = ["before.sh", "setup.sh"];
const FRONT = [
  "version",
  "title",
  "part",
  "order",
  "question",
  "minutes",
  "drill",
  "flavour",
  "kubernetes-version",
  "needs",
  "zones",
];
const CLOSING_SECTIONS = ["Questions", "Summary", "Sources"];
const HOSTS_MAX = 9;
const ORDER_MAX = 9999;

export function readLesson({ name, texts }: DrillFiles): { lesson: Lesson | undefined; problems: Problem[] } {
  const problems: Problem[] = [];
  const reportIn =
    (file: string): Report =>
    (line, message) =>
      void (problems.length < PROBLEMS_MAX && problems.push({ file, line, message }));
  const report = reportIn(TEXT);
  const text = texts.get(TEXT);
  if (text === undefined) report(0, missingMessage(TEXT, texts.keys()));
  else reportDeepMarkdown(text, report);
  const front = text === undefined ? undefined : readFront(text, report);
  // Everything else depends on the front matter, so further errors would only hide the cause.
  if (front === undefined) return { lesson: undefined, problems };
  const { fields, body, bodyLine } = front;
  const head = readHead(fields);
  for (const [file, script] of texts)
    if (SCRIPTS.includes(file)) reportUndefined(script, 1, sampleAddressValues(head.needs), reportIn(file));
    else if (file !== TEXT) reportIn(file)(0, `is not a lesson file; expected ${[TEXT, ...SCRIPTS].join(", ")}`);
  const lesson: Lesson = {
    name,
    ...head,
    before: texts.get("before.sh") ?? "",
    setup: texts.get("setup.sh") ?? "",
    ...readBody(body, bodyLine, head.needs, report),
  };
  problems.sort((a, b) => a.file.localeCompare(b.file) || a.line - b.line);
  return { lesson: problems.length === 0 ? lesson : undefined, problems };
}

/** Reads only the front matter, and ignores its errors. */
export function readOrder({ texts }: DrillFiles): number {
  const front = readFront(texts.get(TEXT) ?? "", () => undefined);
  return front === undefined ? ORDER_MAX : readHead(front.fields).order;
}

function readFront(text: string, report: Report): { fields: Fields; body: string; bodyLine: number } | undefined {
  // Titles and error messages are printed to terminals.
  const control = text.split("\n").findIndex((line) => /[^\P{Cc}\t]/u.test(line));
  if (control >= 0) return void report(control + 1, "contains a control character");
  const match = /^---[ \t]*\n([\s\S]*?)\n---[ \t]*\n/.exec(text);
  if (match === null) return void report(1, "must begin with front matter between two lines of ---");
  // `title: Raft: the basics` is invalid YAML, but it can mean only one thing.
  const yaml = match[1]!.replace(
    /^(title|question):[ \t]+([^"'|>\s][^#\n]*:(?:[ \t].*)?)$/gm,
    (_, name: string, value: string) => `${name}: ${JSON.stringify(value.trim())}`,
  );
  const fields = Fields.parse(yaml, 1, report);
  if (fields === undefined) return undefined;
  const later = laterFormat(fields.value("version"), VERSION);
  if (later !== "") return void fields.fail("version", later);
  return { fields, body: text.slice(match[0].length), bodyLine: match[0].split("\n").length };
}

function readHead(
  fields: Fields,
): Pick<Lesson, "guarded" | "title" | "part" | "order" | "question" | "minutes" | "drill" | "needs"> {
  fields.only(FRONT);
  for (const name of ["title", "question", "minutes"])
    if ((fields.value(name) ?? "") === "") fields.fail(name, `${name} is missing`);
  return {
    guarded: fields.integer("version", 1, 1, VERSION) >= 2,
    title: fields.text("title"),
    part: fields.text("part") || "More lessons",
    order: fields.integer("order", ORDER_MAX, 0, ORDER_MAX),
    question: fields.text("question"),
    minutes: fields.integer("minutes", 5, 1, 240),
    drill: fields.text("drill"),
    needs: readNeeds(fields),
  };
}

function readNeeds(front: Fields): LessonNeeds {
  const flavour = front.oneOf("flavour", ["systemd", "kubeadm"]) ?? "systemd";
  const fields = front.map("needs");
  fields.only(["members", "hosts", "learners", "workers", "virtual-ip", "spare", "tls", "kubernetes"]);
  const members = fields.integer("members", 3, 1, HOSTS_MAX);
  const learners = fields.integer("learners", 0, 0, LEARNERS_MAX);
  const hosts = fields.has("hosts") ? fields.integer("hosts", members, members, HOSTS_MAX) : members + learners;
  if (learners > 0 && hosts !== members + learners) fields.fail("hosts", "hosts cannot be combined with learners");
  const workers = fields.integer("workers", 0, 0, HOSTS_MAX);
  const spare = fields.integer("spare", 0, 0, HOSTS_MAX);
  const count = hosts + workers + spare;
  const zones = readZones(front.value("zones"), count, (message) => front.fail("zones", message));
  const shape = normalizeShape({
    ...PLAIN_SHAPE,
    voters: hosts - learners,
    learners,
    workers,
    ...(fields.flag("virtual-ip") && { virtualIp: true }),
    spare,
    tls: fields.flag("tls"),
    kubernetes: fields.flag("kubernetes"),
    kubernetesVersion: front.oneOf("kubernetes-version", LAB_KUBERNETES) ?? UNNAMED_KUBERNETES,
    etcd: defaultEtcd(flavour),
    flavour,
    ...(zones && { zones }),
  });
  if (fields.flag("virtual-ip") && flavour !== "kubeadm")
    fields.fail("virtual-ip", "virtual-ip requires the kubeadm flavor");
  if (shapeProblem(shape) !== "") front.fail("needs", shapeProblem(shape));
  return { shape, members, hosts: Array.from({ length: count }, (_, at) => `m${at + 1}`) };
}

function readBody(
  body: string,
  firstLine: number,
  needs: LessonNeeds,
  report: Report,
): Pick<Lesson, "steps" | "questions" | "summary" | "sources"> {
  const { preamble, sections } = sectionsOf(linesOf(body, firstLine, report), "##");
  const stray = preamble.find(({ text }) => text.trim() !== "");
  if (stray !== undefined) report(stray.number, "text must be inside a step, which begins with ## and its title");
  const closing = (title: string): Section | undefined => sections.find((one) => one.title === title);
  const values = { ...sampleValues(needs) };
  const steps: Step[] = [];
  for (const section of sections) {
    if (CLOSING_SECTIONS.includes(section.title)) {
      if (closing(section.title) !== section) report(section.line, `a lesson can have only one ${section.title}`);
    } else {
      const step = readStep(section, needs, report);
      // The variables that this step defines are unknown, so later errors could be false.
      if (step === undefined) return { steps, questions: [], summary: "", sources: "" };
      steps.push(step);
      for (const { name } of [...step.remember, ...step.result.remember]) values[name] = "m1";
    }
    const source = [section.title, ...section.lines.map(({ text }) => text)].join("\n");
    reportUndefined(source, section.line, values, report);
  }
  if (steps.length === 0) report(0, "has no step; a step begins with ## and its title");
  return {
    steps,
    questions: readQuestions(closing("Questions"), report),
    summary: textOf(closing("Summary")?.lines ?? []),
    sources: textOf(closing("Sources")?.lines ?? []),
  };
}

function readQuestions(section: Section | undefined, report: Report): ClosingQuestion[] {
  if (section === undefined) return [];
  const { preamble, sections } = sectionsOf(section.lines, "###");
  if (sections.length === 0 || textOf(preamble) !== "") report(section.line, "each question must be a ### heading");
  return sections.map((one) => {
    const { text, choices } = readQuestion(one, true, report);
    if (sections.find(({ title }) => title === one.title) !== one) report(one.line, "this question occurs twice");
    // Unlike a position, the wording still identifies the question after a teacher has inserted another.
    const id = one.title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
    return { id: id.join("-"), text: `${one.title}\n\n${text}`.trim(), choices };
  });
}

function reportUndefined(text: string, firstLine: number, values: Values, report: Report): void {
  for (const [index, line] of text.split("\n").entries())
    for (const name of variablesIn(substitute(line, values)))
      report(firstLine + index, `{{${name}}} is undefined: it is neither built in nor remembered up to here`);
}
