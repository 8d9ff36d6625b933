import type { ReadMode } from '#raft/command.ts';
import { eventWords } from '#texts/en/event-words.ts';

/** The texts that only the dialogs of this folder read, and that load with them. */
export const messages = {
  dialogs: {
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
