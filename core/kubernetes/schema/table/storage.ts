/** Storage classes, CSI drivers and volume attachments. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const storage = define(
  "storage",
  `
message StorageClass ; A class of storage that claims can request.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 provisioner string ! required
3 parameters map[string]
4 reclaimPolicy string *
5 mountOptions []string
6 allowVolumeExpansion bool *
7 volumeBindingMode string *
8 allowedTopologies []core.TopologySelectorTerm

message CSIDriver ; A CSI volume driver that is deployed in the cluster.
1 metadata meta.ObjectMeta ! ; Standard object metadata. The name is the driver's name.
2 spec storage.CSIDriverSpec ! required ; The specification of the driver.

message CSIDriverSpec ; The specification of a CSI driver.
1 attachRequired bool * ; Volumes are attached to a node before they are mounted.
2 podInfoOnMount bool * ; Pod information is passed to the driver on mount.
3 volumeLifecycleModes []string list=set ; Persistent, Ephemeral or both.
4 storageCapacity bool * ; The scheduler considers storage capacity.
5 fsGroupPolicy string * ; When a volume's files get the group of its pod.
6 tokenRequests []storage.TokenRequest ; Tokens of the pod's service account that the driver is given.
7 requiresRepublish bool * ; The driver is called periodically while a volume is mounted.
8 seLinuxMount bool * ; Volumes can be mounted with an SELinux context.
9 nodeAllocatableUpdatePeriodSeconds int64 * ; How often a node's volume limit is updated.
10 serviceAccountTokenInSecrets bool * ; Tokens are passed to the driver as secrets, not as volume attributes.

message CSINode ; The CSI drivers on one node.
1 metadata meta.ObjectMeta ! ; Standard object metadata. The name is the node's name.
2 spec storage.CSINodeSpec ! required ; The drivers.

message CSINodeDriver ; One driver on one node.
1 name string ! required ; The driver's name.
2 nodeID string ! required ; The driver's ID for this node.
3 topologyKeys []string ! ; The node labels that the driver uses for topology.
4 allocatable storage.VolumeNodeResources * ; The volume resources available on the node.

message CSINodeSpec ; The CSI drivers on one node.
1 drivers []storage.CSINodeDriver ! required map=name patch=merge:name ; The drivers.

message CSIStorageCapacity ; The capacity of a driver for one storage class in one topology segment.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 nodeTopology meta.LabelSelector * ; The nodes that can access this capacity.
3 storageClassName string ! required ; The class.
4 capacity Quantity * ; The available capacity.
5 maximumVolumeSize Quantity * ; The largest volume that can be created.

message TokenRequest ; A token that a driver is given.
1 audience string ! required ; The audience of the token.
2 expirationSeconds int64 * ; The lifetime of the token.

message VolumeAttachment ; Requests that a volume be attached to a node.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec storage.VolumeAttachmentSpec ! required ; The desired state.
3 status storage.VolumeAttachmentStatus ! ; The observed state, populated by the driver.

message VolumeAttachmentSource ; The volume that is attached.
1 persistentVolumeName string * ; Its name.
2 inlineVolumeSpec core.PersistentVolumeSpec * ; The specification of a volume that is defined inline in a pod.

message VolumeAttachmentSpec ; The volume to attach and its node.
1 attacher string ! required ; The driver that must handle the request.
2 source storage.VolumeAttachmentSource ! required ; The volume.
3 nodeName string ! required ; The node.

message VolumeAttachmentStatus ; The observed state of an attachment.
1 attached bool ! required ; Whether the volume is attached.
2 attachmentMetadata map[string] ; Information that the node needs to mount the volume.
3 attachError storage.VolumeError * ; Why it could not be attached.
4 detachError storage.VolumeError * ; Why it could not be detached.

message VolumeError ; An error during a volume operation.
1 time Time ! ; When the error occurred.
2 message string ; A human-readable message.
3 errorCode int32 * ; The gRPC status code.

message VolumeNodeResources ; The volume limits of a node.
1 count int32 * ; The maximum number of volumes; if unset, unlimited.
`,
);

export const apis: readonly Api[] = [
  {
    group: "storage.k8s.io",
    version: "v1",
    package: "storage",
    at: 10,
    messages: storage,
    resources: resourcesOf("storage.k8s.io", "v1", {
      CSIDriver: { cluster: true },
      CSINode: { cluster: true },
      CSIStorageCapacity: {},
      StorageClass: { short: ["sc"], cluster: true },
      VolumeAttachment: { cluster: true, status: true },
    }),
  },
];
