<!-- The part of the new-lab dialog that chooses the user's own etcd. -->
<script lang="ts">
  import { text } from "../../text/index.ts";
  import type { RealEtcdForm } from "./real-etcd-form.svelte.ts";

  const { form }: { form: RealEtcdForm } = $props();
  const t = text.labs.real;

  /** The fields appear at the bottom of a dialog that may have to scroll. */
  function reveal(fields: HTMLElement): void {
    fields.scrollIntoView({ block: "center" });
  }
</script>

<div class="fields small" {@attach reveal}>
  <label>
    {t.directory}<input
      class="field"
      bind:value={form.directory}
      placeholder="/opt/etcd-v3.5"
      spellcheck="false"
      data-testid="lab-real-directory"
    />
  </label>
  <label>
    {t.hosts}<input
      class="field"
      bind:value={form.hosts}
      placeholder={t.allHosts}
      spellcheck="false"
      data-testid="lab-real-hosts"
    />
  </label>
  <label>
    {t.next}<input
      class="field"
      bind:value={form.next}
      placeholder="/opt/etcd-v3.6"
      spellcheck="false"
      data-testid="lab-real-next"
    />
  </label>
</div>

<style>
  .fields {
    display: grid;
    grid-template-columns: 1fr 84px 1fr;
    gap: var(--s3);
  }
  label {
    display: grid;
    gap: var(--s1);
    color: var(--ink-2);
  }
  .field {
    color: var(--ink);
    width: 100%;
  }
</style>
