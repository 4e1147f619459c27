/** Renders a drill's debrief as Markdown or self-contained HTML. The JSON format is the report itself. Pure. */
import { SERVICE_NAMES } from "./availability.ts";
import { escapeHtml, htmlPage } from "./html.ts";
import type { Report, TimelineLine } from "./report.ts";

/** "+01:23.4" after the start. */
function offset(at: number, start: number): string {
  const ms = Math.max(0, at - start);
  const minutes = Math.floor(ms / 60_000);
  return `+${String(minutes).padStart(2, "0")}:${((ms % 60_000) / 1000).toFixed(1).padStart(4, "0")}`;
}

function duration(ms: number): string {
  return ms >= 60_000
    ? `${Math.floor(ms / 60_000)} min ${Math.round((ms % 60_000) / 1000)} s`
    : `${(ms / 1000).toFixed(1)} s`;
}

function rows(report: Report): readonly (readonly [string, string])[] {
  const { rpo, rto } = report;
  const faults: readonly (readonly [string, string])[] =
    report.faults === undefined
      ? []
      : [
          [
            "Faults",
            `${report.faults.stories.filter((one) => one.mendedAt !== undefined).length} of ${report.faults.planned} fixed, ${report.faults.wrongReports} wrong reports`,
          ],
        ];
  return [
    ["Result", `${report.passed ? "passed" : "not passed"}, ${report.points} of 100 points`],
    ["Time", duration(report.endedAt - report.startedAt)],
    [
      "Acknowledged writes lost (RPO)",
      rpo === undefined
        ? "no workload"
        : rpo.known
          ? `${rpo.lost} of ${rpo.acknowledged}${rpo.expected ? " (expected in this drill)" : ""}`
          : `unknown: no member responded, so the ${rpo.acknowledged} writes could not be verified`,
    ],
    [
      "Downtime (RTO)",
      rto === undefined
        ? "not measured"
        : `${duration(rto.longestMs)} for the longest outage of ${SERVICE_NAMES[rto.service]}, ${duration(rto.totalMs)} in total`,
    ],
    ...faults,
    ["Commands", String(report.commands.length)],
    ["Dangerous actions", String(report.dangers.filter((danger) => danger.counts).length)],
    ["Hints", String(report.hints.length)],
    ["Seed", String(report.seed)],
  ];
}

/** One row per injected fault: its description, when it was injected, and the times to find and to fix it. */
function faultRows(report: Report): readonly (readonly [string, string, string, string])[] {
  return (report.faults?.stories ?? []).map(({ text, at, foundAt, mendedAt }) => [
    text,
    offset(at, report.startedAt),
    foundAt === undefined ? "not found" : duration(foundAt - at),
    mendedAt === undefined ? "not fixed" : duration(mendedAt - at),
  ]);
}
const FAULT_HEAD = ["Fault", "Injected", "Found after", "Fixed after"] as const;

const MARKS: Readonly<Record<TimelineLine["kind"], string>> = {
  command: "$",
  check: "*",
  danger: "!",
  hint: "?",
  outage: "×",
  lab: "·",
  drill: "–",
};

function lostNames(names: readonly string[], lost: number): string {
  if (names.length === 0) return "";
  return `Lost: ${names.slice(0, 20).join(", ")}${lost > 20 ? ` and ${lost - 20} more` : ""}.`;
}

export function toMarkdown(report: Report): string {
  const out = [
    `# ${report.title}`,
    "",
    `Drill \`${report.drill}\`, ${report.passed ? "passed" : "not passed"}.`,
    "",
    "| | |",
    "|---|---|",
  ];
  for (const [name, value] of rows(report)) out.push(`| ${name} | ${value} |`);
  out.push("", ...report.account.map((line) => `- ${line}`), "", "## Checks", "");
  for (const check of report.checks) out.push(`- [${check.passed ? "x" : " "}] ${check.name}: ${check.reason}`);
  const lost = report.rpo === undefined ? "" : lostNames(report.rpo.names, report.rpo.lost);
  if (lost !== "") out.push("", lost);
  if (faultRows(report).length > 0) {
    out.push("", "## Faults", "", `| ${FAULT_HEAD.join(" | ")} |`, `|${FAULT_HEAD.map(() => "---|").join("")}`);
    for (const row of faultRows(report)) out.push(`| ${row.join(" | ")} |`);
  }
  if (report.dangers.length > 0) {
    out.push("", "## Dangerous actions", "");
    for (const danger of report.dangers)
      out.push(
        `- ${offset(danger.at, report.startedAt)} ${danger.text}.${danger.counts ? "" : " This is expected in this drill."} ${danger.words}`,
      );
  }
  out.push("", "## What happened", "", "```");
  for (const line of report.timeline)
    out.push(
      `${offset(line.at, report.startedAt)} ${MARKS[line.kind]} ${line.host === "" ? "" : `${line.host}: `}${line.text.replaceAll("\n", "\n         ")}`,
    );
  out.push("```", "", "## Debrief", "", report.debrief, "", "## Common mistakes", "");
  for (const way of report.wrongWays) out.push(`- Misconception: "${way.title}." ${way.costs}`);
  out.push("", "## Further reading", "", ...report.links.map((link) => `- ${link}`), "");
  return out.join("\n");
}

