# Objects as found in the snapshot of a production cluster, each with a fixed status.
apiVersion: v1
kind: Namespace
metadata: { name: field, labels: { team: a, team-size: "3" } }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: default, namespace: field }
imagePullSecrets: [{ name: pull }]
---
apiVersion: v1
kind: Secret
metadata: { name: unfilled, namespace: field }
data: { key: null }
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: pager, annotations: { why: pager } }
value: 1000
description: for what wakes people up
---
apiVersion: v1
kind: Node
metadata:
  name: big
  labels: { kubernetes.io/role: worker, node-role.kubernetes.io/storage: "" }
spec:
  providerID: aws:///eu-west-1a/i-0123
  taints: [{ key: b, effect: NoSchedule }, { key: a, value: x, effect: NoExecute }]
status:
  capacity: { cpu: "4", memory: 16Gi, pods: "110", ephemeral-storage: 100Gi, hugepages-2Mi: 1Gi, hugepages-1Gi: "0", example.com/gpu: "2" }
  allocatable: { cpu: 3920m, memory: 15242880Ki, pods: "110", ephemeral-storage: "95491281146", hugepages-2Mi: 1Gi, hugepages-1Gi: "0", example.com/gpu: "2" }
  addresses: [{ type: InternalIP, address: 10.0.0.7 }]
  conditions: [{ type: Ready, status: Unknown, reason: NodeStatusUnknown, message: Kubelet stopped posting node status., lastTransitionTime: "2020-01-02T03:04:05Z" }]
---
apiVersion: v1
kind: Pod
metadata:
  name: rich
  namespace: field
  labels: { app: rich }
  annotations: { note: "two\nlines" }
