/** Splits untrusted Markdown into tokens. marked recurses, and takes exponential time for some nested block quotes. */
import { Lexer, type Token, type TokensList } from "marked";
import { MARKDOWN_DEPTH_MAX } from "../../../core/contract/drills/state.ts";

/** Characters that may be scanned, for each character of the text. Each level of nesting scans its content again. */
const SCANS_MAX = 100;

class BoundedLexer extends Lexer {
  private depth = 0;

  constructor(private charsLeft: number) {
    super();
  }

  override blockTokens(text: string, tokens?: Token[], lastParagraphClipped?: boolean): TokensList {
    return this.nested(text, () => super.blockTokens(text, tokens, lastParagraphClipped) as TokensList);
  }

  override inlineTokens(text: string, tokens?: Token[]): Token[] {
    return this.nested(text, () => super.inlineTokens(text, tokens));
  }

  private nested<T>(text: string, scan: () => T): T {
    if (this.depth++ > MARKDOWN_DEPTH_MAX || (this.charsLeft -= text.length) < 0) throw new RangeError("too deep");
    const tokens = scan();
    this.depth--;
    return tokens;
  }
}

/** A text that is nested too deeply becomes one code block, so that it can still be read. */
export function markdownTokens(text: string): Token[] {
  try {
    return new BoundedLexer(text.length * SCANS_MAX).lex(text);
  } catch (error) {
    if (error instanceof RangeError) return [{ type: "code", raw: text, text }];
    throw error;
  }
}
