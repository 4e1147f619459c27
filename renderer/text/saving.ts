/** Strings for saving a picture, a replay or a recording, and those of the replay's player. */

export const savingText = {
  menu: "Save",
  menuHint: "Save the picture or a replay",
  picture: (format: string) => `Save picture as ${format}`,
  pictureKeywords: "export image slide share screenshot download",
  noPicture: "The lab has no members yet",
  pictureFailed: "Save picture",
  replay: "Save a replay for any browser...",
  replayKeywords: "export share slide html video download",
  recording: "Save a recording...",
  recordingKeywords: "export share qrec download",

  title: "Save a replay or a recording",
  format: "Format",
  formats: { replay: "Replay (.html)", recording: "Recording (.qrec)" },
  purposes: {
    replay: "One file that plays in a browser, with no installation and no network.",
    recording: "Opens in Quorum Lab, with the log, the keys and the other views.",
  },
  from: "From",
  to: "To",
  markOf: (end: string) => `${end}: command or fault`,
  chooseMark: "Choose a command or fault",
  start: "The start",
  end: "The end",
  displayed: "The displayed time",
  length: (span: string, from: string, to: string) => `${span}, from ${from} to ${to}`,
  note: "Note for viewers",
  leaveOut: "Exclude",
  leaveSecrets: "The Secrets, tokens, passwords and private keys that the lab recognizes",
  leaveTerminals: "Terminal contents: typed commands and their output",
  leaveValues: "Stored values: key names and history are kept, as is terminal output unless you exclude it too",
  leaveKeys: "Names of keys and objects: each is replaced by a number (also excludes the store and the terminals)",
  contents: {
    replay: [
      [
        "Included",
        "the picture, the story and the terminals in this range; the names of hosts, objects and keys; the lab's events so far.",
      ],
      ["Not included", "stored values, the bodies of requests, and files."],
      [
        "Hidden",
        "the Secrets, tokens, passwords and private keys that the lab recognizes. It cannot recognize every secret, so play the file before you share it.",
      ],
    ],
    recording: [
      [
        "Included",
        "the terminals, members and their addresses, Raft messages and log entries, the timeline, watchers, leases, snapshot file names, keys and values, and the verbs and object names of Kubernetes API requests.",
      ],
      [
        "Not included",
        "the lab directory, values over 16 KiB (in a large store, also smaller ones), the bodies and traces of those requests, and files on disk.",
      ],
      ["Before you share it", "play the file, because the lab cannot recognize every secret."],
    ],
  },
  noTemplate: "The player could not be loaded. Check that Quorum Lab is still running.",
  save: "Save",
  saving: (share: number) => `Saving: ${Math.floor(share * 100)}%`,

  player: {
    title: (lab: string) => `${lab}: a replay from Quorum Lab`,
    heading: "Replay",
    about: (day: string) => `Recorded with Quorum Lab on ${day}. No cluster is running.`,
    failed: "This replay cannot be played",
    failedHint: "The file is damaged, or this browser is too old.",
  },
} as const;
