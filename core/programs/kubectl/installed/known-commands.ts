/**
 * The commands and flags that the installed kubectl may be given. What is not listed is not passed, so a flag of a later
 * release cannot open a file or start a program. Left out on purpose: config, cp, diff, edit and exec, which need the
 * host's files or programs; cluster-info, which would show the computer's addresses; and plugins.
 * Also kuberc and --kuberc, whose aliases and defaults could add any flag, and --proxy-url, which connects elsewhere.
 */

export interface KnownFlag {
  readonly name: string;
  readonly letter: string | undefined;
  readonly takesValue: boolean;
}

export interface KnownCommand {
  readonly flags: readonly KnownFlag[];
  /** If present, the first argument must be one of them: kubectl would look for a plugin by any other name. */
  readonly subcommands: readonly string[] | undefined;
}

// In these lists, `o|output=` is --output or -o, and takes a value.
const GLOBAL = `as= as-group= as-uid= as-user-extra= certificate-authority= client-certificate= client-key= cluster=
  context= disable-compression h|help insecure-skip-tls-verify kubeconfig= log-flush-frequency= match-server-version
  n|namespace= password= profile= request-timeout= s|server= tls-server-name= token= user= username= v|v= vmodule=
  warnings-as-errors`;
const PRINTS = "allow-missing-template-keys o|output= show-managed-fields template=";
const READS = "f|filename= k|kustomize= R|recursive";
const WRITES = `${PRINTS} dry-run field-manager= record`;
const SELECTS = "all A|all-namespaces field-selector= l|selector=";
const DELETES = "cascade force grace-period= timeout= wait";
const METADATA = `${READS} ${WRITES} ${SELECTS} list local overwrite resource-version=`;

const namesIn = (text: string): string[] => text.split(/\s+/).filter(Boolean);

function command(flags: string, subcommands?: string): KnownCommand {
  return {
    flags: namesIn(`${flags} ${GLOBAL}`).map((flag) => {
      const [, letter, name, equals] = /^(?:(.)\|)?([^=]+)(=)?$/.exec(flag)!;
      return { name: name!, letter, takesValue: equals !== undefined };
    }),
    subcommands: subcommands === undefined ? undefined : namesIn(subcommands),
  };
}