spec:
  nodeName: big
  priorityClassName: pager
  automountServiceAccountToken: false
  securityContext: { seccompProfile: { type: Localhost, localhostProfile: audit.json } }
  readinessGates: [{ conditionType: example.com/balanced }, { conditionType: example.com/warm }]
  topologySpreadConstraints:
    - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: rich } } }
    - { maxSkew: 2, topologyKey: host, whenUnsatisfiable: ScheduleAnyway }
  tolerations: [{ operator: Exists }, { key: a, value: x, effect: NoExecute, tolerationSeconds: 5 }, { effect: NoSchedule, operator: Exists }]
  initContainers:
    - { name: migrate, image: busybox, resources: { requests: { cpu: "2", memory: 100M } } }
    - { name: proxy, image: envoy, restartPolicy: Always, resources: { requests: { cpu: 100m, memory: 64Mi } } }
    - { name: warm, image: busybox, resources: { requests: { cpu: 1950m } } }
  containers:
    - name: app
      image: nginx
      ports: [{ containerPort: 80, hostPort: 8080, name: web }, { containerPort: 53, protocol: UDP }]
      securityContext: { seccompProfile: { type: RuntimeDefault } }
      resources:
        requests: { cpu: 250m, memory: 500M, ephemeral-storage: 1Gi }
        limits: { cpu: 1500m, memory: 1G, hugepages-2Mi: 4Mi, example.com/gpu: "1" }
      livenessProbe: { httpGet: { path: "healthz?full=1", port: web } }
      readinessProbe: { httpGet: { host: db, port: 80, scheme: HTTPS } }
      startupProbe: { grpc: { port: 9, service: up } }
      envFrom: [{ secretRef: { name: s }, prefix: S_ }, { configMapRef: { name: c, optional: true } }]
      env:
        - { name: CPUS, valueFrom: { resourceFieldRef: { resource: limits.cpu } } }
        - { name: MEGS, valueFrom: { resourceFieldRef: { resource: requests.memory, divisor: 1Mi } } }
        - { name: DISK, valueFrom: { resourceFieldRef: { resource: limits.ephemeral-storage } } }
        - { name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
        - { name: IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
        - { name: APP, valueFrom: { fieldRef: { fieldPath: "metadata.labels['app']" } } }
        - { name: SPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
      volumeMounts: [{ name: nfs, mountPath: /n, subPath: a, readOnly: true }]
      volumeDevices: [{ name: claim, devicePath: /dev/xvda }]
    - name: helper
      image: busybox
      env: [{ name: MEMORY, valueFrom: { resourceFieldRef: { resource: limits.memory } } }]
  volumes:
    - { name: nfs, nfs: { server: nas, path: /export } }
    - { name: claim, persistentVolumeClaim: { claimName: copy } }
    - { name: about, downwardAPI: { items: [{ path: labels, fieldRef: { fieldPath: metadata.labels } }, { path: cpu, resourceFieldRef: { containerName: app, resource: limits.cpu } }] } }
    - { name: vault, csi: { driver: secrets.example.com, readOnly: true, volumeAttributes: { class: a, role: b } } }
    - { name: ebs, awsElasticBlockStore: { volumeID: vol-1, fsType: ext4 } }
    - { name: scratch, ephemeral: { volumeClaimTemplate: { metadata: { labels: { a: b } }, spec: { accessModes: [ReadWriteOnce], storageClassName: fast, resources: { requests: { storage: 1Gi } } } } } }
    - { name: all, projected: { sources: [{ secret: { name: s } }, { configMap: { name: c, optional: true } }] } }
    - { name: memory, emptyDir: { medium: Memory, sizeLimit: 64Mi } }
status:
  phase: Running
  hostIP: 10.0.0.7
  podIP: 10.244.1.2
  startTime: "2020-01-02T03:04:05Z"
  conditions: [{ type: example.com/warm, status: "True" }, { type: Ready, status: "False" }]
  containerStatuses:
    - name: app
      image: nginx
      imageID: sha256:1
      ready: false
      restartCount: 7
      state: { waiting: { reason: CrashLoopBackOff, message: back-off 5m0s } }
      lastState: { terminated: { exitCode: 137, reason: OOMKilled, startedAt: "2020-01-02T03:04:05Z", finishedAt: "2020-01-02T03:05:05Z" } }
---
apiVersion: v1
kind: Pod
metadata: { name: plain, namespace: field, labels: { app: plain } }
spec:
  automountServiceAccountToken: false
  containers: [{ name: app, image: nginx }]
status: { phase: Pending, nominatedNodeName: big }
---
apiVersion: v1
kind: Pod
metadata: { name: small, namespace: field }
spec:
  nodeName: big
  automountServiceAccountToken: false
  containers: [{ name: app, image: nginx, resources: { requests: { cpu: "0.5", memory: 1.5Gi }, limits: { memory: 2Gi } } }]
---
# the mirror pod of a static pod, with the status that its kubelet reports
apiVersion: v1
kind: Pod
metadata: { name: etcd-other, namespace: field, annotations: { kubernetes.io/config.mirror: abc123 } }
spec: { nodeName: other, containers: [{ name: etcd, image: etcd }] }
---
apiVersion: v1
kind: Event
metadata: { name: etcd-other.1, namespace: field }
involvedObject: { kind: Pod, name: etcd-other, namespace: field, uid: abc123, fieldPath: "spec.containers{etcd}" }
type: Warning
reason: BackOff
message: Back-off restarting failed container etcd
firstTimestamp: "2014-01-02T03:04:05Z"
lastTimestamp: "2014-01-02T03:04:05Z"
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: spread, namespace: field }
spec:
  selector: { matchExpressions: [{ key: app, operator: In, values: [spread, b] }], matchLabels: { z: "1", z-a: "2" } }
  strategy: { type: Recreate }
  template:
    metadata: { labels: { app: spread, z: "1", z-a: "2" } }
    spec:
      topologySpreadConstraints: [{ maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule }]
      containers: [{ name: app, image: nginx, env: [{ name: CPUS, valueFrom: { resourceFieldRef: { resource: limits.cpu } } }] }]
status:
  observedGeneration: 1
  replicas: 1
  conditions: [{ type: Progressing, status: "False", reason: ProgressDeadlineExceeded }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db, namespace: field }
spec:
  replicas: 3
  serviceName: db
  selector: { matchLabels: { app: db } }
  updateStrategy: { type: RollingUpdate }
  template:
    metadata: { labels: { app: db } }
    spec: { serviceAccount: default, containers: [{ name: db, image: postgres }], volumes: [{ name: data, emptyDir: {} }] }
  volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }]
status: { observedGeneration: 1, replicas: 3, readyReplicas: 3, updatedReplicas: 1, currentReplicas: 2, currentRevision: db-1, updateRevision: db-2 }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: agent, namespace: field }
spec:
  selector: { matchLabels: { app: agent } }
  updateStrategy: { type: OnDelete }
  template: { metadata: { labels: { app: agent } }, spec: { hostNetwork: true, containers: [{ name: agent, image: fluentd, ports: [{ containerPort: 24224 }], resources: { limits: { memory: 200Mi } } }] } }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: backup, namespace: field }
spec:
  schedule: "0 3 * * *"
  timeZone: Etc/UTC
  startingDeadlineSeconds: 60
  jobTemplate: { spec: { activeDeadlineSeconds: 600, template: { spec: { restartPolicy: Never, containers: [{ name: save, image: etcd }] } } } }
---
apiVersion: v1
kind: Service
metadata: { name: front, namespace: field }
spec:
  type: LoadBalancer
  loadBalancerIP: 192.0.2.9
  loadBalancerSourceRanges: [10.0.0.0/8, 192.0.2.0/24]
  externalTrafficPolicy: Local
  healthCheckNodePort: 30012
  sessionAffinity: ClientIP
  ports: [{ port: 443, targetPort: web, nodePort: 30011, appProtocol: https }]
