/** SETTINGS (RFC 9113 6.5): their identifiers, and validation of the peer's values. */
import { TABLE_BYTES_DEFAULT } from "./hpack-table.ts";
import { Http2ConnectionError, ErrorCode, FRAME_BYTES_MAX, WINDOW_DEFAULT, WINDOW_MAX } from "./protocol.ts";

export const Setting = {
  HeaderTableSize: 1,
  EnablePush: 2,
  MaxConcurrentStreams: 3,
  InitialWindowSize: 4,
  MaxFrameSize: 5,
  MaxHeaderListSize: 6,
} as const;

/** The peer's settings, initialized to the protocol defaults. */
export class PeerSettings {
  headerTableSize = TABLE_BYTES_DEFAULT;
  maxConcurrentStreams = 4294967295;
  initialWindowSize = WINDOW_DEFAULT;
  maxFrameSize = FRAME_BYTES_MAX;
  maxHeaderListSize = 4294967295;

  /** @throws Http2ConnectionError for an invalid value. Unknown settings are ignored. */
  apply(id: number, value: number, fromServer: boolean): void {
    switch (id) {
      case Setting.HeaderTableSize:
        this.headerTableSize = value;
        break;
      case Setting.EnablePush:
        if (value > 1 || (fromServer && value !== 0))
          throw new Http2ConnectionError(ErrorCode.ProtocolError, "invalid SETTINGS_ENABLE_PUSH");
        break;
      case Setting.MaxConcurrentStreams:
        this.maxConcurrentStreams = value;
        break;
      case Setting.InitialWindowSize:
        if (value > WINDOW_MAX)
          throw new Http2ConnectionError(ErrorCode.FlowControlError, "invalid SETTINGS_INITIAL_WINDOW_SIZE");
        this.initialWindowSize = value;
        break;
      case Setting.MaxFrameSize:
        if (value < FRAME_BYTES_MAX || value > 0xffffff)
          throw new Http2ConnectionError(ErrorCode.ProtocolError, "invalid SETTINGS_MAX_FRAME_SIZE");
        this.maxFrameSize = value;
        break;
      case Setting.MaxHeaderListSize:
        this.maxHeaderListSize = value;
        break;
    }
  }
}
