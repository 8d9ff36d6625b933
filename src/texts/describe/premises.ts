import type { Configuration, ServerId } from '#raft/configuration.ts';
import type { Premises } from '#story/moment/premises.ts';
import type { Messages } from '../index.ts';
import { fillTemplateUnchecked } from '../template.ts';
import type { HostNamer } from '../types.ts';
import { formatHostList, formatPartitionGroups } from './events/event-context.ts';

interface Context {
  readonly name: HostNamer;
  readonly text: Messages;
}

/** Says in words what the ring would show. Empty if there is nothing to say. */
export function describePremises(premises: Premises, context: Context): string {
  const { text, name } = context;
  const list = (servers: readonly ServerId[]): string => formatHostList(servers, { name, texts: text });
  const describeStopped = (template: string, servers: readonly ServerId[]): string =>
    servers.length === 0 ? '' : fillTemplateUnchecked(template, { names: list(servers), count: servers.length });

  const sentences = [
    describeStopped(text.leadership.causes.crashed, premises.crashed),
    describeStopped(text.leadership.causes.neverStarted, premises.neverStarted),
    describeStopped(text.leadership.causes.frozen, premises.paused),
    describeCuts(premises, context),
    ...premises.members.map(({ servers, configuration }) =>
      text.premises.membersAt(list(servers), formatMembers(configuration, context)),
    ),
  ];
  return sentences.filter((sentence) => sentence !== '').join(text.betweenSentences);
}

export function describeCuts({ partition, cuts }: Premises, { text, name }: Context): string {
  const context = { name, texts: text };
  if (partition.length > 0) return text.premises.partition(formatPartitionGroups(partition, context));
  return cuts
    .map(({ from, to }) => text.premises.cut(name(from), formatHostList(to, context)))
    .join(text.betweenSentences);
}

export function formatMembers({ voters, old, learners }: Configuration, { text, name }: Context): string {
  const { premises, common } = text;
  const list = (servers: readonly ServerId[]): string => servers.map(name).join(common.signs.name);

  const parts = [old === null ? premises.voters(list(voters)) : premises.joint(list(old), list(voters))];
  if (learners.length > 0) parts.push(premises.learners(list(learners)));
  return parts.join(common.signs.saying);
}