status: { loadBalancer: { ingress: [{ ip: 192.0.2.9, ipMode: VIP }, { hostname: front.example }] } }
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: front-1, namespace: field, labels: { kubernetes.io/service-name: front } }
addressType: IPv4
ports: [{ name: "", port: 8443 }]
endpoints:
  - { addresses: [10.244.1.2, 10.244.1.9], conditions: { ready: false }, zone: a }
  - { addresses: [10.244.1.3] }
  - { addresses: [10.244.1.4], conditions: { ready: true } }
---
apiVersion: v1
kind: Service
metadata: { name: nobody, namespace: field }
spec: { selector: { app: nobody }, trafficDistribution: PreferClose, ports: [{ port: 80 }] }
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: nobody-1, namespace: field, labels: { kubernetes.io/service-name: nobody } }
addressType: IPv4
endpoints: []
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: door, namespace: field }
spec: { defaultBackend: { service: { name: front, port: { number: 443 } } } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: guard, namespace: field }
spec:
  podSelector: { matchLabels: { app: db } }
  ingress:
    - from: [{ podSelector: { matchLabels: { app: rich } } }, { namespaceSelector: {}, podSelector: {} }, { ipBlock: { cidr: 10.0.0.0/8, except: [10.1.0.0/16, 10.2.0.0/16] } }]
      ports: [{ port: 5432 }, { port: 9000, endPort: 9100, protocol: UDP }]
    - {}
  egress: [{ to: [{ namespaceSelector: { matchLabels: { name: dns } } }], ports: [{ protocol: TCP }] }, { ports: [{ port: dns }] }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: closed, namespace: field }
spec: { podSelector: {}, policyTypes: [Ingress] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: mute, namespace: field }
spec: { podSelector: {}, policyTypes: [Egress] }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: most, namespace: field }
spec: { minAvailable: 50%, selector: { matchLabels: { app: db } } }
status: { disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: one, namespace: field }
spec: { maxUnavailable: 1 }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: cloud, annotations: { volume.beta.kubernetes.io/storage-class: old } }
spec:
  capacity: { storage: 10Gi }
  accessModes: [ReadWriteMany, ReadWriteOnce]
  csi: { driver: ebs.example.com, volumeHandle: vol-1, fsType: xfs, volumeAttributes: { zone: a, kind: gp3 } }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: near }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  local: { path: /mnt/ssd }
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [big] }, { key: ssd, operator: Exists }] }] } }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: shared }
spec: { capacity: { storage: 1Ti }, accessModes: [ReadOnlyMany], nfs: { server: nas, path: /export, readOnly: true } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: copy, namespace: field }
spec:
  accessModes: [ReadWriteOnce]
  volumeMode: Block
  volumeName: near
  resources: { requests: { storage: 1Gi } }
  dataSource: { apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: nightly }
status:
  phase: Pending
  conditions: [{ type: Resizing, status: "True", lastTransitionTime: "2020-01-02T03:04:05Z", message: wait }]
