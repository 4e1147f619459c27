/** Parses statements and rules. The base class parses expressions. */
import { ExpressionParser } from "./expression-parser.ts";
import { tokensOf } from "./lexer.ts";
import {
  type Direction,
  type Expression,
  type Rule,
  type Statement,
  AwkSyntaxError,
  type Syntax,
  type UserFunction,
} from "./syntax.ts";

export function parse(source: string): Syntax {
  return new Parser(tokensOf(source)).program();
}

const SIMPLE = new Set(["next", "nextfile", "break", "continue"]);

class Parser extends ExpressionParser {
  private loops = 0;
  private place: "function" | "BEGIN" | "END" | "rule" = "rule";

  program(): Syntax {
    const [begin, rules, end, functions]: [Statement[], Rule[], Statement[], Map<string, UserFunction>] = [
      [],
      [],
      [],
      new Map(),
    ];
    for (this.skipEnds(); this.token.kind !== "end"; this.skipEnds()) {
      this.place = "rule";
      if (this.accept("function") || this.accept("func")) {
        const one = this.userFunction();
        if (functions.has(one.name)) throw new AwkSyntaxError(`line ${this.token.line}: redefinition of ${one.name}`);
        functions.set(one.name, one);
      } else if (this.is("BEGIN") || this.is("END")) {
        this.place = this.advance().text as "BEGIN" | "END";
        (this.place === "BEGIN" ? begin : end).push(this.block());
      } else rules.push(this.rule());
    }
    return { begin, rules, end, functions };
  }

  private rule(): Rule {
    if (this.is("{")) return { action: this.block() };
    const pattern = this.expression();
    const until = this.accept(",") ? (this.skipNewlines(), this.expression()) : undefined;
    const range = until === undefined ? { pattern } : { pattern, until };
    if (this.is("{")) return { ...range, action: this.block() };
    if (!this.atEnd()) this.fail();
    return range;
  }

  private userFunction(): UserFunction {
    this.place = "function";
    const name = this.name();
    const parameters: string[] = [];
    this.expect("(");
    while (!this.accept(")")) {
      if (parameters.length > 0) this.expect(",");
      this.skipNewlines();
      parameters.push(this.name());
      this.skipNewlines();
    }
    this.skipNewlines();
    return { name, parameters, body: this.block() };
  }

  private block(): Statement {
    this.expect("{");
    const statements: Statement[] = [];
    for (this.skipEnds(); !this.accept("}"); this.skipEnds()) {
      if (this.token.kind === "end") throw new AwkSyntaxError(`line ${this.token.line}: missing } near end of file`);
      statements.push(this.statement());
    }
    return { kind: "block", statements };
  }

  /** The statement after `if (...)`, `else` or `while (...)`. A lone `;` does nothing. */
  private body(): Statement {
    this.skipNewlines();
    return this.accept(";") ? { kind: "block", statements: [] } : this.statement();
  }

  private loopBody(): Statement {
    this.loops++;
    const body = this.body();
    this.loops--;
    return body;
  }

  private statement(): Statement {
    if (this.is("{")) return this.block();
    if (this.accept("if")) return this.ifElse();
    if (this.accept("while")) return { kind: "while", test: this.test(), body: this.loopBody() };
    if (this.accept("for")) return this.loop();
    const statement = this.accept("do") ? this.doWhile() : this.simple();
    // a block's `}` also ends the statement
    if (!this.is("}")) {
      if (!this.atEnd()) this.fail();
      this.advance();
    }
    return statement;
  }

  private test(): Expression {
    this.expect("(");
    const test = this.expression();
    this.expect(")");
    return test;
  }

  private ifElse(): Statement {
    const test = this.test();
    const yes = this.body();
    const before = this.position;
    this.skipEnds();
    if (this.accept("else")) return { kind: "if", test, yes, no: this.body() };
    this.position = before;
    return { kind: "if", test, yes };
  }

  private doWhile(): Statement {
    const body = this.loopBody();
    this.skipEnds();
    this.expect("while");
    return { kind: "do", test: this.test(), body };
  }

  private loop(): Statement {
    this.expect("(");
    const [name, word, table, close] = this.ahead(4);
    if (name?.kind === "name" && word?.text === "in" && table?.kind === "name" && close?.text === ")") {
      this.position += 4;
      return { kind: "each", name: name.text, table: table.text, body: this.loopBody() };
    }
    const start = this.is(";") ? undefined : this.simple();
    this.expect(";");
    this.skipNewlines();
    const test = this.is(";") ? undefined : this.expression();
    this.expect(";");
    this.skipNewlines();
    const step = this.is(")") ? undefined : this.simple();
    this.expect(")");
    return {
      kind: "for",
      ...(start && { start }),
      ...(test && { test }),
      ...(step && { step }),
      body: this.loopBody(),
    };
  }

  private simple(): Statement {
    const { text, kind, line } = this.token;
    if (kind !== "keyword" || text === "getline") return { kind: "expression", expression: this.expression() };
    if (text === "print" || text === "printf") return this.print(text);
    if (this.accept("delete")) return this.deletion();
    if (text === "exit" || text === "return") {
      if (text === "return" && this.place !== "function")
        throw new AwkSyntaxError(`line ${line}: return outside function body`);
      this.advance();
      return this.atEnd() || this.is("}") ? { kind: text } : { kind: text, value: this.expression() };
    }
    if (!SIMPLE.has(text)) this.fail();
    if (text.startsWith("next") && (this.place === "BEGIN" || this.place === "END"))
      throw new AwkSyntaxError(`line ${line}: improper use of ${text}`);
    if ((text === "break" || text === "continue") && this.loops === 0)
      throw new AwkSyntaxError(`line ${line}: ${text} statement outside of loop`);
    this.advance();
    return { kind: text as "next" | "nextfile" | "break" | "continue" };
  }

  private deletion(): Statement {
    const table = this.name();
    return this.is("[") ? { kind: "delete", table, subscripts: this.subscripts() } : { kind: "delete", table };
  }

  private print(kind: "print" | "printf"): Statement {
    this.advance();
    const values: Expression[] = [];
    while (!this.atEnd() && !this.is("}") && !this.is(">") && !this.is(">>") && !this.is("|")) {
      if (values.length > 0) {
        this.expect(",");
        this.skipNewlines();
      }
      values.push(this.printed());
    }
    const [only] = values;
    const listed = only?.kind === "list" && values.length === 1 ? only.values : values;
    if (listed.some((value) => value.kind === "list") || (kind === "printf" && listed.length === 0)) this.fail();
    if (!this.is(">") && !this.is(">>") && !this.is("|")) return { kind, values: listed };
    const direction = this.advance().text as Direction;
    return { kind, values: listed, to: { direction, name: this.printed() } };
  }
}
