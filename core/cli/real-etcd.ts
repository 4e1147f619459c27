/** --etcd on the command line, and how the output names real etcd. */
import { homedir } from "node:os";
import { UsageError } from "./syntax/usage-error.ts";
import type { RealEtcdChoice, RealEtcdRelease } from "../contract/labs/state.ts";

/** @param values each is DIR or HOST,...=DIR @throws UsageError */
export function realEtcdChoices(values: readonly string[]): RealEtcdChoice[] {
  return values.map((value) => {
    const [, hosts, directory = ""] = /^(?:([\w,-]+)=)?(.*)$/s.exec(value)!;
    if (directory === "") throw new UsageError("--etcd takes a directory, such as /opt/etcd or m1,m2=/opt/etcd");
    // Not every shell expands ~ after an equals sign.
    return { directory: directory.replace(/^~(?=$|\/)/, () => homedir()), hosts: hosts?.split(",") ?? [] };
  });
}

/** "real etcd 3.5.37 (m1, m2) and 3.6.17" */
export function realEtcdWords(releases: readonly RealEtcdRelease[]): string {
  const each = releases.map(({ version, hosts }) =>
    hosts.length === 0 ? version : `${version} (${hosts.join(", ")})`,
  );
  return releases.length === 0 ? "the built-in etcd" : `real etcd ${each.join(" and ")}`;
}
