/**
 * Handles text pasted from documentation: a leading prompt, and placeholders that the reader should fill in. This runs
 * before parsing, because the shell would treat `<cert-file>` as a redirection.
 */

export interface PasteContext {
  readonly host: string;
  readonly address: string;
  readonly dataDirectory: string;
  /** a client's certificate files on this host; undefined if etcd requires none */
  readonly certificates: { readonly ca: string; readonly cert: string; readonly key: string } | undefined;
}

export interface PastedLine {
  readonly source: string;
  readonly remarks: readonly string[];
}

const PROMPT = /^\s*\$ +(?=[\w./~(-])/;

/**
 * The placeholders in the Kubernetes page on operating etcd, and in etcd's pages on maintenance and runtime
 * reconfiguration.
 */
function blanks({
  host,
  address,
  dataDirectory,
  certificates,
}: PasteContext): Readonly<Record<string, string | undefined>> {
  return {
    "<trusted-ca-file>": certificates?.ca,
    "<cert-file>": certificates?.cert,
    "<key-file>": certificates?.key,
    "<backup-file-location>": "/root/snapshot.db",
    "<data-dir-location>": "/var/lib/etcd-restored",
    "<path-to-etcd-data-dir>": dataDirectory,
    "%data_dir%": dataDirectory,
    "<name-of-etcd-pod>": `etcd-${host}`,
    "[flags]": [
      `--data-dir ${dataDirectory} --listen-client-urls http://${address}:2379 --advertise-client-urls http://${address}:2379`,
      `--listen-peer-urls http://${address}:2380 --initial-advertise-peer-urls http://${address}:2380`,
    ].join(" "),
  };
}

export function readPasted(typed: string, facts: PasteContext): PastedLine {
  const remarks: string[] = [];
  let source = typed.replace(PROMPT, "");
  if (source !== typed) remarks.push("removed the leading $: it is the shell prompt in the documentation");
  if (!/[<%[]/.test(source)) return { source, remarks };
  for (const [blank, value] of Object.entries(blanks(facts))) {
    if (value === undefined || !source.includes(blank) || (blank === "[flags]" && !/\betcd +\[flags\]/.test(source)))
      continue;
    source = source.replaceAll(blank, value);
    remarks.push(`replaced the placeholder ${blank} with ${value}`);
  }
  return { source, remarks };
}
