/** The checker's input: client operations and their results, with call and return times. */

export interface Operation<Input, Output> {
  /** the client's name, for failure reports */
  readonly client: string;
  readonly input: Input;
  /** undefined: the outcome is unknown */
  output: Output | undefined;
  /** Unique timestamps from a single clock. */
  readonly called: number;
  /** Infinity until a response arrives. */
  returned: number;
}

/** Records operations as they are called and return. Its clock is a counter, so timestamps only give the order. */
export class History<Input, Output> {
  readonly operations: Operation<Input, Output>[] = [];
  private time = 0;

  call(client: string, input: Input): Operation<Input, Output> {
    const operation: Operation<Input, Output> = {
      client,
      input,
      output: undefined,
      called: this.time++,
      returned: Infinity,
    };
    this.operations.push(operation);
    return operation;
  }

  return(operation: Operation<Input, Output>, output: Output): void {
    operation.output = output;
    operation.returned = this.time++;
  }

  /** Drops an operation that had no observable effect: one that definitely failed, or an unanswered read. */
  forget(operation: Operation<Input, Output>): void {
    this.operations.splice(this.operations.lastIndexOf(operation), 1);
  }
}
