/** Compiles a regular expression that was passed to a command. */
import { type Expression, posixExpression, type ExpressionOptions } from "../../tools/text/expression.ts";
import { ExpressionError } from "../../../base/expressions/expression-error.ts";
import { ToolError } from "../../tools/text/getopt.ts";

/** @param before the prefix of the error message for an invalid expression @throws Refusal */
export function expressionOf(text: string, wanted: ExpressionOptions, before = ""): Expression {
  try {
    return posixExpression(text, wanted);
  } catch (error) {
    throw error instanceof ExpressionError ? new ToolError(before + error.message) : error;
  }
}
