import { formatCommand } from '../../engine/cluster/command-text.ts';
import { ELECTION_TIMER, type WireMessage } from '../../engine/cluster/types.ts';
import type { ProcessOrder } from '../../engine/protocols/process.ts';
import { NOMINAL_CLOCK_RATE_PPM } from '../../engine/simulation/clock.ts';
import { type HostSwitches, isClient } from '../../engine/simulation/types.ts';
import type { Command, Order } from '../../raft/command.ts';
import type { Configuration } from '../../raft/configuration.ts';
import { fill } from '../text.ts';
import type { Texts } from '../texts.ts';
import { namesText, type Scene } from './scene.ts';

/** A message as a noun without an article: `heartbeat`, `RequestVote`, `vote`. */
export function nounOf(message: WireMessage, { nouns }: Texts): string {
  switch (message.type) {
    case 'RequestVoteResponse':
      return message.voteGranted ? nouns.vote : nouns.refusedVote;
    case 'PreVoteResponse':
      return message.voteGranted ? nouns.preVote : nouns.refusedPreVote;
    case 'AppendEntriesRequest':
      return message.entries.count === 0 ? nouns.heartbeat : nouns.AppendEntriesRequest;
    case 'AppendEntriesResponse':
      return message.success ? nouns.acknowledgement : nouns.rejection;
    case 'ReadIndexResponse':
      return message.readIndex === null ? nouns.refusedReadIndex : nouns.readIndex;
    case 'Telling':
      return message.name;
    default:
      return nouns[message.type];
  }
}

/** `“set x 3”`, `the no-op`. */
export function commandText(command: Command, scene: Scene): string {
  const { commands } = scene.texts;
  if (command.kind === 'noop') return commands.noop;
  if (command.kind !== 'configuration') return fill(commands.other, { command: formatCommand(command) });
  return fill(commands.configuration, { configuration: configurationText(command.configuration, scene) });
}

/** Who votes by a configuration, and who else is in it. */
export function configurationText({ voters, learners, old }: Configuration, scene: Scene): string {
  const { configurations } = scene.texts;
  const names = namesText(voters, scene);
  const configuration =
    old === null
      ? fill(configurations.voters, { voters: names, count: voters.length })
      : fill(configurations.joint, { old: namesText(old, scene), voters: names });
  if (learners.length === 0) return configuration;
  const learning = { configuration, learners: namesText(learners, scene), count: learners.length };
  return fill(configurations.learners, learning);
}

/** What an order tells a server to do: `hand its leadership to S3`. */
export function orderText(order: Order | ProcessOrder, scene: Pick<Scene, 'name' | 'texts'>): string {
  const { orders } = scene.texts;
  switch (order.type) {
    case 'TakeSnapshot':
      return orders.TakeSnapshot;
    case 'Act':
      return fill(orders.Act, order);
    case 'TransferLeadership':
      return fill(orders.TransferLeadership, { server: scene.name(order.to) });
    case 'ChangeConfiguration': {
      const { change } = order;
      return change.kind === 'setVoters'
        ? fill(orders.setVoters, { servers: namesText(change.voters, scene) })
        : fill(orders[change.kind], { server: scene.name(change.server) });
    }
  }
}

export function timerText(timer: number, { self, name, texts: { timers } }: Omit<Scene, 'who'>): string {
  if (name.isLesson === true) return timers.any;
  if (self !== null && isClient(self)) return timers.client;
  return timer === ELECTION_TIMER ? timers.election : timers.heartbeat;
}

const PPM_PER_PERCENT = 10_000;

/** How a clock runs: `runs true`, `runs 10 % fast`, `runs 2.5 % slow`. */
export function clockRate(ratePpm: number, { clocks }: Texts): string {
  const percent = (ratePpm - NOMINAL_CLOCK_RATE_PPM) / PPM_PER_PERCENT;
  if (percent === 0) return clocks.true;
  return fill(percent > 0 ? clocks.fast : clocks.slow, { percent: Math.abs(percent) });
}

/** `checkQuorum on, preVote off`: switches by their names in a scenario. */
export function switchesText(switches: HostSwitches, { betweenNames, onOrOff }: Texts): string {
  return Object.entries(switches)
    .map(([name, isOn]) => `${name} ${isOn ? onOrOff.on : onOrOff.off}`)
    .join(betweenNames);
}

/** What a user did, by its name in a scenario; and why it did nothing, by the English words of the engine. */
export function actionName(action: string, { actions }: Texts): string {
  return Object.hasOwn(actions, action) ? actions[action as keyof typeof actions] : action;
}

export function reasonName(reason: string, { vainReasons }: Texts): string {
  return vainReasons[reason] ?? reason;
}
