<!-- The welcome page, which offers a Kubernetes lab, lessons, a first drill and the Your cluster view. -->
<script lang="ts">
  import { focusView } from "../frame/pane-focus.ts";
  import Icon from "../parts/Icon.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { welcomeText as t } from "../text/welcome.ts";
  import { Attempt } from "../state/attempt.svelte.ts";
  import { type Offer, offers, takeOffer, whyNoOffer } from "./offers.ts";

  const app = useApp();
  const { preferences, welcome } = app;
  const attempt = new Attempt();
  const blocked = $derived(whyNoOffer(app));
  const isBlocked = (offer: Offer): boolean => blocked !== "" && offer !== "backups";
  let taken = $state<Offer>();
  let list: HTMLElement;

  $effect(() => {
    // Wait until a menu or the palette has restored the focus.
    if (welcome.asked > 0) requestAnimationFrame(() => list?.querySelector("button")?.focus());
  });

  function take(offer: Offer): void {
    if (isBlocked(offer) || attempt.busy) return;
    taken = offer;
    void attempt.run(() => takeOffer(app, offer));
  }

  function showLearn(): void {
    preferences.set("view", "learn");
    focusView();
  }

  function close(): void {
    welcome.close();
    focusView();
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class="view" data-testid="welcome" onkeydown={(event) => event.key === "Escape" && close()}>
  <div class="pane-head">
    <h2 class="grow">{t.title}</h2>
    <button class="btn quiet icon" aria-label={t.close} title={t.close} data-testid="welcome-close" onclick={close}>
      <Icon name="close" size={14} />
    </button>
  </div>
  <div class="body scroll">
    <p class={blocked === "" ? "muted" : "warn"} role="status">{blocked || t.intro}</p>
    <ul bind:this={list}>
      {#each offers as [offer, icon], at (offer)}
        <li>
          <button
            class={["offer", { first: at === 0 && blocked === "" }]}
            aria-disabled={isBlocked(offer)}
            data-testid="offer-{offer}"
            onclick={() => take(offer)}
          >
            <Icon name={icon} size={18} />
            <b class="strong">{t.offers[offer].title}</b>
            <span class="small muted">{t.offers[offer].about}</span>
            <span class="micro faint">{attempt.busy && taken === offer ? t.preparing : t.offers[offer].takes}</span>
          </button>
          {#if taken === offer && attempt.failure !== ""}
            <p class="small bad" role="alert">
              {t.failed(attempt.failure)}
            </p>
          {/if}
        </li>
      {/each}
    </ul>
    <button class="btn" data-testid="welcome-learn" onclick={showLearn}><Icon name="book" size={14} />{t.learn}</button>
    <p class="small faint">{t.comesBack}</p>
  </div>
</div>

<style>
  .pane-head {
    height: 44px;
    padding-right: var(--s2);
  }
  h2 {
    font-size: var(--t-title);
  }
  .body {
    display: grid;
    gap: var(--s3);
    padding: 0 var(--s4) var(--s4);
  }
  .body > .btn {
    justify-content: center;
  }
  ul,
  li {
    display: grid;
    gap: var(--s2);
  }
  .offer {
    display: grid;
    grid-template-columns: 18px minmax(0, 1fr);
    gap: 2px var(--s2);
    padding: var(--s2) var(--s3);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    background: var(--raised);
    transition: background var(--change);
  }
  .offer :global(svg) {
    grid-row: span 3;
    margin-top: 1px;
    color: var(--accent);
  }
  .offer.first {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  .offer[aria-disabled="false"]:hover {
    background: var(--hover);
  }
  .offer[aria-disabled="true"] {
    opacity: 0.55;
  }
</style>
