import { groupBy } from '../../../base/arrays.ts';
import { formatCommandLabel } from '../../../engine/cluster/command-text.ts';
import { type ClientResponse, type FinishedOperation, isClientOrder } from '../../../engine/cluster/types.ts';
import { type Address, isClient } from '../../../engine/simulation/types.ts';
import type { Operation } from '../../../raft/command.ts';
import { getVerdict } from '../../../run/story/exchanges.ts';
import type { StoryRow } from '../../../run/story/rows.ts';
import { findFact, getReceived, type StoryStep } from '../../../run/story/story-step.ts';
import { fillTemplate, fillTemplateUnchecked } from '../../text.ts';
import { formatListWithAnd } from '../event-context.ts';
import { formatCommandResult } from '../message.ts';
import { describeTogether, type StoryTextContext } from './context.ts';

/** One thing that happens between a client and a server. Statements that differ only in their operation are merged. */
interface Statement {
  readonly template: Exclude<keyof StoryTextContext['texts']['story']['clients'], 'confirms' | 'several' | 'read'>;
  readonly hosts: { readonly [Role in 'client' | 'server' | 'leader']?: Address };
  readonly values?: { readonly result: string; readonly key?: string };
  readonly operation?: Operation;
}

/** More commands than this are only counted. */
const MAX_NAMED_COMMANDS = 3;

function formatStatements(statements: readonly Statement[], { name, texts }: StoryTextContext): string[] {
  const { clients } = texts.story;
  const nameOperation = (operation: Operation): string =>
    operation.kind === 'get'
      ? fillTemplate(clients.read, { key: operation.key })
      : formatCommandLabel({ kind: 'client', operation });
  return groupBy(statements, ({ template, hosts, values }) => JSON.stringify([template, hosts, values])).map(
    (group) => {
      const { template, hosts, values } = group[0];
      const labels = group.flatMap(({ operation }) => (operation === undefined ? [] : nameOperation(operation)));
      const size = labels.length;
      const command =
        size > MAX_NAMED_COMMANDS ? fillTemplate(clients.several, { size }) : formatListWithAnd(labels, texts);
      const names = Object.fromEntries(Object.entries(hosts).map(([role, address]) => [role, name(address)]));
      return fillTemplateUnchecked(clients[template], { ...names, ...values, command, size });
    },
  );
}

/** Describes the requests of clients, and where they are turned away or confirmed. */
export function describeRequests({ kind, steps }: StoryRow, context: StoryTextContext): string[] {
  const ownSteps = new Set(steps.map(({ step }) => step));
  const statements = steps.flatMap((step): Statement[] => {
    if (step.host !== null && isClient(step.host)) return listSends(step, step.host);
    const envelope = getReceived(step);
    if (envelope === null) return [];
    const { from, to: server, message, sentStep } = envelope;
    if (message.type === 'ReadIndexRequest')
      return [{ template: 'asksLeader', hosts: { server: from, leader: server } }];
    if (!isClient(from)) return [];
    const arrival = ownSteps.has(sentStep) ? [] : listRequest('arrives', from, envelope);
    return [...arrival, ...listResponses(step).flatMap((response) => listRefusal(server, response))];
  });
  return [...formatStatements(statements, context), ...(kind === 'read' ? describeConfirmations(steps, context) : [])];
}

function listSends(step: StoryStep, client: Address): Statement[] {
  // After a redirect or a new session, the next arrival says where the request goes.
  if (getReceived(step) !== null) return [];
  const template = findFact(step, 'OperationRetried') === undefined ? 'sends' : 'sendsAgain';
  const sends = step.sent.flatMap((send) => listRequest(template, client, send));
  const order = step.action?.do === 'tell' && isClientOrder(step.action.order) ? step.action.order : null;
  if (order === null || sends.some(({ operation }) => operation !== undefined)) return sends;
  return [{ template: 'waits', hosts: { client }, operation: order.operation }, ...sends];
}

function listRequest(
  template: Statement['template'],
  client: Address,
  { to: server, message }: StoryStep['sent'][number],
): Statement[] {
  const hosts = { client, server };
  if (message.type === 'RegisterClientRequest') return [{ template: 'registers', hosts }];
  if (message.type === 'KeepAliveRequest') return [{ template: 'keepsAlive', hosts }];
  return message.type === 'ClientRequest' ? [{ template, hosts, operation: message.operation }] : [];
}

function listResponses({ sent }: StoryStep): ClientResponse[] {
  return sent.flatMap(({ message }) => (message.type === 'ClientResponse' ? [message] : []));
}

function listRefusal(server: Address, response: ClientResponse): Statement[] {
  if (response.status === 'ok' || response.status === 'unknown') return [];
  if (response.status === 'redirect') return [{ template: 'redirect', hosts: { server, leader: response.leaderHint } }];
  return [{ template: response.status, hosts: { server } }];
}

function describeConfirmations(steps: readonly StoryStep[], context: StoryTextContext): string[] {
  const read = (step: StoryStep): string | false => {
    const envelope = getReceived(step);
    const confirms = envelope?.message.type === 'AppendEntriesRequest' && getVerdict(step) === 'accepted';
    return confirms && context.name(envelope.from);
  };
  const { confirms } = context.texts.story.clients;
  return describeTogether(steps, context, read, (leader, who) => fillTemplate(confirms, { ...who, leader }));
}

/** Describes how reads are served, and what clients are told. */
export function describeAnswers({ steps }: StoryRow, context: StoryTextContext): string[] {
  const statements = steps.flatMap((step): Statement[] => {
    const { host } = step;
    if (host === null) return [];
    const served = listResponses(step).flatMap((response) =>
      response.status === 'ok' && response.read !== undefined
        ? { template: response.read, hosts: { server: host } }
        : [],
    );
    const finished = step.facts.flatMap((fact) => (fact.type === 'OperationFinished' ? fact.operation : []));
    return [...served, ...finished.map((operation) => toOutcome(host, operation, context))];
  });
  return formatStatements(statements, context);
}

function toOutcome(
  client: Address,
  { operation, outcome, result }: FinishedOperation,
  { texts }: StoryTextContext,
): Statement {
  const common = { hosts: { client }, operation };
  if (outcome === 'failed') return { ...common, template: 'failed' };
  if (result === null || outcome === 'unknown')
    return { ...common, template: operation.kind === 'get' ? 'unanswered' : 'unknown' };
  const values = { result: formatCommandResult(result, texts) };
  const hasValue = result.ok && result.value !== null;
  if (operation.kind === 'get')
    return { ...common, template: hasValue ? 'reads' : 'readsNothing', values: { ...values, key: operation.key } };
  // Only the result of an addition or a failure is news.
  return result.ok && operation.kind !== 'add'
    ? { ...common, template: 'done' }
    : { ...common, template: 'result', values };
}
