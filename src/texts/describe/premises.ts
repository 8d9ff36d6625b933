import type { Configuration, ServerId } from '#raft/configuration.ts';
import type { Premises } from '#story/moment/premises.ts';
import { fillTemplateUnchecked } from '../template.ts';
import type { TextContext } from '../types.ts';
import { formatHostList, formatPartitionGroups } from './events/event-context.ts';

/** Says in words what the ring would show. Empty if there is nothing to say. */
export function describePremises(premises: Premises, context: TextContext): string {
  const { texts, name } = context;
  const list = (servers: readonly ServerId[]): string => formatHostList(servers, { name, texts });
  const describeStopped = (template: string, servers: readonly ServerId[]): string =>
    servers.length === 0 ? '' : fillTemplateUnchecked(template, { names: list(servers), count: servers.length });

  const sentences = [
    describeStopped(texts.leadership.causes.crashed, premises.crashed),
    describeStopped(texts.leadership.causes.neverStarted, premises.neverStarted),
    describeStopped(texts.leadership.causes.frozen, premises.paused),
    describeCuts(premises, context),
    ...premises.members.map(({ servers, configuration }) =>
      texts.premises.membersAt(list(servers), formatMembers(configuration, context)),
    ),
  ];
  return sentences.filter((sentence) => sentence !== '').join(texts.betweenSentences);
}

export function describeCuts({ partition, cuts }: Premises, context: TextContext): string {
  const { texts, name } = context;
  if (partition.length > 0) return texts.premises.partition(formatPartitionGroups(partition, context));
  return cuts
    .map(({ from, to }) => texts.premises.cut(name(from), formatHostList(to, context)))
    .join(texts.betweenSentences);
}

export function formatMembers({ voters, old, learners }: Configuration, { texts, name }: TextContext): string {
  const { premises, common } = texts;
  const list = (servers: readonly ServerId[]): string => servers.map(name).join(common.signs.name);

  const parts = [old === null ? premises.voters(list(voters)) : premises.joint(list(old), list(voters))];
  if (learners.length > 0) parts.push(premises.learners(list(learners)));
  return parts.join(common.signs.saying);
}