---
apiVersion: v1
kind: Event
metadata: { name: big.0, namespace: field }
involvedObject: { kind: Node, name: big, namespace: field }
reason: Elsewhere
message: of no node
---
apiVersion: v1
kind: Event
metadata: { name: big.1, namespace: default }
involvedObject: { kind: Node, name: big, uid: big }
type: Warning
reason: Rebooted
message: Node big has been rebooted
source: { component: kubelet, host: big }
count: 3
firstTimestamp: "2010-01-02T03:04:05Z"
lastTimestamp: "2012-01-02T03:04:05Z"
---
apiVersion: events.k8s.io/v1
kind: Event
metadata: { name: big.2, namespace: default }
regarding: { kind: Node, name: big, uid: big }
type: Normal
reason: Starting
action: StartKubeProxy
reportingController: kube-proxy
reportingInstance: kube-proxy-big
eventTime: "2011-01-02T03:04:05.000000Z"
series: { count: 4, lastObservedTime: "2013-01-02T03:04:05.000000Z" }
---
apiVersion: v1
kind: LimitRange
metadata: { name: usual, namespace: field }
spec:
  limits:
    - { type: Container, max: { cpu: "2" }, min: { cpu: 10m }, maxLimitRequestRatio: { cpu: "4" } }
    # one resource for each: the real kubectl lists more of them in the order of a Go map
    - { type: Pod, min: { memory: 4Mi } }
    - { type: PersistentVolumeClaim, max: { storage: 10Gi } }
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: brief, namespace: field }
spec: { hard: { pods: "1" }, scopes: [Terminating, BestEffort] }
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: team, namespace: field }
spec: { hard: { pods: "10", requests.memory: 4Gi, limits.cpu: "8" }, scopes: [NotTerminating, NotBestEffort] }
status: { hard: { pods: "10", requests.memory: 4Gi, limits.cpu: "8" }, used: { pods: "3", requests.memory: "1073741824" } }
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: { name: jane, labels: { team: a, by: hand }, annotations: { why: new here } }
spec:
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
  expirationSeconds: 86400
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQnVEQ0NBVjRDQVFBd2ZURUxNQWtHQTFVRUJoTUNUbG94RGpBTUJnTlZCQWdNQlU5MFlXZHZNUkF3RGdZRApWUVFIREFkRWRXNWxaR2x1TVE4d0RRWURWUVFLREFaMFpXRnRMV0V4RURBT0JnTlZCQW9NQjNKbFlXUmxjbk14CkRqQU1CZ05WQkFzTUJXWnBaV3hrTVFvd0NBWURWUVFGRXdFM01RMHdDd1lEVlFRRERBUnFZVzVsTUZrd0V3WUgKS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRUlqeG9tSDVQUnlPcU9makFIOXMwZ295NVNoNnlCWWxmeDhpaAo3bVNvRHl6SzlTTXNONHRORXpEbWpQT0pCNHpWTEJuVUd3YWFuUERzZjlHYXIxTU1JS0IvTUgwR0NTcUdTSWIzCkRRRUpEakZ3TUc0d2JBWURWUjBSQkdVd1k0SU5ZUzVsZUdGdGNHeGxMbU52YllJTllpNWxlR0Z0Y0d4bExtTnYKYlljRXdBQUNBWWNRSUFFTnVBQUFBQUFBQUFBQUFBQUFBWUVRYW1GdVpVQmxlR0Z0Y0d4bExtTnZiWVlaYzNCcApabVpsT2k4dlpYaGhiWEJzWlM1amIyMHZhbUZ1WlRBS0JnZ3Foa2pPUFFRREFnTklBREJGQWlFQXJiMFkzWDBIClQydDRkRUg4Z292dVluQmFHaXFsQU1FUW9palE2VnJ3ajFZQ0lDWUEySWw2RnFSSCtLY1JsMDlDbEhVVE1pcksKY295VW9abTM0b1QvMDJBRwotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: { name: joe }
spec:
  signerName: example.com/own
  usages: [server auth]
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHTk1FRUNBUUF3RGpFTU1Bb0dBMVVFQXd3RGFtOWxNQ293QlFZREsyVndBeUVBRnZtU1RGSzh3T3FmTkNzcgptQTd6MmYxVXgreHhLaGZsa1RkOWgxdnNUUjZnQURBRkJnTXJaWEFEUVFDMlAwMVV2bjBIcFJLQ3hXa0VxTnVjCjU5WXd4TVU2U0ZHMDFPNEM0NnpJRXUvMXJYVG5zbW1aa0VlMUJ3Y3JreEtubTlvMDd1L1VMSGZlL1gydWxkd08KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: { name: boxed }
handler: boxed
scheduling: { nodeSelector: { sandbox-api: "yes", kind--ofDisk: fast, podCIDRs: two, useHTTPProxy: "no", isAFlag: "no", example.com/boxed: "yes" } }
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: { name: raw, namespace: field }
spec:
  selector: { matchLabels: { app: raw } }
  template:
    metadata: { labels: { app: raw } }
    spec:
      containers: [{ name: app, image: busybox, volumeDevices: [{ name: claim, devicePath: /dev/xvda }] }]
      volumes: [{ name: claim, persistentVolumeClaim: { claimName: copy } }]
---
# both match an API group that is not served, so neither is ever called
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: guard }
webhooks:
  - name: guard.hooks.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
    timeoutSeconds: 5
    clientConfig: { service: { namespace: field, name: guard, path: /validate, port: 8443 } }
    namespaceSelector: { matchExpressions: [{ key: team, operator: In, values: [a] }] }
    matchConditions: [{ name: not-root, expression: "request.userInfo.username != 'root'" }]
    rules: [{ operations: [CREATE, UPDATE], apiGroups: [absent.example.com], apiVersions: ["*"], resources: [things], scope: Namespaced }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: { name: filler }
webhooks:
  - name: filler.hooks.example.com
    admissionReviewVersions: [v1, v1beta1]
    sideEffects: NoneOnDryRun
    reinvocationPolicy: IfNeeded
    matchPolicy: Exact
    clientConfig: { url: "https://127.0.0.1:1/fill" }
    objectSelector: { matchLabels: { fill: "yes" } }
    rules: [{ operations: ["*"], apiGroups: [absent.example.com], apiVersions: [v1], resources: [things/status] }]
