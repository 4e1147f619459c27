<!-- The lines that connect a row of a tree to its parent. They stretch to the height of the row. -->
<script module lang="ts">
  /**
   * For each row and each level below the roots, whether the line continues below the row.
   * @param rows each parent before its children
   */
  export function treeLines(rows: readonly { readonly depth: number }[]): boolean[][] {
    const open: boolean[] = [];
    return rows
      .toReversed()
      .map(({ depth }) => {
        const lines = Array.from({ length: depth }, (_, level) => open[level + 1] === true);
        open.length = depth;
        open[depth] = true;
        return lines;
      })
      .toReversed();
  }
</script>

<script lang="ts">
  const { lines }: { lines: readonly boolean[] } = $props();
</script>

{#each lines as goesOn, level (level)}
  <i class={{ corner: level === lines.length - 1, ends: !goesOn }} aria-hidden="true"></i>
{/each}

<style>
  i {
    position: relative;
    flex: 0 0 12px;
    align-self: stretch;
    margin-right: -2px;
  }
  i::before,
  .corner::after {
    content: "";
    position: absolute;
    left: 4px;
  }
  i::before {
    top: 0;
    bottom: 0;
    border-left: 1.5px solid var(--line-strong);
  }
  .ends:not(.corner)::before {
    border: 0;
  }
  .corner.ends::before {
    height: 12px;
  }
  .corner::after {
    right: 0;
    top: 12px;
    border-top: 1.5px solid var(--line-strong);
  }
</style>
