/** What a vendor's procedure needs to know beyond etcd's members. */
import type { VendorFacts } from "../../contract/rehearsal/state.ts";
import type { Vendor } from "../../contract/diagnosis/distributions.ts";
import { textAt } from "../../kubernetes/server/objects/kube-object.ts";
import { parseObjectYaml } from "../../kubernetes/server/objects/yaml-object.ts";
import type { Backup } from "../backup/index.ts";
import type { Evidence, Provenance } from "./evidence.ts";
import { absolutePath, isHost, printable } from "../configuration/index.ts";

export function vendorFactsOf(vendor: Vendor, evidence: Evidence, notes: Provenance): VendorFacts {
  switch (vendor) {
    case "k3s":
    case "rke2":
      return {
        dataDir: dataDirOf(vendor, evidence, notes),
        hasRancher: hasRancher(evidence),
        controlPlaneNodes: controlPlaneNodesOf(evidence, notes),
      };
    case "kops":
      return { controlPlaneNodes: controlPlaneNodesOf(evidence, notes) };
    case "openshift":
      return releaseOf(evidence.backup, notes);
    case "k0s":
      return peerAddressOf(evidence.backup, notes);
    case "talos":
    case "rke1":
      return {};
  }
}

function controlPlaneNodesOf({ nodes }: Evidence, notes: Provenance): NonNullable<VendorFacts["controlPlaneNodes"]> {
  const found = nodes.filter(({ name, isControlPlane }) => isControlPlane && isHost(name));
  if (found.length === 0)
    notes.assumptions.add(
      "The control plane runs only on the hosts of etcd's members. The backup has no control-plane node.",
    );
  return found.map(({ name, addresses }) => ({ name, address: addresses.find(isHost) ?? "" }));
}

function hasRancher({ backup, nodes }: Evidence): boolean {
  return (
    nodes.some(({ marks }) => marks.includes("rke.cattle.io/machine")) ||
    backup.objects.list("namespaces", { name: "cattle-system" }).length > 0
  );
}

/** K3s and RKE2 record each node's options, also those from its configuration files, as a JSON array in an annotation. */
function recordedDataDir(program: string, { objects }: Backup, name: string): string | undefined {
  const [entry] = objects.list("nodes", { name });
  const options = entry && objects.read(entry.record).object?.metadata.annotations?.[`${program}.io/node-args`];
  if (options?.startsWith('["server"') !== true) return undefined;
  const values = [...options.matchAll(/"(?:--data-dir|-d)(?:", ?"|=)([^"\\]*)"/g)];
  return values.at(-1)?.[1];
}

function dataDirOf(program: "k3s" | "rke2", evidence: Evidence, notes: Provenance): string {
  const { backup, configured, mirrored, nodes } = evidence;
  // The user's files can be newer than the backup, and a later drop-in overrides an earlier file.
  const found = [
    ...configured.toReversed().map(({ source, serverDataDir }) => [source, serverDataDir] as const),
    ...mirrored.map(
      ({ source, flags }) =>
        [source, /^(.+)\/server\/db\/etcd\/config$/.exec(flags.get("config-file") ?? "")?.[1]] as const,
    ),
    ...nodes.map(({ name }) => [`the node ${name}`, recordedDataDir(program, backup, name)] as const),
  ].flatMap(([source, written]) => {
    const path = absolutePath(written);
    return path === undefined ? [] : { source: printable(source), path };
  });
  const [first] = found;
  if (first === undefined) {
    const path = `/var/lib/rancher/${program}`;
    notes.assumptions.add(`The servers' data-dir is ${path}. If it is not, give their config.yaml with --config.`);
    return path;
  }
  notes.sources.add(`The servers' data-dir is from ${first.source}.`);
  const other = found.find(({ path }) => path !== first.path);
  if (other !== undefined)
    notes.conflicts.add(
      `Every server's data-dir is ${first.path}, as ${first.source} says, although ${other.source} says ${other.path}. A config.yaml given with --config decides.`,
    );
  return first.path;
}

function releaseOf({ objects }: Backup, notes: Provenance): VendorFacts {
  const [entry] = objects.list("clusterversions.config.openshift.io", { name: "version" });
  const object = entry && objects.read(entry.record).object;
  const release = /^4\.\d+\.\d+/.exec(textAt(object, "status.desired.version"))?.[0];
  if (release === undefined) {
    notes.assumptions.add("OpenShift's release is 4.18 or later. The backup has no readable ClusterVersion.");
    return {};
  }
  notes.sources.add(`OpenShift's release, ${release}, is from the ClusterVersion.`);
  return { release };
}

function peerAddressOf({ input }: Backup, notes: Provenance): VendorFacts {
  notes.assumptions.add("k0s keeps its data in /var/lib/k0s.");
  let peerAddress: string | undefined;
  try {
    if (input.k0sConfig !== undefined)
      peerAddress = textAt(parseObjectYaml(input.k0sConfig), "spec.storage.etcd.peerAddress");
  } catch {
    // Reported below, like an archive without the file.
  }
  if (peerAddress === "") return {};
  if (peerAddress === undefined || !isHost(peerAddress)) {
    notes.assumptions.add(
      "Any controller can restore the archive. The backup has no k0s.yaml with a readable peerAddress.",
    );
    return {};
  }
  notes.sources.add(`The archive's k0s.yaml has the peerAddress ${peerAddress}.`);
  return { peerAddress };
}
