/** Authentication: token requests and reviews. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const authentication = define(
  "authentication",
  `
message BoundObjectReference ; The object that a token is bound to.
1 kind string ; Pod, Secret or Node.
2 apiVersion string ; Group and version of the kind.
3 name string ; The name.
4 uid string ; A unique ID, assigned by the server.

message SelfSubjectReview ; Returns the identity of the requesting user.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 status authentication.SelfSubjectReviewStatus ! ; The observed state, populated by the system.

message SelfSubjectReviewStatus
1 userInfo authentication.UserInfo ! ; The user that sent the request.

message TokenRequest ; Requests a token for a service account.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec authentication.TokenRequestSpec ! required ; The desired state.
3 status authentication.TokenRequestStatus ! ; The observed state, populated by the system.

message TokenRequestSpec
1 audiences []string ! required ; The intended audiences of the token.
3 boundObjectRef authentication.BoundObjectReference * ! ; The object that the token is bound to; the token is valid only while it exists.
4 expirationSeconds int64 * ! default=3600 ; The requested lifetime of the token.

message TokenRequestStatus
1 token string ! required ; The token.
2 expirationTimestamp Time ! required ; When the token expires.

message TokenReview ; Authenticates a token.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec authentication.TokenReviewSpec ! required ; The desired state.
3 status authentication.TokenReviewStatus ! ; The observed state, populated by the system.

message TokenReviewSpec
1 token string ; The token.
2 audiences []string ; The audiences that the caller accepts.

message TokenReviewStatus
1 authenticated bool ; Whether the token is valid.
2 user authentication.UserInfo ! ; The user that the token belongs to.
3 error string ; Why the token could not be checked.
4 audiences []string ; The token's audiences that match the requested ones.

message UserInfo ; An authenticated user.
1 username string ; The name.
2 uid string ; Distinguishes users that have the same name.
3 groups []string ; The groups that the user belongs to.
4 extra map[[]string] ; Additional information about the user.
`,
);

export const apis: readonly Api[] = [
  {
    group: "authentication.k8s.io",
    version: "v1",
    package: "authentication",
    at: 15,
    messages: authentication,
    resources: resourcesOf("authentication.k8s.io", "v1", {
      SelfSubjectReview: { cluster: true, prefix: "", verbs: ["create"] },
      TokenReview: { cluster: true, prefix: "", verbs: ["create"] },
    }),
  },
];
