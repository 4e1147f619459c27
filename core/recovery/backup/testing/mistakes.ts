/** A small data directory whose WAL has two mistakes that its database has compacted. */
import { encodeStored, type KubeObject } from "../../../kubernetes/schema/index.ts";
import { compact, logOf, put, remove, type Request, writeDirectory } from "../../salvage/testing/directories.ts";

export const PASSWORD = Buffer.from("made-up-password").toString("base64");

/** The ConfigMap app/settings and the Secret app/login are overwritten. A minute later, the namespace shop is deleted. */
export async function writeMistakes(path: string): Promise<void> {
  let now = Date.parse("2027-01-03T14:00:00Z");
  const write = (resource: string, kind: string, metadata: KubeObject["metadata"], rest: object = {}): Request =>
    put(
      ["/registry", resource, metadata.namespace ?? [], metadata.name].flat().join("/"),
      encodeStored({ apiVersion: "v1", kind, metadata: { ...metadata, uid: `${kind}-${metadata.name}` }, ...rest }),
    );
  const configMap = (namespace: string, name: string, mode: string): Request =>
    write("configmaps", "ConfigMap", { namespace, name }, { data: { mode } });
  const secret = (password: string): Request =>
    write("secrets", "Secret", { namespace: "app", name: "login" }, { data: { password } });
  const minute = (): Request[] =>
    Array.from({ length: 30 }, () => {
      const spec = { holderIdentity: "m1", renewTime: new Date((now += 2000)).toISOString().replace("Z", "000Z") };
      const metadata = { namespace: "kube-system", name: "kube-scheduler" };
      return write("leases", "Lease", metadata, { apiVersion: "coordination.k8s.io/v1", spec });
    });
  const writes = [
    ...["default", "kube-system", "app", "shop"].map((name) => write("namespaces", "Namespace", { name })),
    configMap("app", "settings", "good"),
    secret(PASSWORD),
    configMap("shop", "prices", "good"),
    configMap("shop", "stock", "good"),
    ...minute(),
    configMap("app", "settings", "broken"),
    secret("b3RoZXI="),
    ...minute(),
    write("namespaces", "Namespace", { name: "shop", deletionTimestamp: "2027-01-03T14:02:00Z" }),
    ...["configmaps/shop/prices", "configmaps/shop/stock", "namespaces/shop"].map((key) => remove(`/registry/${key}`)),
    ...minute(),
  ];
  const log = logOf([...writes, compact(writes.length), ...minute()]);
  await writeDirectory(path, { commits: [log], segments: [log] });
}
