import type { ClusterEnvelope, FinishedOperation, WireMessage } from '../../../../src/engine/cluster/types.ts';
import type { Operation } from '../../../../src/raft/command.ts';
import type { FactPattern } from '../facts.ts';
import { listEntries } from '../history.ts';
import { listEndedOperations, type Step } from '../step.ts';
import { each, labelOperation, type Row } from './row.ts';

/** What story rows say about messages that are lost or late, and about what clients send and get. */

function nameMessage(message: WireMessage): string {
  switch (message.type) {
    case 'RequestVoteResponse':
      return message.voteGranted ? 'vote' : 'refusal to vote';
    case 'PreVoteResponse':
      return message.voteGranted ? 'pre-vote' : 'refused pre-vote';
    case 'AppendEntriesRequest':
      return message.entries.count === 0 ? 'heartbeat' : 'AppendEntries';
    case 'AppendEntriesResponse':
      return message.success ? 'acknowledgement' : 'rejection';
    case 'InstallSnapshotResponse':
      return 'answer to InstallSnapshot';
    case 'ClientRequest':
      return 'request';
    case 'ClientResponse':
      return 'answer';
    default:
      return message.type.replace(/Request$/, '');
  }
}

const isNamed = (envelope: ClusterEnvelope | null, from: number | undefined, to: number, noun: string): boolean =>
  envelope !== null && envelope.from === from && envelope.to === to && nameMessage(envelope.message) === noun;

const loses = ({ steps, losses }: Row, isWanted: (envelope: ClusterEnvelope, step: Step) => boolean): boolean =>
  [...steps, ...losses].some((step) =>
    step.facts.some((fact) => fact.type === 'MessageLost' && isWanted(fact.envelope, step)),
  );

/** Whether a phrase such as `x=1 and x=2` or `5 commands` names some of these operations. */
function namesCommands(phrase: string, operations: readonly Operation[]): boolean {
  if (phrase.endsWith(' commands')) return Number.parseInt(phrase, 10) === operations.length;
  const [names, labels] = [phrase.split(/, | and /), operations.map(labelOperation)];
  const count = (list: readonly string[], name: string): number => list.filter((other) => other === name).length;
  return names.every((name) => count(names, name) <= count(labels, name));
}

const listStepsOf = ({ steps }: Row, host?: number): Step[] => steps.filter(({ after }) => after?.address === host);

const getClient = ({ after }: Step) => (after?.state.kind === 'client' ? after.state : undefined);

function listSent(row: Row, client: number, server: number, isRepeated: boolean): Operation[] {
  return listStepsOf(row, client).flatMap(({ before, sent, received }) =>
    sent.flatMap(({ to, message }) => {
      if (to !== server || message.type !== 'ClientRequest' || before?.state.kind !== 'client' || received) return [];
      return (before.state.pending.get(message.request) !== undefined) === isRepeated ? message.operation : [];
    }),
  );
}

const ends = (row: Row, client: number, phrase: string, isSo: (ended: FinishedOperation) => boolean): boolean =>
  namesCommands(
    phrase,
    listStepsOf(row, client)
      .flatMap(listEndedOperations)
      .filter(isSo)
      .map(({ operation }) => operation),
  );

const responds = (
  { sent }: Step,
  isSo: (response: Extract<WireMessage, { type: 'ClientResponse' }>, to: number) => boolean,
): boolean => sent.some(({ to, message }) => message.type === 'ClientResponse' && isSo(message, to));