/** Renders the Markdown subset that drills use: paragraphs, lists, bold text, code and bare links. */
function prose(text: string): string {
  const inline = (line: string): string =>
    escapeHtml(line)
      .replace(/`([^`]+)`/g, "<code>$1</code>")
      .replace(/\*\*([^*]+)\*\*/g, "<b>$1</b>")
      .replace(/https?:\/\/[^\s)&]+/g, '<a href="$&">$&</a>');
  return text
    .split(/\n{2,}/)
    .map((part) => {
      if (part.startsWith("```")) return `<pre>${escapeHtml(part.replace(/^```.*\n?|\n?```$/g, ""))}</pre>`;
      if (/^[-*] /.test(part))
        return `<ul>${part
          .split(/^[-*] /m)
          .slice(1)
          .map((item) => `<li>${inline(item.trim())}</li>`)
          .join("")}</ul>`;
      return `<p>${inline(part)}</p>`;
    })
    .join("\n");
}

export function toHtml(report: Report): string {
  const check = report.checks
    .map(
      (one) =>
        `<tr><td>${one.passed ? "✓ passed" : "○ failed"}</td><td>${escapeHtml(one.name)}</td><td>${escapeHtml(one.reason)}</td></tr>`,
    )
    .join("\n");
  const timeline = report.timeline
    .map(
      (one) =>
        `<tr class="line ${one.kind}"><td>${offset(one.at, report.startedAt)}</td><td>${one.kind}</td><td>${escapeHtml(one.host)}</td><td>${escapeHtml(one.text)}</td></tr>`,
    )
    .join("\n");
  const dangers = report.dangers
    .map(
      (one) =>
        `<li><b>${escapeHtml(one.text)}.</b> ${one.counts ? "" : "This is expected in this drill. "}${escapeHtml(one.words)}</li>`,
    )
    .join("");
  const lost = report.rpo === undefined ? "" : lostNames(report.rpo.names, report.rpo.lost);
  const faults = faultRows(report)
    .map((row) => `<tr>${row.map((cell) => `<td>${escapeHtml(cell)}</td>`).join("")}</tr>`)
    .join("");
  const body = `<table>${rows(report)
    .map(([name, value]) => `<tr><th>${escapeHtml(name)}</th><td>${escapeHtml(value)}</td></tr>`)
    .join("")}</table>
<ul>${report.account.map((line) => `<li>${escapeHtml(line)}</li>`).join("")}</ul>
<h2>Checks</h2><table>${check}</table>${lost === "" ? "" : `<p>${escapeHtml(lost)}</p>`}
${faults === "" ? "" : `<h2>Faults</h2><table><tr>${FAULT_HEAD.map((name) => `<th>${name}</th>`).join("")}</tr>${faults}</table>`}
${dangers === "" ? "" : `<h2>Dangerous actions</h2><ul>${dangers}</ul>`}
<h2>What happened</h2><table>${timeline}</table>
<h2>Debrief</h2>
${prose(report.debrief)}
<h2>Common mistakes</h2><ul>${report.wrongWays.map((way) => `<li>Misconception: <q>${escapeHtml(way.title)}.</q> ${escapeHtml(way.costs)}</li>`).join("")}</ul>
<h2>Further reading</h2>
${prose(report.links.map((link) => `- ${link}`).join("\n"))}`;
  return htmlPage(report.title, body);
}
