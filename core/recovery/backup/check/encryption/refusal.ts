/** A reason why kube-apiserver does not start with an encryption configuration. */
export interface Refusal {
  readonly text: string;
  /** the first minor version of Kubernetes that refuses it; undefined: all */
  readonly since?: number | undefined;
}
