<!-- A bar above the picture of a new Kubernetes lab. It types the first kubectl command, and then offers the lesson. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { focusView } from "../frame/pane-focus.ts";
  import Icon from "../parts/Icon.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { Attempt } from "../state/attempt.svelte.ts";
  import { firstDeploymentText as t } from "../text/first-deployment.ts";
  import { freeName } from "./free-name.ts";
  import { takeOffer } from "./offers.ts";
  import { areWorkersReady } from "./workers-ready.ts";

  const app = useApp();
  const { lab, screen, terminals, welcome } = app;
  const attempt = new Attempt();
  const isReady = $derived(lab.connected && lab.state !== null && areWorkersReady(lab.state));
  const isPlayed = $derived(welcome.deployment === "played");
  let isQueued = $state(false);
  let isSlow = $state(false);
  const status = $derived.by(() => {
    if (isPlayed) return t.played;
    if (isSlow) return t.slow;
    return isReady ? t.ready : isQueued ? t.queued : t.starting;
  });

  $effect(() => {
    if (isQueued && isReady) untrack(() => void attempt.run(play));
  });

  async function play(): Promise<void> {
    isQueued = isSlow = false;
    const query = { resource: "deployments", namespace: "default", after: "", limit: 1000, revision: 0 };
    const { objects } = await lab.call("kubernetes.objects", query);
    const name = freeName(
      "web",
      objects.map((one) => one.name),
    );
    screen.overviewTab = "control-plane";
    const line = `kubectl create deployment ${name} --image=nginx --replicas=3`;
    const typed = await terminals.type(lab.members[0]!.host, line, "await");
    if (typed === undefined) return;
    isSlow = typed.code === undefined;
    if (typed.code === 0) welcome.deployment = "played";
    else if (typed.code !== undefined) throw new Error(t.exited(typed.code));
  }

  function proceed(): void {
    if (attempt.busy) return;
    if (isPlayed) void attempt.run(() => takeOffer(app, "kubectl-apply"));
    else isQueued = true;
  }

  /** The reload has dropped the focus that the welcome page had. */
  function focusIfFree(button: HTMLElement): void {
    if (document.activeElement === document.body) button.focus();
  }

  function close(): void {
    welcome.deployment = "closed";
    focusView();
  }
</script>

<section class="small" aria-label={t.label} data-testid="first-deployment">
  <!-- One button for both offers, so that it keeps the focus. -->
  <button
    class={["btn", { main: !isPlayed }]}
    data-testid="first-deployment-go"
    onclick={proceed}
    {@attach focusIfFree}
  >
    <Icon name={isPlayed ? "learn" : "play"} size={14} />{isPlayed ? t.lesson : t.play}
  </button>
  <p class={["grow", { bad: attempt.failure !== "" }]} role="status">
    {attempt.failure === "" ? status : t.failed(attempt.failure)}
  </p>
  <button class="btn quiet icon" aria-label={t.close} title={t.close} onclick={close}>
    <Icon name="close" size={14} />
  </button>
</section>

<style>
  section {
    display: flex;
    align-items: center;
    gap: var(--s3);
    padding: var(--s1) var(--s2) var(--s1) var(--s4);
    border-bottom: 1px solid var(--line);
    background: var(--accent-soft);
  }
  .btn {
    flex: none;
  }
</style>
