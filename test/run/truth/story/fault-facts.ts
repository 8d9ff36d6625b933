import type { World } from '../../../../src/engine/cluster/types.ts';
import { LEADER_PLACEHOLDER } from '../../../../src/engine/simulation/types.ts';
import { listRunningLeaders } from '../../why-not/observed.ts';
import { type FactPattern, isTruePhrase, parseHosts } from '../facts.ts';
import { stores } from '../history.ts';
import type { Step } from '../step.ts';
import { each, listRemoved, namesEntries, type Row } from './row.ts';

/** What story rows say about faults, repairs and other actions. */

function isCut({ hosts, links }: Pick<World, 'hosts' | 'links'>, from: number, to: number): boolean {
  const [a = 0, b = 0] = [from, to].map((address) => hosts.findIndex((host) => host.address === address));
  return links[a * hosts.length + b]?.cut === true;
}

/** Whether, after one of the steps, the connections from each of `ids` to each of `others` are cut, or are whole. */
const areLinks = ({ steps }: Row, ids: readonly number[], others: readonly number[], cut: boolean): boolean =>
  steps.some((step) => ids.every((id) => others.every((other) => other === id || isCut(step, id, other) === cut)));

const listServers = ({ history }: Row): number[] => history.servers.map(({ id }) => id);

function isSplit(step: Step, sides: readonly (readonly number[])[]): boolean {
  const all = sides.flat();
  const isApart = (a: number, b: number): boolean => !sides.some((side) => side.includes(a) && side.includes(b));
  return sides.length > 1 && all.every((a) => all.every((b) => a === b || isCut(step, a, b) === isApart(a, b)));
}

const ACTIONS: Readonly<Record<string, string>> = {
  crash: 'crash',
  restart: 'restart',
  freeze: 'pause',
  'cut the connection': 'cut',
  'restore the connection': 'heal',
  'give an order': 'tell',
};

const findTarget = ({ action, hosts }: Step) =>
  action !== null && 'server' in action ? hosts[action.server - 1] : undefined;

const REASONS_FOR_NO_EFFECT: readonly FactPattern<Step>[] = [
  ['no server leads', (step) => listRunningLeaders(step).length === 0],
  ['it is running', (step) => findTarget(step)?.up === true],
  ['it has crashed', (step) => findTarget(step)?.up === false],
  ['it is not running', (step) => findTarget(step)?.up === false || findTarget(step)?.paused === true],
  ['it is frozen', (step) => findTarget(step)?.paused === true],
  [
    'the connection is (not |)cut',
    (step, { text }) => {
      const { action } = step;
      if (action === null || !('to' in action)) return false;
      const resolve = (id: number): number[] =>
        id === LEADER_PLACEHOLDER ? listRunningLeaders(step).map((leader) => leader.id) : [id];
      return resolve(action.from).some((from) =>
        resolve(action.to).some((to) => isCut(step, from, to) === (text === '')),
      );
    },
  ],
];

function changesNothing({ history }: Row, { number, hosts, links }: Step): boolean {
  const earlier = history.steps[number - 2] ?? { hosts, links };
  return (
    links.every((link, nth) => link === earlier.links[nth]) && hosts.every((host, nth) => host === earlier.hosts[nth])
  );
}

export const FAULT_FACTS: readonly FactPattern<Row>[] = [
  [
    '^@ crash(?:es)?\\.',
    (row, ids) => each(row, ids, ({ before, after }) => before?.up === true && after?.up === false),
  ],
  ['^@ restarts?\\.', (row, ids) => each(row, ids, ({ before, after }) => before?.up === false && after?.up === true)],
  ['^@ (?:is|are) frozen\\.', (row, ids) => each(row, ids, ({ after }) => after?.paused === true)],
  [
    '^@ had not written ~ to disk\\.',
    (row, ids, { text }) =>
      each(row, ids, (step) => {
        const [lost, disk] = [listRemoved(step), step.before?.disk];
        return namesEntries(text, lost) && !!disk && !lost.some((entry) => stores(disk, entry));
      }),
  ],
  [
    '^The network splits: ~\\.',
    ({ steps }, { text }) => steps.some((step) => isSplit(step, text.split('|').map(parseHosts))),
  ],
  ['^The network heals\\.', (row) => areLinks(row, listServers(row), listServers(row), false)],
  [
    '^@ is cut off from @\\.',
    (row, ids, others) => areLinks(row, ids, others, true) && areLinks(row, others, ids, true),
  ],
  [
    '^@ is cut off from all other servers\\.',
    (row, ids) => areLinks(row, ids, listServers(row), true) && areLinks(row, listServers(row), ids, true),
  ],
  ['^Messages from @ no longer reach @\\.', (row, ids, others) => areLinks(row, ids, others, true)],
  ['^Messages from @ reach @ again\\.', (row, ids, others) => areLinks(row, ids, others, false)],
  [
    '^@ is connected to @ again\\.',
    (row, ids, others) => areLinks(row, ids, others, false) && areLinks(row, others, ids, false),
  ],
  [
    '^# connections change their speed or reliability\\.',
    ({ steps }, [count]) =>
      new Set(steps.flatMap(({ action }) => (action?.do === 'setLink' ? `${action.from}>${action.to}` : []))).size ===
      count,
  ],
  [
    '^“~”(?: on @)? does nothing: ~\\.',
    (row, action, [id], reason) =>
      row.steps.some(
        (step) =>
          step.action?.do === ACTIONS[action.text] &&
          (id === undefined || findTarget(step)?.address === id) &&
          changesNothing(row, step) &&
          isTruePhrase(reason.text, step, REASONS_FOR_NO_EFFECT),
      ),
  ],
  [
    '^@ answers RETRY: [^.]*\\. Nothing was changed\\.',
    (row, ids) =>
      each(
        row,
        ids,
        ({ was, is, facts }) =>
          was.log === is.log && facts.some((fact) => fact.type === 'ChangeAnswered' && fact.status === 'RETRY'),
      ),
  ],
  [
    '^@ answers REFUSED: this change cannot be made here\\.',
    (row, ids) =>
      each(row, ids, ({ facts }) => facts.some((fact) => fact.type === 'ChangeAnswered' && fact.status === 'REFUSED')),
  ],
  ['^@’s write is on disk\\.', (row, ids) => each(row, ids, ({ before, after }) => before?.disk !== after?.disk)],
  [
    '^@ is told to remove (S\\d)\\.',
    (row, ids, [id]) =>
      each(row, ids, ({ action }) => JSON.stringify(action).includes(`"removeServer","server":${id}`)),
  ],
];
