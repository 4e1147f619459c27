/** A channel to etcd that reports which member answered, as the header of each response says. */
import { idHex } from "../../base/proto/id-hex.ts";
import type { ResponseHeader, WatchResponse } from "../../base/proto/gen/etcdserverpb.ts";
import type { Channel } from "../../etcd/client/index.ts";

export interface EtcdObserver {
  /** Called in the async context of the caller. @param written the revision that the call created; otherwise 0 */
  answered(member: string, written: number): void;
  /** A watch stream has opened, or has closed. */
  streams(member: string, isOpen: boolean): void;
  heard(member: string, events: WatchResponse["events"]): void;
}

interface Answer {
  readonly header?: ResponseHeader;
  /** of a transaction; the API server's transactions write only if they succeed */
  readonly succeeded?: boolean;
  readonly events?: WatchResponse["events"];
}

export function observedChannel(channel: Channel, observer: EtcdObserver): Channel {
  async function* observed<Response>(responses: AsyncIterable<Response>): AsyncGenerator<Response> {
    let member: string | undefined;
    try {
      for await (const response of responses) {
        const { header, events = [] } = response as Answer;
        if (member === undefined && header !== undefined) observer.streams((member = idHex(header.memberId)), true);
        observer.heard(member ?? "", events);
        yield response;
      }
    } finally {
      if (member !== undefined) observer.streams(member, false);
    }
  }
  return {
    endpoint: channel.endpoint,
    close: () => channel.close(),
    async unary(method, request, options) {
      const response = await channel.unary(method, request, options);
      const { header, succeeded } = response as Answer;
      if (header !== undefined) observer.answered(idHex(header.memberId), succeeded === true ? header.revision : 0);
      return response;
    },
    stream(method, options) {
      const stream = channel.stream(method, options);
      return {
        write: (request) => stream.write(request),
        closeWrite: () => stream.closeWrite(),
        cancel: () => stream.cancel(),
        responses: observed(stream.responses),
      };
    },
  };
}