export const MESSAGE_FACTS: readonly FactPattern<Row>[] = [
  [
    '^@’s ~ to @ is lost\\.',
    (row, [from], { text }, ids) => ids.every((to) => loses(row, (envelope) => isNamed(envelope, from, to, text))),
  ],
  [
    '^@’s ~ is lost: @ ha(?:s|ve) crashed\\.',
    (row, [from], { text }, ids) =>
      ids.every((to) =>
        loses(row, (envelope, { hosts }) => isNamed(envelope, from, to, text) && hosts[to - 1]?.up === false),
      ),
  ],
  [
    '^The (?:reply|replies) from @ to @ (?:is|are) lost\\.',
    (row, ids, [receiver]) =>
      ids.every((id) =>
        loses(row, ({ from, to, message }) => from === id && to === receiver && message.type.endsWith('Response')),
      ),
  ],
  [
    '^A late ~(?: of term #)? from @ reaches @\\.',
    ({ steps }, { text }, [term], [from], ids) =>
      ids.every((to) =>
        steps.some(
          ({ received }) =>
            isNamed(received, from, to, text) &&
            (term === undefined || (received !== null && 'term' in received.message && received.message.term === term)),
        ),
      ),
  ],
  [
    '^@ receives? an? ~ from @\\.',
    ({ steps }, ids, { text }, [from]) =>
      ids.every((to) => steps.some(({ received }) => isNamed(received, from, to, text))),
  ],

  // Clients ask
  [
    '^(C\\d) sends ~( again,|) to (S\\d)\\.',
    (row, [client = 0], { text }, again, [server = 0]) =>
      namesCommands(text, listSent(row, client, server, again.text !== '')),
  ],
  [
    '^(S\\d) receives (?!an? )~ from (C\\d)\\.',
    (row, [server], { text }, [client]) =>
      namesCommands(
        text,
        listStepsOf(row, server).flatMap(({ received }) =>
          received?.message.type === 'ClientRequest' && received.from === client ? received.message.operation : [],
        ),
      ),
  ],
  [
    '^(C\\d) needs a session before it can send ~\\.',
    (row, [client], { text }) =>
      listStepsOf(row, client).some((step) =>
        namesCommands(text, getClient(step)?.queued.map(({ order }) => order.operation) ?? []),
      ),
  ],
  [
    '^(C\\d) asks (S\\d) for a session\\.',
    ({ steps }, [client], [server = 0]) =>
      steps.some(
        ({ after, sent, received }) =>
          isNamed(received, client, server, 'RegisterClient') ||
          (after?.address === client &&
            sent.some(({ to, message }) => to === server && message.type === 'RegisterClientRequest')),
      ),
  ],

  // Servers answer
  [
    '^@ redirects the client to (S\\d)\\.',
    (row, ids, [leader]) =>
      each(row, ids, (step) =>
        responds(step, (response) => response.status === 'redirect' && response.leaderHint === leader),
      ),
  ],
  [
    '^@ knows no leader\\.',
    (row, ids) =>
      each(row, ids, (step) => step.is.leaderId === null && responds(step, ({ status }) => status === 'refused')),
  ],
  ['^@ answers (C\\d)\\.', (row, ids, [client]) => each(row, ids, (step) => responds(step, (_, to) => to === client))],
  [
    '^@ tells (C\\d) that the command is done\\.',
    (row, ids, [client]) =>
      each(row, ids, (step) => responds(step, ({ status }, to) => to === client && status === 'ok')),
  ],
  [
    '^@ does not run index # again\\.',
    (row, ids, [index = 0]) =>
      each(row, ids, ({ was, is }) => {
        const findStamp = (log: typeof is.log, at: number) => {
          const command = log.entryAt(at)?.command;
          return command?.kind === 'client' && command.stamp
            ? `${command.stamp.session} ${command.stamp.sequence}`
            : null;
        };
        const stamp = findStamp(is.log, index) ?? findStamp(was.log, index);
        const isRepeated = row.history.logs.some(({ log }) =>
          listEntries({ log }).some((entry) => entry.index < index && findStamp(log, entry.index) === stamp),
        );
        return was.lastApplied < index && index <= is.lastApplied && stamp !== null && isRepeated;
      }),
  ],

  // Clients are told
  [
    '^(C\\d) gets # for ~\\.',
    (row, [client = 0], [value], { text }) =>
      ends(row, client, text, ({ result }) => result?.ok === true && result.value === value),
  ],
  [
    '^(C\\d) is told that ~ (?:is|are|has|have) (done|failed)\\.',
    (row, [client = 0], { text }, how) =>
      ends(row, client, text, ({ outcome }) => outcome === (how.text === 'done' ? 'ok' : 'failed')),
  ],
  [
    '^(C\\d) does not know whether ~ took effect\\.',
    (row, [client = 0], { text }) => ends(row, client, text, ({ outcome }) => outcome === 'unknown'),
  ],
  [
    '^(C\\d) has session #\\.',
    (row, [client], [session]) => listStepsOf(row, client).some((step) => getClient(step)?.session === session),
  ],
  [
    '^(C\\d) gets no session\\.',
    (row, [client]) =>
      listStepsOf(row, client).some((step) => listEndedOperations(step).some(({ reason }) => reason === 'noSession')),
  ],
];
