/** Common types: metadata, lists, statuses, options and selectors. Notation: define.ts. */
import { define } from "./define.ts";

export const meta = define(
  "meta",
  `
message Condition ; A condition of an object.
1 type string ! required ; The type.
2 status string ! required ; The status.
3 observedGeneration int64 ; The generation of the object that this status is based on.
4 lastTransitionTime Time ! required ; The time of the last status change.
5 reason string ! required ; A machine-readable reason.
6 message string ! required ; A human-readable message.

message DeleteOptions ; Options for deleting an object.
1 gracePeriodSeconds int64 * ; Seconds allowed for graceful termination; 0 deletes immediately.
2 preconditions meta.Preconditions * ; Conditions that must be met before deletion.
3 orphanDependents bool *
4 propagationPolicy string * ; What happens to dependents: Orphan, Background or Foreground.
5 dryRun []string ; All: process the request without persisting it.
6 ignoreStoreReadErrorWithClusterBreakingPotential bool *

message FieldSelectorRequirement
1 key string ! required ; The key.
2 operator string ! required ; How key and values are compared.
3 values []string ; The values compared with.

message LabelSelector atomic ; Selects objects by label. All requirements must match; an empty selector matches everything.
1 matchLabels map[string] ; Labels with exactly these values.
2 matchExpressions []meta.LabelSelectorRequirement ; Conditions on labels.

message LabelSelectorRequirement ; One condition on one label.
1 key string ! required ; The key.
2 operator string ! required ; How key and values are compared.
3 values []string ; The values compared with.

message ListMeta ; The metadata of a list: its resource version and continue token.
1 selfLink string ; No longer used.
2 resourceVersion string ; The version of the stored object: the etcd revision that last modified its key.
3 continue string ; The token for the next page.
4 remainingItemCount int64 * ; The number of items after this page.
5 shardInfo meta.ShardInfo *

message ManagedFieldsEntry ; The fields that one manager owns.
1 manager string
2 operation string
3 apiVersion string ; Group and version of the kind.
4 time Time *
6 fieldsType string
7 fieldsV1 FieldsV1 *
8 subresource string

message ObjectMeta ; The metadata of every object: name, labels, versions and owners.
1 name string ; The name.
2 generateName string ; A prefix from which the server generates a unique name.
3 namespace string ; The namespace.
4 selfLink string ; No longer used.
5 uid string ; A unique ID, assigned by the server.
6 resourceVersion string ; The version of the stored object: the etcd revision that last modified its key.
7 generation int64 ; Incremented when the desired state changes.
8 creationTimestamp Time ; When the object was created.
9 deletionTimestamp Time * ; When the object will be deleted; set by a graceful deletion.
10 deletionGracePeriodSeconds int64 * ; Seconds allowed for graceful termination.
11 labels map[string] ; Keys and values used to select objects.
12 annotations map[string] ; Keys and values for arbitrary metadata; they cannot be selected on.
13 ownerReferences []meta.OwnerReference map=uid patch=merge:uid ; The objects that this one belongs to.
14 finalizers []string list=set patch=merge ; Finalizers that must be removed before the object is deleted.
17 managedFields []meta.ManagedFieldsEntry ; Which manager owns which field.

message OwnerReference atomic ; An owner of this object; the object is garbage collected when its owners are deleted.
1 kind string ! required ; The kind.
3 name string ! required ; The name.
4 uid string ! required ; A unique ID, assigned by the server.
5 apiVersion string ! required ; Group and version of the kind.
6 controller bool * ; Whether the owner is the managing controller.
7 blockOwnerDeletion bool * ; Whether foreground deletion of the owner waits for this object.

message PartialObjectMetadata ; An object with only its metadata.
1 metadata meta.ObjectMeta ! ; Standard object metadata.

message PartialObjectMetadataList ; A list of objects with only their metadata.
1 metadata meta.ListMeta ! ; Standard list metadata.
2 items []meta.PartialObjectMetadata ! required ; The objects.

message Preconditions ; Conditions that must be met before deletion.
1 uid string * ; A unique ID, assigned by the server.
2 resourceVersion string * ; The version of the stored object: the etcd revision that last modified its key.

message ShardInfo
1 selector string ! required ; The selector for the objects that this applies to.

message Status ; The response to a request that returns no object.
1 metadata meta.ListMeta ! ; Standard list metadata.
2 status string ; The status.
3 message string ; A human-readable message.
4 reason string ; A machine-readable reason.
5 details meta.StatusDetails * ; Additional details.
6 code int32 ; The HTTP status code.

message StatusCause ; One reason for a failure.
1 reason string ; A machine-readable reason.
2 message string ; A human-readable message.
3 field string

message StatusDetails ; Details of a failure: the object and the causes.
1 name string ; The name.
2 group string ; The API group.
3 kind string ; The kind.
4 causes []meta.StatusCause
5 retryAfterSeconds int32
6 uid string ; A unique ID, assigned by the server.
`,
);
