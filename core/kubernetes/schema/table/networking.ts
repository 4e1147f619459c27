/** Ingresses, their classes, and network policies. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const networking = define(
  "networking",
  `
message HTTPIngressPath ; Where requests for one path go.
1 path string ; The path or path prefix to match.
2 backend networking.IngressBackend ! required ; The backend that receives the requests.
3 pathType string * ! required ; How the path is compared: Exact, Prefix or ImplementationSpecific.

message HTTPIngressRuleValue
1 paths []networking.HTTPIngressPath ! required ; Maps paths to backends.

message IPBlock ; A range of addresses.
1 cidr string ! required ; The range, as 10.0.0.0/8.
2 except []string ; Ranges to exclude.

message Ingress ; Routes external requests to services by host and path.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec networking.IngressSpec ! ; The desired state.
3 status networking.IngressStatus ! ; The observed state, populated by the system.

message IngressBackend ; A backend: a service or another resource.
3 resource core.TypedLocalObjectReference * ; A resource of another kind.
4 service networking.IngressServiceBackend * ; A service.

message IngressClass ; A class of ingress and the controller that implements it.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec networking.IngressClassSpec ! ; The desired state.

message IngressClassParametersReference ; An object with settings for the controller.
1 apiGroup string * ; The group of the kind.
2 kind string ! required ; The kind.
3 name string ! required ; The name.
4 scope string * ! ; Cluster or Namespace.
5 namespace string * ; The namespace.

message IngressClassSpec
1 controller string ; The controller's name, such as example.com/ingress-controller.
2 parameters networking.IngressClassParametersReference * ; Where the controller finds settings.

message IngressLoadBalancerIngress ; An address at which the ingress is reached.
1 ip string ; The IP address.
2 hostname string ; The host name.
4 ports []networking.IngressPortStatus ; Ports, by number and name.

message IngressLoadBalancerStatus
1 ingress []networking.IngressLoadBalancerIngress ; Addresses at which it is reached.

message IngressPortStatus
1 port int32 ! required ; The port.
2 protocol string ! required ; TCP, UDP or SCTP.
3 error string * ; The problem with the port, if any.

message IngressRule ; The routing rules for one host.
1 host string ; The host; if unset, the rule applies to all hosts.
2 - networking.IngressRuleValue inline

message IngressRuleValue
1 http networking.HTTPIngressRuleValue * ; Maps paths to backends.

message IngressServiceBackend ; A port of a service.
1 name string ! required ; The name.
2 port networking.ServiceBackendPort ! ; The port.

message IngressSpec ; The specification of an ingress.
1 defaultBackend networking.IngressBackend * ; The backend for requests that match no rule.
2 tls []networking.IngressTLS ; Certificates, by host.
3 rules []networking.IngressRule ; The routing rules, by host.
4 ingressClassName string * ; The class, and so the controller, that it is for.

message IngressStatus
1 loadBalancer networking.IngressLoadBalancerStatus ! ; How it is reached.

message IngressTLS
1 hosts []string ; The hosts that the certificate is for.
2 secretName string ; The secret with certificate and key.

message NetworkPolicy ; The network traffic that is allowed for a set of pods.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec networking.NetworkPolicySpec ! ; The desired state.

message NetworkPolicyEgressRule ; Allowed outgoing traffic.
1 ports []networking.NetworkPolicyPort ; The destination ports; if empty, all ports.
2 to []networking.NetworkPolicyPeer ; The destinations; if empty, all destinations.

message NetworkPolicyIngressRule ; Allowed incoming traffic.
1 ports []networking.NetworkPolicyPort ; The destination ports; if empty, all ports.
2 from []networking.NetworkPolicyPeer ; The sources; if empty, all sources.

message NetworkPolicyPeer ; A source or destination of traffic.
1 podSelector meta.LabelSelector * ; Pods with these labels.
2 namespaceSelector meta.LabelSelector * ; In namespaces with these labels.
3 ipBlock networking.IPBlock * ; Or a range of addresses.

message NetworkPolicyPort
1 protocol string * ; TCP, UDP or SCTP.
2 port IntOrString * ; The port, by number or name.
3 endPort int32 * ; The last port of a range.

message NetworkPolicySpec
1 podSelector meta.LabelSelector ! required ; The pods that the policy applies to; if empty, all pods in the namespace.
2 ingress []networking.NetworkPolicyIngressRule ; The rules for incoming traffic.
3 egress []networking.NetworkPolicyEgressRule ; The rules for outgoing traffic.
4 policyTypes []string ; Whether the policy covers Ingress, Egress or both.

message ServiceBackendPort atomic
1 name string ; The port's name.
2 number int32 ; The port's number.
`,
);

export const apis: readonly Api[] = [
  {
    group: "networking.k8s.io",
    version: "v1",
    package: "networking",
    at: 7,
    messages: networking,
    resources: resourcesOf("networking.k8s.io", "v1", {
      IngressClass: { cluster: true },
      Ingress: { short: ["ing"], prefix: "ingress", status: true },
      NetworkPolicy: { short: ["netpol"] },
    }),
  },
];