export const KNOWN_COMMANDS: ReadonlyMap<string, KnownCommand> = new Map(
  Object.entries({
    annotate: command(METADATA),
    "api-resources": command(
      "api-group= cached categories= namespaced no-headers o|output= show-managed-fields sort-by= verbs=",
    ),
    "api-versions": command(""),
    apply: command(
      `${READS} ${WRITES} ${DELETES} all applyset= create-annotation force-conflicts openapi-patch overwrite prune
      prune-allowlist= l|selector= server-side subresource= validate`,
      "set-last-applied view-last-applied",
    ),
    attach: command("c|container= detach-keys= pod-running-timeout= q|quiet i|stdin t|tty"),
    auth: command(
      `${READS} ${PRINTS} A|all-namespaces dry-run list no-headers q|quiet remove-extra-permissions
      remove-extra-subjects subresource=`,
      "can-i reconcile whoami",
    ),
    autoscale: command(`${READS} ${WRITES} cpu= cpu-percent= max= memory= min= name= save-config`),
    certificate: command(`${READS} ${PRINTS} force`, "approve deny"),
    cordon: command("dry-run l|selector="),
    create: command(
      `${READS} ${WRITES} aggregation-rule= annotation= append-hash audience= bound-object-kind= bound-object-name=
      bound-object-uid= cert= class= clusterip= clusterrole= default-backend= description= docker-email=
      docker-password= docker-server= docker-username= duration= external-name= from= from-env-file= from-file=
      from-literal= global-default group= hard= image= key= max-unavailable= min-available= node-port=
      non-resource-url= port= preemption-policy= raw= r|replicas= resource= resource-name= restart= role= rule=
      save-config schedule= scopes= l|selector= serviceaccount= tcp= type= validate value= verb= windows-line-endings`,
      `clusterrole clusterrolebinding configmap cm cronjob cj deployment deploy ingress ing job namespace ns
      poddisruptionbudget pdb priorityclass pc quota resourcequota role rolebinding secret service svc serviceaccount
      sa token`,
    ),
    debug: command(
      `arguments-only attach c|container= copy-to= custom= env= f|filename= image= image-pull-policy= keep-annotations
      keep-init-containers keep-labels keep-liveness keep-readiness keep-startup q|quiet replace same-node set-image=
      share-processes i|stdin target= t|tty`,
    ),
    delete: command(`${READS} ${SELECTS} ${DELETES} dry-run ignore-not-found i|interactive now o|output= raw=`),
    describe: command(`${READS} A|all-namespaces chunk-size= l|selector= show-events`),
    drain: command(
      `chunk-size= delete-emptydir-data disable-eviction dry-run force grace-period= ignore-daemonsets pod-selector=
      l|selector= skip-wait-for-delete-timeout= timeout=`,
    ),
    events: command(`${PRINTS} A|all-namespaces chunk-size= for= no-headers types= w|watch`),
    explain: command("api-version= max-depth= o|output= R|recursive"),
    expose: command(
      `${READS} ${WRITES} cluster-ip= external-ip= l|labels= load-balancer-ip= name= override-type= overrides= port=
      protocol= save-config selector= session-affinity= target-port= type=`,
    ),
    get: command(
      `${READS} ${PRINTS} A|all-namespaces chunk-size= field-selector= ignore-not-found L|label-columns= no-headers
      output-watch-events raw= l|selector= server-print show-kind show-labels sort-by= subresource= w|watch watch-only`,
    ),
    // Its own flags are for plugins, for Helm and for writing files.
    kustomize: command(""),
    label: command(METADATA),
    logs: command(
      `all-containers all-pods c|container= f|follow ignore-errors insecure-skip-tls-verify-backend limit-bytes=
      max-log-requests= pod-running-timeout= prefix p|previous l|selector= since= since-time= tail= timestamps`,
    ),
    patch: command(`${READS} ${WRITES} local p|patch= patch-file= subresource= type=`),
    "port-forward": command("address= pod-running-timeout="),
    proxy: command(
      `accept-hosts= accept-paths= address= api-prefix= append-server-path disable-filter keepalive= p|port=
      reject-methods= reject-paths=`,
    ),
    replace: command(`${READS} ${WRITES} ${DELETES} raw= save-config subresource= validate`),
    rollout: command(
      `${READS} ${WRITES} revision= l|selector= timeout= to-revision= w|watch`,
      "history pause restart resume status undo",
    ),
    run: command(
      `${READS} ${WRITES} ${DELETES} annotations= attach command detach-keys= env= expose image= image-pull-policy=
      l|labels= leave-stdin-open override-type= overrides= pod-running-timeout= port= privileged q|quiet restart= rm
      save-config i|stdin t|tty`,
    ),
    scale: command(`${READS} ${WRITES} all current-replicas= replicas= resource-version= l|selector= timeout=`),
    set: command(
      `${READS} ${WRITES} all c|containers= e|env= from= group= keys= limits= list local overwrite prefix= requests=
      resolve resource-version= l|selector= serviceaccount=`,
      "env image resources selector serviceaccount sa subject",
    ),
    taint: command(`${WRITES} all overwrite l|selector= validate`),
    top: command(
      `A|all-namespaces containers field-selector= no-headers l|selector= show-capacity show-swap sort-by= sum
      use-protocol-buffers`,
      "node nodes no pod pods po",
    ),
    uncordon: command("dry-run l|selector="),
    version: command("client o|output="),
    wait: command(`${PRINTS} ${SELECTS} f|filename= for= local R|recursive timeout=`),
  }),
);

/** The formats of --output that name no file, as go-template-file does. */
export const KNOWN_OUTPUT =
  /^(?:|json|k?yaml|name|wide|plaintext(?:-openapiv2)?|(?:(?:go-)?template|jsonpath(?:-as-json)?|custom-columns)(?:=.*)?)$/is;
