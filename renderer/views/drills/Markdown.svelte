<!-- Renders a drill's Markdown token by token, never as raw HTML. Unsupported syntax is shown as written. -->
<script lang="ts">
  import type { Token, Tokens } from "marked";
  import CodeText from "../../parts/CodeText.svelte";
  import Link from "./Link.svelte";
  import { markdownTokens } from "./markdown-tokens.ts";

  const { text }: { text: string } = $props();
  /** marked's token type includes extension tokens, so checking `type` does not narrow it. */
  const of = <T extends Token>(token: Token): T => token as T;
  /** Headings have no anchors here, so such a link is shown as its text. */
  const isAnchor = (token: Token): boolean => token.type === "link" && of<Tokens.Link>(token).href.startsWith("#");
</script>

{#snippet inline(tokens: readonly Token[] = [])}
  {#each tokens as token, at (at)}
    {#if token.type === "codespan"}
      <code>
        <CodeText text={of<Tokens.Codespan>(token).text} />
      </code>
    {:else if token.type === "strong"}
      <strong>
        {@render inline(token.tokens)}
      </strong>
    {:else if token.type === "em"}
      <em>
        {@render inline(token.tokens)}
      </em>
    {:else if token.type === "link" && of<Tokens.Link>(token).href.startsWith("https://")}
      <Link url={of<Tokens.Link>(token).href} text={of<Tokens.Link>(token).text} />
    {:else if token.type === "text" || token.type === "escape" || isAnchor(token)}
      {of<Tokens.Text>(token).text}
    {:else}
      {token.raw}
    {/if}
  {/each}
{/snippet}
{#snippet table({ header, rows }: Tokens.Table)}
  <table>
    <thead>
      <tr>
        {#each header as cell, index (index)}<th scope="col">{@render inline(cell.tokens)}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as row, index (index)}
        <tr>
          {#each row as cell, column (column)}<td>{@render inline(cell.tokens)}</td>{/each}
        </tr>
      {/each}
    </tbody>
  </table>
{/snippet}
{#snippet list({ ordered, start, items }: Tokens.List)}
  {#if ordered}
    <ol start={Number(start)}>
      {#each items as item, index (index)}<li>{@render all(item.tokens)}</li>{/each}
    </ol>
  {:else}
    <ul>
      {#each items as item, index (index)}<li>{@render all(item.tokens)}</li>{/each}
    </ul>
  {/if}
{/snippet}
{#snippet all(tokens: readonly Token[])}
  {#each tokens as token, at (at)}
    {#if token.type === "paragraph" || token.type === "text"}
      <p>{@render inline(token.tokens)}</p>
    {:else if token.type === "heading"}
      <p class="strong">{@render inline(token.tokens)}</p>
    {:else if token.type === "code"}
      <pre><CodeText text={of<Tokens.Code>(token).text} /></pre>
    {:else if token.type === "blockquote"}
      <blockquote>{@render all(of<Tokens.Blockquote>(token).tokens)}</blockquote>
    {:else if token.type === "table"}
      {@render table(of<Tokens.Table>(token))}
    {:else if token.type === "list"}
      {@render list(of<Tokens.List>(token))}
    {:else if token.type !== "space"}
      <p>{token.raw}</p>
    {/if}
  {/each}
{/snippet}

<div class="text">{@render all(markdownTokens(text))}</div>

<style>
  .text {
    display: grid;
    gap: var(--s2);
    overflow-wrap: anywhere;
    min-width: 0;
  }
  ol,
  ul {
    display: grid;
    gap: var(--s1);
    padding-left: var(--s5);
  }
  ol {
    list-style: decimal;
  }
  ul {
    list-style: disc;
  }
  blockquote {
    display: grid;
    gap: var(--s2);
    margin: 0;
    padding-left: var(--s3);
    border-left: 2px solid var(--line-strong);
  }
  table {
    border-collapse: collapse;
  }
  th,
  td {
    text-align: left;
    vertical-align: top;
    padding: var(--s1) var(--s3) var(--s1) 0;
    border-bottom: 1px solid var(--line);
  }
  /* A column is at least as wide as its longest word. */
  table {
    overflow-wrap: break-word;
  }
  th {
    font-weight: 500;
    color: var(--ink-2);
  }
  pre {
    background: var(--sunken);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    padding: var(--s2);
    white-space: pre-wrap;
  }
  code {
    background: var(--hover);
    border-radius: 3px;
    padding: 1px 3px;
  }
</style>
