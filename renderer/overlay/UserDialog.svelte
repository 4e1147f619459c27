<!-- Asks for the etcd user with which the lab reads and writes keys when authentication is enabled. -->
<script lang="ts">
  import Dialog from "../parts/Dialog.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import { Attempt } from "../state/attempt.svelte.ts";

  const { onclose }: { onclose: () => void } = $props();
  const { keys, lab } = useApp();
  const t = text.keys;
  let name = $state("root");
  let password = $state("");
  const attempt = new Attempt();

  async function use(as: { name: string; password: string }): Promise<void> {
    await attempt.run(async () => {
      await lab.call("keys.user", as);
      void keys.reload();
      onclose();
    });
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void use({ name, password });
  }
</script>

<Dialog title={t.userTitle} {onclose}>
  <form onsubmit={submit}>
    <label>
      {t.userName}<input
        class="field"
        bind:value={name}
        autocomplete="off"
        spellcheck="false"
        data-testid="user-name"
      />
    </label>
    <label>
      {t.userPassword}<input
        class="field"
        type="password"
        bind:value={password}
        autocomplete="off"
        data-testid="user-password"
      />
    </label>
    <p class="small {attempt.failure === '' ? 'muted' : 'bad'}" role="status">
      {attempt.failure === "" ? t.userHint : attempt.failure}
    </p>
    <footer>
      <button
        type="button"
        class="btn quiet"
        disabled={attempt.busy || !lab.connected}
        onclick={() => void use({ name: "", password: "" })}
      >
        {t.userNone}
      </button>
      <span class="grow"></span>
      <button type="button" class="btn" onclick={onclose}>{text.dialog.cancel}</button>
      <button class="btn main" disabled={attempt.busy || !lab.connected || name === ""} data-testid="user-go">
        {t.userGo}
      </button>
    </footer>
  </form>
</Dialog>

<style>
  form,
  label {
    display: grid;
    gap: var(--s1);
  }
  form {
    gap: var(--s3);
  }
  label {
    font-size: var(--t-small);
    color: var(--ink-2);
  }
  .field {
    color: var(--ink);
  }
  footer {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
</style>
