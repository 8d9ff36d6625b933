import { type ClusterAction, isClientOrder } from '#engine/cluster/types.ts';
import { type Address, isClient, LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import { parseSteeringGoal } from '#timeline/steering-goal.ts';
import { fillTemplate } from '../template.ts';
import type { TextContext } from '../types.ts';
import { formatHostList } from './events/event-context.ts';
import { nameOperation } from './phrases.ts';

/**
 * Names a what-if by the user's command that starts it, such as `if S2 crashes`. `partOf` is the steering command that
 * the actions make up.
 */
export function nameWhatIf(
  actions: readonly ClusterAction[],
  partOf: string | undefined,
  context: TextContext,
): string {
  const { texts } = context;
  const names = texts.whatIfNames;
  const name = (address: Address): string =>
    address === LEADER_PLACEHOLDER ? texts.actionTargets.leader : context.name(address);
  const list = (servers: readonly Address[]) => ({
    servers: formatHostList(servers, { texts, name }),
    count: servers.length,
  });

  if (partOf !== undefined) {
    const { kind, server } = parseSteeringGoal(partOf);
    return fillTemplate(names[kind], { server: name(server) });
  }

  const [first] = actions;
  if (first === undefined) return names.playsOn;
  switch (first.do) {
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'wipe':
      return fillTemplate(names[first.do], list(actions.flatMap((each) => (each.do === first.do ? each.server : []))));
    case 'partition': {
      const sides = first.groups.map((group) => group.filter((address) => !isClient(address)));
      const [smaller = [], larger = []] = sides.toSorted((a, b) => a.length - b.length);
      const isCutOff = sides.length === 2 && smaller.length > 0 && smaller.length < larger.length;
      return isCutOff ? fillTemplate(names.cutOff, list(smaller)) : names.partition;
    }
    case 'cut':
    case 'heal':
      return fillTemplate(names[first.do], { from: name(first.from), to: name(first.to) });
    case 'healAll':
      return names.healAll;
    case 'drop':
    case 'hold':
    case 'delay':
      return fillTemplate(names[first.do], { from: name(first.message.from), to: name(first.message.to) });
    case 'fireTimer':
      return fillTemplate(names.fireTimer, { server: name(first.server) });
    default:
      return first.do === 'tell' && isClientOrder(first.order)
        ? fillTemplate(names.command, { client: name(first.address), operation: nameOperation(first.order.operation) })
        : texts.branches.with(texts.actions[first.do].name);
  }
}
