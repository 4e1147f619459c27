<!-- Creates a lab from a template, with optional changes. -->
<script lang="ts">
  import { untrack } from "svelte";
  import {
    countHosts,
    HOSTS_MAX,
    LAB_KUBERNETES,
    LAB_TEMPLATES,
    type LabShape,
    type LabTemplate,
    nameProblem,
    normalizeShape,
    shapeProblem,
    defaultEtcd,
  } from "../../../core/contract/labs/state.ts";
  import { type HostZones, zonesProblem } from "../../../core/contract/zones/state.ts";
  import Segments from "../../parts/Segments.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import { Attempt } from "../../state/attempt.svelte.ts";
  import { zonesForHosts } from "./host-zones.ts";
  import { RealEtcdForm } from "./real-etcd-form.svelte.ts";
  import RealEtcdFields from "./RealEtcdFields.svelte";
  import ZoneFields from "./ZoneFields.svelte";

  const { first, onback }: { first?: LabTemplate["id"] | undefined; onback: () => void } = $props();
  const { lab, labs, screen } = useApp();
  const t = text.labs;
  let name = $state("");
  const begin = untrack(() => LAB_TEMPLATES.find((one) => one.id === first) ?? LAB_TEMPLATES[0]!);
  let template = $state(begin.id);
  let shape = $state.raw<LabShape>(begin.shape);
  const attempt = new Attempt();
  const real = new RealEtcdForm();
  const hostCount = $derived(Math.max(0, Math.min(HOSTS_MAX, countHosts(shape))));
  /** `shape` keeps the zones of removed hosts, because the number of hosts is 0 while the user retypes it. */
  const zones = $derived(zonesForHosts(shape.zones ?? [], hostCount));
  const areZonesValid = $derived(zonesProblem(zones, hostCount) === "");
  // The fields of the zones show their own errors.
  const complete = $derived(normalizeShape({ ...shape, zones: areZonesValid ? zones : [] }));
  const problem = $derived(shapeProblem(complete) || real.problem || (name === "" ? "" : nameProblem(name)));

  function choose(id: typeof template): void {
    template = id;
    shape = LAB_TEMPLATES.find((one) => one.id === id)?.shape ?? shape;
  }

  function setZones(entered: HostZones): void {
    shape = { ...shape, zones: [...entered, ...(shape.zones ?? []).slice(hostCount)] };
  }

  function amount(event: Event & { currentTarget: HTMLInputElement }): number {
    return Math.round(event.currentTarget.valueAsNumber || 0);
  }

  async function create(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    await attempt.run(async () => {
      const id = await labs.create(name, complete, real.choices);
      screen.dialog = { kind: "labs", page: { name: "open", id } };
    });
  }
</script>

