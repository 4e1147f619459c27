apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens:
  - token: abcdef.0123456789abcdef
localAPIEndpoint:
  advertiseAddress: 192.0.2.1
nodeRegistration:
  name: m1
  criSocket: unix:///var/run/containerd/containerd.sock
patches:
  directory: patches
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
controlPlaneEndpoint: 192.0.2.100:6443
networking:
  podSubnet: 10.244.0.0/16
apiServer:
  certSANs: [api.example, 192.0.2.9]
  extraArgs:
    - { name: audit-log-maxage, value: "3" }
  extraVolumes:
    - { name: audit, hostPath: /var/log/audit, mountPath: /var/log/audit, pathType: DirectoryOrCreate }
