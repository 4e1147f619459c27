<!-- An object beside its stored bytes, showing that its resourceVersion is the key's mod_revision. -->
<script lang="ts">
  import type { ObjectDetail, KubeRequest } from "../../../core/contract/kubernetes/state.ts";
  import { agentName, isDoneWrite } from "../../../core/contract/kubernetes/request-groups.ts";
  import { hexDump } from "../../../core/contract/keys/hex-dump.ts";
  import { bytesOf, printableKey } from "../../derive/bytes.ts";
  import { count } from "../../derive/format.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import { objectsText } from "../../text/objects.ts";
  import ObjectLabel from "./ObjectLabel.svelte";
  import { KubernetesStore } from "./store.svelte.ts";
  import Term from "../../glossary/Term.svelte";

  const { found, look }: { found: ObjectDetail; look: "both" | "object" | "bytes" } = $props();
  const app = useApp();
  const { keys, preferences, screen } = app;
  const kubernetes = app.feature(KubernetesStore);
  const HEX_BYTES = 4096;

  const hex = $derived(hexDump(bytesOf(found.value).subarray(0, HEX_BYTES)));
  /** The request that wrote the displayed revision. */
  const writer = $derived(
    kubernetes.requests.findLast((request) =>
      request.operations.some((one) => isDoneWrite(one) && one.revision === found.modRevision),
    ),
  );
  const entry = $derived(
    kubernetes.followed?.flatMap((one) => one.written).find((one) => one.revision === found.modRevision)?.entry ?? null,
  );

  function toKeys(): void {
    keys.filter = "";
    screen.selection = { kind: "key", key: found.key };
    preferences.set("view", "keys");
  }

  function toWriter(request: KubeRequest): void {
    const command = kubernetes.commands.find((one) => one.requests.includes(request));
    if (command === undefined && request.from === "controller") kubernetes.everybody = true;
    const id = (command ?? kubernetes.commands.find((one) => one.requests.includes(request)))?.id;
    if (id === undefined) return;
    kubernetes.tab = "commands";
    kubernetes.command = id;
  }
</script>

<div class="equal" data-testid="object-revision">
  <span class="pair">
    <span class="faint micro"><Term id="resource-version" label={t.facts.rv} /></span><b class="mono">
      {found.modRevision}
    </b>
  </span>
  <span class="sign" aria-hidden="true">=</span>
  <span class="pair">
    <span class="faint micro"><Term id="mod-revision" label={t.facts.mod} /></span><b class="mono">
      {found.modRevision}
    </b>
  </span>
  <span class="muted small words" title={t.notStored}>{t.same}</span>
</div>
{#if found.definedBy !== undefined}
  <p class="small defined" data-testid="object-definition">
    {objectsText.definition.definedBy}
    <ObjectLabel object={{ kind: "CustomResourceDefinition", ...found.definedBy }} tab="definition" />
  </p>
{/if}
{#if found.form === "encrypted"}
  <p class="sealed small" data-testid="object-sealed">
    <b class="strong"><Term id="encryption-at-rest" label={t.sealed(found.provider, found.keyName)} />.</b>
    {t.sealedHint}
  </p>
{:else if found.problem !== ""}
  <p class="bad small note"><b class="strong">{t.unreadable}.</b> {found.problem}</p>
{/if}
<div class="sides {found.yaml === '' ? 'bytes' : look}">
  {#if found.yaml !== "" && look !== "bytes"}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <pre class="scroll" tabindex="0" role="region" aria-label={t.object} data-testid="object-yaml"><span
        class="added"
        title={t.notStored}>{`# resourceVersion: "${found.modRevision}"  ${t.addedWhenRead}\n`}</span
      >{found.yaml}</pre>
  {/if}
  {#if found.yaml === "" || look !== "object"}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <pre
      class="scroll hex"
      tabindex="0"
      role="region"
      aria-label={t.bytes}
      data-testid="object-bytes">{hex}{#if found.valueBytes > HEX_BYTES}<span class="faint"
          >{`\n${t.cut(HEX_BYTES, found.valueBytes)}`}</span
        >{/if}</pre>
  {/if}
</div>
<dl class="facts small">
  <dt>{t.facts.key}</dt>
  <dd class="mono">{printableKey(found.key)}</dd>
  <dt><Term id="create-revision" label={t.facts.create} /></dt>
  <dd>{found.createRevision}, <span class="muted">{t.writes(found.version)}</span></dd>
  <dt>{t.facts.bytes}</dt>
  <dd>{count(found.valueBytes)} B, <span class="muted">{t.form(found.form)}</span></dd>
  {#if found.lease !== ""}
    <dt><Term id="lease" label={t.facts.lease} /></dt>
    <dd class="mono">{found.lease}</dd>
  {/if}
  <dt>{t.whoWrote}</dt>
  <dd>
    {#if writer === undefined}
      <span class="faint">{t.noWriter}</span>
    {:else}
      <button class="link" data-testid="object-writer" onclick={() => toWriter(writer)}>
        {writer.command !== "" ? writer.command : agentName(writer.agent)}, {t.onHost(writer.host)}
      </button>
    {/if}
  </dd>
</dl>
<div class="links">
  <button class="btn" data-testid="object-to-keys" onclick={toKeys}>{t.toKey}</button>
  {#if entry !== null}
    <button class="btn" onclick={() => (preferences.set("view", "log"), screen.jumpTo(entry.index))}>
      {t.toEntry(entry.index)}
    </button>
  {/if}
</div>
{#if found.managed !== ""}
  <details class="small">
    <summary>{t.managed}</summary>
    <pre class="scroll">{found.managed}</pre>
  </details>
{/if}

<style>
  .links {
    display: flex;
    gap: var(--s2);
    padding: 0 var(--s4) var(--s2);
  }
  .defined {
    padding: 0 var(--s4) var(--s1);
  }
  .note {
    padding: var(--s2) var(--s4);
  }
  .equal {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: var(--s1) var(--s2);
    margin: 0 var(--s4) var(--s2);
    padding: var(--s1) 10px;
    background: var(--accent-soft);
    border-radius: var(--radius);
  }
  .pair {
    display: flex;
    align-items: baseline;
    gap: 6px;
    line-height: 16px;
  }
  .pair b {
    color: var(--accent);
    font-size: var(--t-body);
  }
  .sign {
    color: var(--accent);
    font-weight: 600;
  }
  .words {
    flex: 1 1 200px;
    line-height: 16px;
  }
  .facts {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    gap: 2px var(--s3);
    padding: 0 var(--s4) var(--s2);
    line-height: 18px;
  }
  .facts dt {
    color: var(--ink-2);
  }
  .facts dd {
    overflow-wrap: anywhere;
  }
  .link {
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  .sealed {
    margin: 0 var(--s4) var(--s2);
    padding: var(--s2) 10px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    line-height: 17px;
  }
  .sides {
    display: grid;
    gap: var(--s2);
    padding: 0 var(--s4) var(--s2);
    grid-template-columns: minmax(0, 1fr);
  }
  @container (min-width: 600px) {
    .sides.both {
      grid-template-columns: minmax(0, 1fr) max-content;
    }
  }
  pre {
    padding: var(--s2) 10px;
    line-height: 17px;
    background: var(--sunken);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    max-height: 60vh;
    white-space: pre;
  }
  pre:focus-visible {
    border-radius: var(--radius);
  }
  .added {
    color: var(--accent);
  }
  details {
    padding: 0 var(--s4) var(--s3);
  }
  summary {
    color: var(--ink-2);
    padding: var(--s1) 0;
  }
</style>
