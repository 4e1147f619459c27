/** Reads messages from a JSON body like grpc-gateway's decoder: one value at a time, each as soon as it is complete. */
import { Code, StatusError } from "../../../base/proto/errors.ts";
import { JsonSplitter, JsonError, JsonSyntaxError } from "../../../base/proto/exact-json.ts";
import { fromJson, ProtoJsonError } from "../../../base/proto/json.ts";
import type { MethodInfo } from "../../../base/proto/wire.ts";
import type { GrpcLimits } from "../service.ts";

/** JSON is longer than the protobuf message because of base64, field names and whitespace. */
const BODY_FACTOR = 2;

/**
 * Yields the messages of a body, encoded as protobuf.
 * @throws StatusError InvalidArgument with the decoder's text; ResourceExhausted if one exceeds the size limit
 */
export async function* messagesOf(
  body: AsyncIterable<string>,
  method: MethodInfo,
  limits: GrpcLimits,
): AsyncGenerator<Buffer> {
  const cutter = new JsonSplitter(limits.receiveBytesMax * BODY_FACTOR);
  try {
    for await (const text of body) for (const value of cutter.push(text)) yield encode(method, value);
    const last = cutter.end();
    if (last !== undefined) yield encode(method, last);
  } catch (error) {
    if (error instanceof JsonSyntaxError || error instanceof ProtoJsonError)
      throw new StatusError(Code.InvalidArgument, error.message, { cause: error });
    if (error instanceof JsonError)
      throw new StatusError(Code.InvalidArgument, `proto: syntax error (${error.message.replace(": ", "): ")}`, {
        cause: error,
      });
    if (error instanceof RangeError)
      throw new StatusError(
        Code.ResourceExhausted,
        `grpc: received message larger than max (${limits.receiveBytesMax})`,
        { cause: error },
      );
    throw error;
  }
}

/** Yields the first message, or an empty one if the body has none. The rest is ignored. */
export async function* onlyMessageOf(
  body: AsyncIterable<string>,
  method: MethodInfo,
  limits: GrpcLimits,
): AsyncGenerator<Buffer> {
  for await (const message of messagesOf(body, method, limits)) {
    yield message;
    return;
  }
  yield method.request.encode(method.request.create());
}

/**
 * Yields the messages of a streaming call. An invalid message closes the request stream as if the client had, because
 * grpc-gateway reads the body in the background and does not report such errors in the response.
 */
export async function* readableMessagesOf(
  body: AsyncIterable<string>,
  method: MethodInfo,
  limits: GrpcLimits,
): AsyncGenerator<Buffer> {
  const messages = messagesOf(body, method, limits);
  for (;;) {
    let next: IteratorResult<Buffer>;
    try {
      next = await messages.next();
    } catch (error) {
      if (error instanceof StatusError) return;
      throw error;
    }
    if (next.done === true) return;
    yield next.value;
  }
}

function encode(method: MethodInfo, text: string): Buffer {
  return method.request.encode(fromJson(method.request, text));
}
