<!-- A field for the zone of each host of a new lab. It suggests the zones of the other hosts. -->
<script lang="ts">
  import { type HostZones, zoneNameProblem } from "../../../core/contract/zones/state.ts";
  import { text } from "../../text/index.ts";

  const { zones, onchange }: { zones: HostZones; onchange: (zones: HostZones) => void } = $props();
  const t = text.labs.zones;
  const id = $props.id();
  const problems = $derived(zones.map((zone) => (zone === "" ? "" : zoneNameProblem(zone))));
  const firstInvalid = $derived(problems.findIndex((problem) => problem !== ""));
  const names = $derived(new Set(zones.filter((zone, at) => zone !== "" && problems[at] === "")));
</script>

<fieldset>
  <legend>{t.title}</legend>
  <div class="hosts">
    {#each zones as zone, at (at)}
      <label>
        m{at + 1}<input
          class="field"
          value={zone}
          list="{id}-names"
          placeholder={t.none}
          autocomplete="off"
          spellcheck="false"
          title={problems[at] || zone}
          aria-label={t.of(`m${at + 1}`)}
          aria-invalid={problems[at] !== ""}
          aria-describedby={at === firstInvalid ? `${id}-problem` : undefined}
          oninput={(event) => onchange(zones.with(at, event.currentTarget.value))}
          data-testid="lab-zone-m{at + 1}"
        />
      </label>
    {/each}
  </div>
  <datalist id="{id}-names">
    {#each names as name (name)}<option value={name}></option>{/each}
  </datalist>
  <p id="{id}-problem" class="small bad" role="alert">
    {firstInvalid === -1 ? "" : `m${firstInvalid + 1}: ${problems[firstInvalid]}`}
  </p>
</fieldset>

<style>
  fieldset {
    min-width: 0;
    padding: 0;
    border: 0;
    font-size: var(--t-small);
    color: var(--ink-2);
  }
  legend {
    padding: 0 0 var(--s1);
  }
  .hosts {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(150px, 1fr));
    gap: var(--s1) var(--s4);
  }
  label {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  .field {
    width: 100%;
    color: var(--ink);
  }
  .field[aria-invalid="true"] {
    border-color: var(--bad);
  }
  .field[aria-invalid="true"]:focus-visible {
    box-shadow: 0 0 0 1px var(--bad);
  }
  p:not(:empty) {
    margin-top: var(--s1);
  }
</style>
