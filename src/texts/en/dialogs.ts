import type { ReadMode } from '#raft/command.ts';
import type { SwitchName } from '#raft/switches.ts';
import { fillTemplate } from '../template.ts';
import { eventWords } from './event-words.ts';

/** Texts of the dialogs. */
export const dialogs = {
  close: 'Close',
  cancel: 'Cancel',
  showMore: (count: number, left: number) =>
    count < left ? `Show ${count} more (${left} left)` : `Show ${count} more`,

  command: {
    title: 'Send a command',
    from: 'From',
    to: 'To',
    anyServer: 'any server',
    text: 'Command',
    help: 'x=3, get x, add x 1, delete x, cas x 3 4 (if x is 3, make it 4), run name',
    read: 'Read mode',
    asSet: (mode: ReadMode) => `${eventWords.readModes[mode]} (cluster default)`,
    modes: eventWords.readModes as Readonly<Record<ReadMode, string>>,
    aboutModes: {
      log: 'The read becomes a log entry and is answered when that entry is applied.',
      readIndex: 'The leader confirms its leadership with a majority. Nothing is appended.',
      lease:
        'While its lease is valid, the leader answers without contacting other servers. Otherwise it uses ReadIndex.',
      local: 'The server answers from its own state, which may be stale.',
    } satisfies Record<ReadMode, string>,
    often: 'How often',
    perSecond: (count: number) => (count === 0 ? 'once' : `${count} times a second, for 10 s`),
    send: 'Send',
    noClient: 'This cluster has no clients. Add one in the cluster settings.',
  },

  delay: {
    title: (message: string) => `Delay ${message}`,
    by: 'Delay by',
    apply: 'Delay',
  },

  link: {
    title: (a: string, b: string) => `The connection ${a}–${b}`,
    direction: (a: string, b: string) => `${a} → ${b}`,
    loss: 'Loss',
    duplicates: 'Duplicates',
    cut: 'Cut',
    apply: 'Apply',
    nothing: 'You have not changed anything.',
  },

  partition: {
    title: 'Split the network',
    about: 'Servers can reach only the servers in their own group.',
    group: (name: string) => `Group ${name}`,
    preview: 'Result',
    canLead: (names: string, count: string) => `${names}: ${count} voters, enough to elect a leader and to commit.`,
    canOnlyElect: (names: string, count: string) =>
      `${names}: ${count} voters, enough to elect a leader, but not to commit.`,
    canOnlyCommit: (names: string, count: string) =>
      `${names}: ${count} voters, enough to commit, but not to elect a leader.`,
    cannotLead: (names: string, count: string) =>
      `${names}: ${count} voters, not enough to elect a leader or to commit anything new.`,
    withoutCrashed: (names: string) => `Crashed servers (${names}) do not count.`,
    whole: 'All servers are in one group: this heals the network.',
    apply: 'Split',
    heal: 'Heal',
  },

  settings: {
    title: 'Cluster settings',
    about: 'Your actions are replayed with these settings, as a what-if. The current run is kept.',
    aboutScript:
      'The number of servers and the rules are written into your script. If you change any other setting, a what-if starts instead.',
    cluster: 'Cluster',
    servers: 'Servers',
    clients: 'Clients',
    load: 'Commands per second',
    seed: 'Seed',
    timers: 'Time',
    election: 'Election timeout',
    heartbeat: 'Heartbeat interval',
    clientTimeout: 'Client timeout',
    network: 'Network',
    latency: 'One-way latency',
    loss: 'Loss',
    duplicates: 'Duplicates',
    write: 'Disk write time',
    rules: 'Rules',
    preset: 'Preset',
    more: 'More settings: clients, disks, membership, reads, snapshots',
    etcdDifferences:
      'The real etcd behaves differently. Its followers forward writes, and a leader with a stalled disk is replaced. It refuses to add a voter if that would break the quorum, and uses a configuration only once it is applied. Its defaults are a heartbeat every 100 ms and an election timeout of 1,000 ms; this preset leaves the timers as they are.',
    ownChoice: 'custom',
    /** Labels of the switches, in the order of raft/switches.ts. */
    switches: {
      maxEntriesPerAppend: 'Max entries per AppendEntries',
      noOpOnElection: 'A new leader appends an empty entry',
      conflictHint: 'A rejection includes the conflicting term',
      checkQuorum: 'CheckQuorum: a leader without a majority steps down',
      preVote: 'PreVote: a server asks for pre-votes before it starts an election',
      stickiness: 'Servers in contact with a leader ignore vote requests',
      membership: 'How servers are added and removed',
      commitBeforeChange: 'A leader commits an entry from its own term before it changes the configuration',
      catchUpRounds: 'Catch-up rounds before a new server can vote',
      parallelLeaderWrite: 'A leader sends entries while still writing them to disk',
      heartbeatsPassDisk: 'A leader sends heartbeats while its disk is still writing',
      groupCommit: 'A server batches all pending entries into one disk write',
      pipelining: 'A leader sends more entries without waiting for replies',
      maxInFlight: 'Max in-flight requests per follower',
      overlapVoteWrite: 'A candidate asks for votes while still writing its own vote to disk',
      catchUpBeforeVote: 'A server that lost its disk does not vote until it has caught up',
      reads: 'How reads are answered',
      clockDriftPercent: 'Max clock drift between servers, in percent',
      monotonicReads: 'A client never reads a state older than one it has already seen',
      snapshotEntries: 'Applied entries between snapshots (0: manual only)',
      snapshotFactor: 'Log size that triggers a snapshot, as a multiple of the last snapshot',
      snapshotChunk: 'Snapshot items per message (0: all)',
      leadershipTransfer: 'A leader can transfer leadership to another server',
      clientRetries: 'Max client retries',
      sessions: 'When a command arrives twice',
      sessionLimit: 'Max sessions per server (0: unlimited)',
      sessionTimeoutMs: 'Idle session timeout, in ms (0: never)',
    } satisfies Record<SwitchName, string>,
    /** Labels of the options of multi-valued switches. Options not listed here are shown as written in a scenario. */
    options: {
      ...eventWords.readModes,
      off: 'off',
      single: 'one at a time',
      joint: 'joint consensus',
      scanLog: 'the leader looks for it in its log',
      sessions: 'sessions filter it out',
    } as Readonly<Record<string, string>>,
    frozen: 'All timers are frozen until you fire one',
    hold: 'Every message is held until it is released',
    broken: 'Not Raft: rules broken on purpose',
    brokenAbout: 'Each option describes what can go wrong. Broken rules are listed in the link and the title.',
    brokenGroups: {
      elections: 'Elections',
      replication: 'Log replication',
      commitment: 'Commitment',
      disks: 'Disks',
      snapshots: 'Snapshots',
      membership: 'Configurations',
      transfers: 'Leadership transfers',
      reads: 'Reads',
      clients: 'Clients and sessions',
    },
    brokenRule: (label: string, rule: string, cost: string) => `${label} (${rule}): ${cost}.`,
    low: (what: string) => `${what}, from`,
    high: (what: string) => `${what}, to`,
    to: 'to',
    ms: 'ms',
    percent: '%',
    apply: 'Run with these settings',
    whole: (label: string, low: number, high: number) => `${label}: enter a whole number from ${low} to ${high}.`,
    number: (label: string, low: number, high: number) => `${label}: enter a number from ${low} to ${high}.`,
    order: (label: string) => `${label}: the first number must not be larger than the second.`,
  },

  breakpoints: {
    calledHere: (names: string) => `In conditions, servers are identified by number: ${names}.`,
    title: 'Breakpoints',
    about:
      'The run stops when one of these conditions becomes true, or at a line that you mark in Code. Breakpoints stay in this tab, and go into the links that you share from the debugger.',
    condition: 'Stop when',
    example: 'leader(S3) && S3.commitIndex >= 5',
    examples: 'Or try:',
    paused: (condition: string, values: string) => `Paused at the breakpoint ${condition}. ${values}`.trim(),
    noReply: (loss: string) => `No reply will come. ${loss}`,
    goesOn: 'Suggestions',
    add: 'Add',
    remove: 'Remove',
    removeThis: (source: string) => `Remove ${source}`,
    isOn: (source: string) => `Stop when ${source}`,
    fromHit: 'starting at hit',
    fromHitOf: (source: string) => `Minimum hit count for ${source}`,
    count: (count: number) => (count === 0 ? 'no hits yet' : fillTemplate('{count} {count:hit|hits}', { count })),
    forward: 'Run to next hit (F8)',
    back: 'Run back to previous hit (Shift F8)',
    hits: 'Hits in this run',
    hitNumber: (hit: number, breakpoint: number) => `hit ${hit} of breakpoint ${breakpoint}`,
    looking: (percent: number) => `Searching the run: ${percent}%`,
    stopLooking: 'Stop searching',
    goOnLooking: 'Keep searching',
    noneOn: 'No breakpoints are enabled. Add one to choose where the run stops.',
    noneInScript: 'The script ends without another hit.',
    noneAhead: 'No breakpoint is hit in the next 60 virtual seconds.',
    noneBefore: 'No breakpoint was hit before this point.',
  },

  share: {
    title: 'Share this moment',
    link: 'Link',
    copy: 'Copy link',
    copied: 'Link copied. It opens at this exact moment.',
    notCopied: 'The browser blocked clipboard access. Select the link and copy it manually.',
    making: 'Creating link…',
    tooLong: 'This link is longer than 2,000 characters, and some programs truncate long links. A file is safer.',
    file: 'Scenario file',
    save: 'Save as a file',
    open: 'Open a file',
    failed: 'The link could not be created. Save a file instead.',
    includesNotes: 'This link includes your notes. The link for students does not.',
    fileOrText: 'Scenario file or Markdown',
    page: {
      title: 'Share this page',
      copied: 'Link copied.',
      tooLong: 'This link is longer than 2,000 characters, and some programs truncate long links.',
      withResult: 'The link opens the run, search or experiment that this page shows.',
      withoutOwnData: 'The link opens this page. It does not include your own run, progress, playlist or files.',
    },
    inLanguage: 'Always open in English',
  },

  help: {
    title: 'Shortcuts and help',
    groups: { time: 'Time', page: 'Page', panels: 'Panels', presentation: 'Presenting' },
    singleKeys: 'Single-key shortcuts',
    rows: {
      answer: 'Answer the question',
      around: 'Move to another server or log entry',
      menu: 'Open its menu',
    },
  },
};

