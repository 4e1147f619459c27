/** The regular expression that a tool was given. */
import { type Expression, posixExpression, type Wanted } from "../../../programs/text/expression.ts";
import { ExpressionError } from "../../../ground/expressions/expression-error.ts";
import { Refusal } from "../../../programs/text/getopt.ts";

/** @param before what the tool says ahead of the reason for which it is none @throws Refusal */
export function expressionOf(text: string, wanted: Wanted, before = ""): Expression {
  try {
    return posixExpression(text, wanted);
  } catch (error) {
    throw error instanceof ExpressionError ? new Refusal(before + error.message) : error;
  }
}
