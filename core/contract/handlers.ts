/** Tables of command handlers, in which the compiler checks each handler's arguments and reply against the contract. */

type CommandTypes<C> = { readonly [K in keyof C]: { readonly args: unknown; readonly reply: unknown } };

/** A handler whose reply is null may return nothing. */
type Result<Reply> = [Reply] extends [null] ? null | void : Reply;

/** One handler for each command of `C`. `Context` is the types of any further parameters. */
export type Handlers<C extends CommandTypes<C>, Context extends readonly unknown[] = []> = {
  readonly [K in keyof C]: (
    args: C[K]["args"],
    ...context: Context
  ) => Result<C[K]["reply"]> | Promise<Result<C[K]["reply"]>>;
};

/**
 * Calls the handler of a command. An error that the handler throws rejects the promise.
 * @param args as validated for this command by `check.ts`. The transports carry them as `unknown`, and this is where
 *   they get their type back
 */
export async function dispatch<C extends CommandTypes<C>, Context extends readonly unknown[]>(
  handlers: Handlers<C, Context>,
  name: keyof C,
  args: unknown,
  ...context: Context
): Promise<unknown> {
  return (await handlers[name](args as C[keyof C]["args"], ...context)) ?? null;
}
