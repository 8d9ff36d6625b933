import type { ReadMode } from '#raft/command.ts';
import { eventWords } from '#texts/en/event-words.ts';

/** The texts that only the dialogs of this folder read, and that load with them. */
export const messages = {
  dialogs: {
    settingsHelp: {
      about: 'Your actions are replayed with these settings, as a what-if. The current run is kept.',
      aboutScript:
        'The number of servers and the rules are written into your script. If you change any other setting, a what-if starts instead.',
      etcdDifferences:
        'The real etcd behaves differently. Its followers forward writes, and a leader with a stalled disk is replaced. It refuses to add a voter if that would break the quorum, and uses a configuration only once it is applied. Its defaults are a heartbeat every 100 ms and an election timeout of 1,000 ms; this preset leaves the timers as they are.',
      safeguards: {
        single: 'Without this, single-server changes can lose a committed entry.',
        lease: 'Without this, a lease can give a stale answer.',
      },
      brokenAbout: 'Each option describes what can go wrong. Broken rules are listed in the link and the title.',
    },
    work: {
      about: 'What you write is kept here, in this browser only.',
      programs: 'Programs',
      scripts: 'Scripts',
      scenes: 'Scenes',
      rules: 'Rules',
      playlists: 'Earlier lectures',
      notes: 'Unsent notes',
      untitled: 'Untitled',
      earlier: (count: number) => `Earlier versions (${count})`,
      versionLimit: (count: number) => `Once a program has ${count} earlier versions, a new one replaces the oldest.`,
      oldestDeleted: (title: string) => `The oldest version of “${title}” has been deleted.`,
      saveOldest: 'Save it as a file',
      download: 'Save file',
      delete: 'Delete',
      undo: 'Undo',
      sceneIsKept: 'This is a new cluster. The scene that you were writing is kept in Your work.',
      aboutFile: 'The file also has your lectures and your progress. Opening it adds its work to this browser’s.',
    },
    command: {
      title: 'Send a command',
      from: 'From',
      to: 'To',
      newClient: (client: string) => `new client ${client}`,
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
  },
};
