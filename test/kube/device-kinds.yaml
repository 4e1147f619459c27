# The kinds of dynamic resource allocation, so that the upstream scheduler can list them.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: deviceclasses.resource.k8s.io
  annotations: {api-approved.kubernetes.io: unapproved}
spec:
  group: resource.k8s.io
  scope: Cluster
  names: {kind: DeviceClass, plural: deviceclasses}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: resourceclaims.resource.k8s.io
  annotations: {api-approved.kubernetes.io: unapproved}
spec:
  group: resource.k8s.io
  scope: Namespaced
  names: {kind: ResourceClaim, plural: resourceclaims}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: resourceslices.resource.k8s.io
  annotations: {api-approved.kubernetes.io: unapproved}
spec:
  group: resource.k8s.io
  scope: Cluster
  names: {kind: ResourceSlice, plural: resourceslices}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