/** Texts for the embedded page, and for the embedding options in the share dialog. */
export const embed = {
  openWhole: 'Open in Raftlight',
  clickForKeys: 'Click to use the keyboard',
  fullScreen: 'Full screen',
  leaveFullScreen: 'Exit full screen',
  mayBeForbidden:
    'The page that embeds this frame may block saving and printing. If nothing happens, open the run in Raftlight.',

  frame: 'Embed in a page or a slide',
  aboutFrame: 'Shows this moment in a frame with its own controls. The frame stores nothing in the reader’s browser.',
  frameTitle: (title: string) => `Raftlight: ${title}`,
  theme: 'Light or dark',
  themes: { own: 'reader’s preference', light: 'light', dark: 'dark' },
  code: 'Embed code',
  copyCode: 'Copy code',
  copied: 'Embed code copied.',
  onlyHere: 'Other people cannot open this link, because this page is running on your computer.',

  sendInstead: 'Send a picture or a scenario file instead.',
  oneFile: 'Raftlight in one file',
  aboutOneFile:
    'for offline use on a computer. On an iPhone or iPad, add this page to the Home Screen instead, and open it from there once while you are online.',

  qr: 'QR code',
  qrOf: (title: string) => `QR code: ${title}`,
  /** Text alternative of the QR code for screen readers. */
  qrImage: (url: string) => `QR code for the link ${url}`,
  qrLarge: 'Enlarge QR code',
  qrTooLong:
    'This link is too long for a QR code that can be scanned from across a room. A scene’s link is short enough.',
};
