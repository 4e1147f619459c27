/** Lays out the chains of a report as a table, and says whether they show a healthy cluster. */
import { CHAIN, type ChainLink, type ChainReport, type LinkReport } from "../../../../core/contract/diagnosis/chain.ts";
import type { Cause, DiagnosisReport } from "../../../../core/contract/diagnosis/report.ts";

interface Cell {
  readonly link: ChainLink;
  /** undefined if the host does not have this link */
  readonly report: LinkReport | undefined;
  readonly isFirstBroken: boolean;
  /** Whether the host's chain continues to the left and to the right. */
  readonly joinsLeft: boolean;
  readonly joinsRight: boolean;
}

interface ChainTable {
  /** the links that any host has */
  readonly columns: readonly ChainLink[];
  readonly rows: readonly { readonly chain: ChainReport; readonly cells: readonly Cell[] }[];
}

export function chainTable(chains: readonly ChainReport[], first: Cause | undefined): ChainTable {
  const reportOf = ({ links }: ChainReport, link: ChainLink | undefined): LinkReport | undefined =>
    links.find((one) => one.link === link);
  const columns = CHAIN.filter((link) => chains.some((chain) => reportOf(chain, link) !== undefined));
  // A host can be collected twice, such as before and after a repair.
  const marked = chains.find((chain) => chain.host === first?.host && reportOf(chain, first.link)?.state === "broken");
  const rows = chains.map((chain) => {
    const reports = columns.map((link) => reportOf(chain, link));
    const from = reports.findIndex((one) => one !== undefined);
    const to = reports.findLastIndex((one) => one !== undefined);
    const cells = columns.map((link, at) => ({
      link,
      report: reports[at],
      isFirstBroken: chain === marked && link === first?.link,
      joinsLeft: from < at && at <= to,
      joinsRight: from <= at && at < to,
    }));
    return { chain, cells };
  });
  return { columns, rows };
}

/** Only what was seen to work counts, so a link that was not checked prevents it. */
export function isHealthy({ chains = [], causes }: DiagnosisReport): boolean {
  const works = ({ links }: ChainReport): boolean =>
    links.length > 0 && links.every(({ state }) => state === "working");
  return causes.length === 0 && chains.length > 0 && chains.every(works);
}
