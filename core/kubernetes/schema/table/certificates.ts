/** CertificateSigningRequests. Notation: define.ts. */
import { type Api, GET_PUT_PATCH, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const certificates = define(
  "certificates",
  `
message CertificateSigningRequest ; Requests a certificate from a signer, which issues it after approval.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec certificates.CertificateSigningRequestSpec ! required ; The request and the requester. It is immutable.
3 status certificates.CertificateSigningRequestStatus ! ; Whether it is approved, and the certificate.

message CertificateSigningRequestCondition
1 type string ! required ; Approved, Denied or Failed.
2 reason string
3 message string
4 lastUpdateTime Time !
5 lastTransitionTime Time !
6 status string ! required

message CertificateSigningRequestSpec
1 request bytes ! required ; The request as PEM.
2 username string ; The requesting user, populated by the server.
3 uid string
4 groups []string
5 usages []string ; What the certificate may be used for, such as client auth.
6 extra map[[]string]
7 signerName string ! required ; The requested signer, such as kubernetes.io/kube-apiserver-client.
8 expirationSeconds int32 * ; The requested validity period; at least ten minutes.

message CertificateSigningRequestStatus
1 conditions []certificates.CertificateSigningRequestCondition map=type
2 certificate bytes ; The certificate as PEM.
`,
);

const kind = "CertificateSigningRequest";

export const apis: readonly Api[] = [
  {
    group: "certificates.k8s.io",
    version: "v1",
    package: "certificates",
    at: 17,
    messages: certificates,
    resources: resourcesOf("certificates.k8s.io", "v1", {
      [kind]: { short: ["csr"], cluster: true, status: true, more: [{ name: "approval", kind, verbs: GET_PUT_PATCH }] },
    }),
  },
];
