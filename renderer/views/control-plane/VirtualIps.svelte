<!-- Each virtual IP on the hosts that have it. Its label slides to a host that preempts, and grows on a host that takes over after a gap. -->
<script lang="ts">
  import type { LabState } from "../../../core/contract/state.ts";
  import { virtualIpsOf } from "../../derive/virtual-ips.ts";
  import { pictureText as t } from "../../text/control-plane.ts";
  import type { Layout } from "./layout.ts";
  import { keyOf } from "./topology.ts";

  const { layout, labState }: { layout: Layout; labState: LabState } = $props();
  const ROW = 19;

  /** Clients reach the load balancer through the address, so the label is above that box if the host has one. */
  function placeOn(host: string, row: number): { x: number; y: number } | undefined {
    const balancer = layout.boxes.get(keyOf({ host, name: "haproxy" }));
    if (balancer !== undefined) return { x: balancer.x + balancer.width / 2, y: balancer.y - ROW * (row + 0.9) };
    const frame = layout.hosts.find((each) => each.host === host);
    return frame && { x: frame.x + frame.width / 2, y: frame.y + frame.height - ROW * (row + 0.5) };
  }

  const labels = $derived(
    virtualIpsOf(labState).flatMap(({ address, owners }, row) =>
      owners.flatMap((host, at) => {
        const place = placeOn(host, row);
        return place === undefined ? [] : { key: `${address} ${at}`, address, host, owners, ...place };
      }),
    ),
  );
</script>

{#each labels as { key, address, host, owners, x, y } (key)}
  <span
    class={["address", { contested: owners.length > 1 }]}
    style:left="{x}px"
    style:top="{y}px"
    role="img"
    aria-label={t.virtualIp(address, host, owners)}
    title={t.virtualIp(address, host, owners)}
    data-testid="virtual-ip-{host}"
  >
    {owners.length > 1 ? t.contested(address) : address}
  </span>
{/each}

<style>
  .address {
    position: absolute;
    z-index: 2;
    height: 17px;
    padding: 0 7px;
    border: 1px solid var(--accent-fill);
    border-radius: 9px;
    font-size: var(--t-small);
    font-weight: 600;
    line-height: 15px;
    white-space: nowrap;
    color: var(--accent-ink);
    background: var(--accent-fill);
    translate: -50% 0;
  }
  .contested {
    border-color: var(--bad);
    color: var(--bad);
    background: var(--raised);
  }
  @media (prefers-reduced-motion: no-preference) {
    .address {
      transition: left 600ms ease-in-out;
      animation: arrive 600ms ease-out;
    }
  }
  @keyframes arrive {
    from {
      scale: 1.5;
      opacity: 0;
    }
  }
</style>
