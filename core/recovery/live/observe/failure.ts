/** Turns the error of a call into its cause and a fix. The causes are Go's messages, which users search for. */
import { Code, EtcdError, type StatusError } from "../../../base/proto/errors.ts";
import { ConnectionError } from "../../../etcd/client/index.ts";
import type { Failure } from "../observation.ts";

const CLIENT_CERTIFICATE = "Pass --cert and --key of a valid client certificate that the member's CA issued.";
const KNOWN: readonly (readonly [RegExp, Failure["kind"], string])[] = [
  [/x509: .*unknown authority/, "tls", "Pass --cacert with the CA of the member's certificate."],
  [/x509: .*has expired/, "tls", "Renew the member's certificate, or correct this computer's clock."],
  [/x509: .*(valid for|IP SANs)/, "tls", "Use a name or address that the member's certificate lists."],
  [/remote error: tls: .*certificate/, "tls", CLIENT_CERTIFICATE],
  [/does not look like a TLS handshake/, "tls", "The port does not use TLS: write the endpoint with http://."],
  [/x509: |tls: /, "tls", "Compare --cacert, --cert and --key with the member's TLS flags."],
  [/user name is empty/, "auth", "Authentication is enabled: pass --user, or a user's --cert and --key."],
  [/authentication failed/, "auth", "Correct --user and --password."],
  [/permission denied$/, "auth", "This etcd release reports its status only to a user with the root role."],
  [/auth token/, "auth", "Check that all endpoints are in one cluster, and have the same --auth-token flag."],
  [/no such host/, "network", "Correct the host name, or this computer's DNS."],
  [/connection refused/, "network", "Start the member, or see its log and its --listen-client-urls."],
  [/no route to host/, "network", "Check that the member's host is running, and that the address is right."],
];
const NO_ANSWER =
  "Check that the member runs and that no firewall blocks its port. One that starts without a quorum does not answer.";
const CLOSED = {
  plain: "Check that this is etcd's client port. If it uses TLS, write https:// and pass --cacert.",
  tls: "Check that this is etcd's client port, that it uses TLS, and that it accepts --cert and --key.",
};

export function isEtcdError(error: StatusError, ...reasons: readonly EtcdError["reason"][]): boolean {
  return reasons.some((reason) => new EtcdError(reason).message === error.message);
}

/** Without the layers that gRPC wraps around it. */
export function causeOf(error: StatusError): string {
  if (error.code === Code.DeadlineExceeded) return "timed out";
  return error.message
    .replace(/^connection error: desc = "(.*)"$/s, "$1")
    .replace(/^transport: (Error while dialing|authentication handshake failed): /, "")
    .replace(/^error reading server preface: (?=remote error)/, "")
    .replace(/^(error reading server preface: )?EOF$/, "the server closed the connection (EOF)")
    .slice(0, 300);
}

export function failureOf(error: StatusError, usesTls: boolean): Failure {
  const cause = causeOf(error);
  const known = KNOWN.find(
    ([pattern, kind]) => pattern.test(cause) && !(kind === "auth" && error instanceof ConnectionError),
  );
  if (known !== undefined) return { kind: known[1], cause, fix: known[2] };
  const silent = /timed out|timeout|deadline exceeded|^dial /.test(cause);
  return { kind: "network", cause, fix: silent ? NO_ANSWER : CLOSED[usesTls ? "tls" : "plain"] };
}
