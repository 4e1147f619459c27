/** The statistics of a transfer, and their --write-out format. */

export class Report {
  status = 0;
  type = "";
  url = "";
  redirects = 0;
  received = 0;
  sent = 0;
  peer = { host: "", port: 0 };
  private readonly startedAt = performance.now();
  private readonly times = new Map<string, number>();

  /** @param moment the suffix of a curl `time_` variable */
  reached(moment: string): void {
    this.times.set(moment, (performance.now() - this.startedAt) / 1000);
  }

  /** @param failure the error that ended the transfer */
  written(format: string, failure?: { readonly code: number; readonly message: string }): string {
    this.reached("total");
    const code = String(this.status).padStart(3, "0");
    const values: Readonly<Record<string, string | number>> = {
      http_code: code,
      response_code: code,
      http_version: this.status === 0 ? 0 : "1.1",
      content_type: this.type,
      url_effective: this.url,
      num_redirects: this.redirects,
      size_download: this.received,
      size_upload: this.sent,
      remote_ip: this.peer.host,
      remote_port: this.peer.port,
      exitcode: failure?.code ?? 0,
      errormsg: failure?.message ?? "",
    };
    const valueOf = (name: string): string =>
      name.startsWith("time_") ? (this.times.get(name.slice(5)) ?? 0).toFixed(6) : String(values[name] ?? "");
    const escapes: Readonly<Record<string, string>> = { "\\n": "\n", "\\t": "\t", "\\r": "\r", "%%": "%" };
    return format.replace(/%\{(\w+)\}|\\[ntr]|%%/g, (whole, name: string | undefined) =>
      name === undefined ? escapes[whole]! : valueOf(name),
    );
  }
}