<form onsubmit={create} oninput={() => (attempt.failure = "")}>
  <label class="name">
    {t.name}<input class="field" bind:value={name} autocomplete="off" spellcheck="false" data-testid="lab-name" />
  </label>
  <fieldset>
    <legend>{t.template}</legend>
    <div class="cards">
      {#each LAB_TEMPLATES as one (one.id)}
        <label class={["card", { chosen: template === one.id }]}>
          <input
            type="radio"
            name="template"
            value={one.id}
            checked={template === one.id}
            onchange={() => choose(one.id)}
            data-testid="template-{one.id}"
          />
          <span>
            <b class="strong">{t.templates[one.id][0]}</b><span class="small muted">{t.templates[one.id][1]}</span>
          </span>
        </label>
      {/each}
    </div>
  </fieldset>
  <div class="numbers">
    <label>
      {t.members}<input
        class="field"
        type="number"
        min="0"
        max="9"
        value={shape.voters}
        oninput={(event) => (shape = { ...shape, voters: amount(event) })}
        data-testid="lab-members"
      />
    </label>
    <label>
      {t.learners}<input
        class="field"
        type="number"
        min="0"
        max="2"
        value={shape.learners}
        oninput={(event) => (shape = { ...shape, learners: amount(event) })}
        data-testid="lab-learners"
      />
    </label>
    {#if shape.flavour === "kubeadm"}
      <label>
        {t.workers}<input
          class="field"
          type="number"
          min="0"
          max="8"
          value={shape.workers ?? 0}
          oninput={(event) => (shape = { ...shape, workers: amount(event) })}
          data-testid="lab-workers"
        />
      </label>
    {/if}
    <label>
      {t.spare}<input
        class="field"
        type="number"
        min="0"
        max="9"
        value={shape.spare}
        oninput={(event) => (shape = { ...shape, spare: amount(event) })}
        data-testid="lab-spare"
      />
    </label>
    {#if !real.on}
      <div class="over">
        {t.etcd}<Segments
          label={t.etcd}
          choices={
            [
              ["3.7", "3.7"],
              ["3.6", "3.6"],
            ] as const
          }
          value={shape.etcd}
          onchange={(etcd) => (shape = { ...shape, etcd })}
        />
      </div>
    {/if}
    <div class="over">
      {t.flags}<Segments
        label={t.flags}
        choices={
          [
            ["3.6", t.flagsOf["3.6"]],
            ["3.4", t.flagsOf["3.4"]],
          ] as const
        }
        value={shape.flags}
        onchange={(flags) => (shape = { ...shape, flags })}
      />
    </div>
    <div class="over">
      {t.flavour}<Segments
        label={t.flavour}
        choices={
          [
            ["systemd", t.flavourOf.systemd],
            ["kubeadm", t.flavourOf.kubeadm],
          ] as const
        }
        value={shape.flavour}
        onchange={(flavour) =>
          (shape = normalizeShape({
            ...shape,
            flavour,
            workers: flavour === "kubeadm" ? (shape.workers ?? 0) : 0,
            etcd: flavour === "kubeadm" ? defaultEtcd(flavour) : shape.etcd,
          }))
        }
      />
    </div>
    {#if shape.kubernetes}
      <div class="over">
        {t.kubernetes}<Segments
          label={t.kubernetesVersion}
          choices={LAB_KUBERNETES.map((version) => [version, version] as const)}
          value={shape.kubernetesVersion}
          onchange={(kubernetesVersion) => (shape = { ...shape, kubernetesVersion })}
        />
      </div>
    {/if}
  </div>
  {#if hostCount > 0}<ZoneFields {zones} onchange={setZones} />{/if}
  <div class="ticks">
    <label class="tick">
      <input
        type="checkbox"
        checked={shape.tls}
        disabled={shape.flavour === "kubeadm"}
        onchange={(event) => (shape = { ...shape, tls: event.currentTarget.checked })}
        data-testid="lab-tls"
      />{t.withTls}
    </label>
    <label class="tick">
      <input
        type="checkbox"
        checked={shape.auth}
        onchange={(event) => (shape = { ...shape, auth: event.currentTarget.checked })}
        data-testid="lab-auth"
      />{t.withAuth}
    </label>
    <label class="tick">
      <input
        type="checkbox"
        checked={shape.kubernetes}
        disabled={shape.flavour === "kubeadm"}
        onchange={(event) => (shape = { ...shape, kubernetes: event.currentTarget.checked })}
        data-testid="lab-kubernetes"
      />{t.withKubernetes}
    </label>
    <label class="tick"><input type="checkbox" bind:checked={real.on} data-testid="lab-real" />{t.real.use}</label>
  </div>
  {#if real.on}<RealEtcdFields form={real} />{/if}
  <footer>
    <p class="small {attempt.failure === '' && problem === '' ? 'muted' : 'bad'}" role="status">
      {attempt.busy
        ? t.creating
        : problem ||
          attempt.failure ||
          (real.on ? t.real.hint : shape.tls || shape.auth ? t.profile : t.shapeOf(complete))}
    </p>
    <button type="button" class="btn" onclick={onback}>{t.back}</button>
    <button
      class="btn main"
      disabled={attempt.busy || !lab.online || name === "" || problem !== "" || !areZonesValid}
      data-testid="lab-create"
    >
      {t.createGo}
    </button>
  </footer>
</form>

<style>
  form {
    display: grid;
    gap: var(--s2);
  }
  fieldset {
    border: 0;
    padding: 0;
    min-width: 0;
  }
  legend {
    padding: 0 0 var(--s1);
    font-size: var(--t-small);
    color: var(--ink-2);
  }
  .over,
  .numbers label {
    display: grid;
    gap: var(--s1);
    font-size: var(--t-small);
    color: var(--ink-2);
    align-content: start;
  }
  .name {
    display: flex;
    align-items: center;
    gap: var(--s3);
    font-size: var(--t-small);
    color: var(--ink-2);
  }
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(250px, 1fr));
    gap: var(--s1);
  }
  .card {
    display: flex;
    gap: var(--s2);
    padding: 3px var(--s2) 4px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    align-items: start;
  }
  .card:hover {
    background: var(--hover);
  }
  .card.chosen {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  .card > span {
    display: grid;
    min-width: 0;
  }
  .card input {
    margin-top: 3px;
  }
  .numbers {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s3);
  }
  .numbers label {
    white-space: nowrap;
  }
  .numbers .field {
    width: 60px;
    padding-right: var(--s1);
  }
  .ticks {
    display: grid;
    grid-template-columns: auto auto;
    gap: var(--s2) var(--s3);
  }
  .tick {
    display: flex;
    gap: var(--s2);
    align-items: center;
    font-size: var(--t-small);
  }
  input[type="checkbox"],
  input[type="radio"] {
    accent-color: var(--accent-fill);
    flex: none;
  }
  .field {
    color: var(--ink);
    width: 100%;
  }
  footer {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
  footer p {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
</style>
