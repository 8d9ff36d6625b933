import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { SPELLINGS } from '#languages/script/model/grammar/vocabulary.ts';
import type { Spelling } from '#languages/script/model/spelling.ts';

/** Writes a clause in any spelling of the table of lines. */
export function writeRandomClause(dice: RandomStream, names: readonly string[]): string {
  const [first, second, ...rest] = names;
  const fillSlot = (slot: string): string => {
    if (/^(?:subject|actor|server|other|exception)/.test(slot)) return dice.pick(names);
    if (slot === 'groups') return `${first} | ${second} ${rest.join(' ')}`;
    if (slot === 'groupsWithAnd') return `${first} and ${second} ${rest.join(' ')}`;
    if (slot === 'newEntries') return '2 entries';
    if (slot.startsWith('entr')) return dice.pick(['x=1', 'y=2', 'entry 1']);
    return { term: '2', key: 'x' }[slot] ?? '';
  };
  const expand = (spelling: Spelling): string[] =>
    spelling.flatMap((part) => {
      if (part.type === 'choice') return expand(dice.pick(part.options));
      if (part.type === 'slot') return fillSlot(part.name);
      return part.type === 'word' ? part.name : [];
    });
  return expand(dice.pick(SPELLINGS).spelling).join(' ').trim();
}

const WORDS = [
  'alice Bob carol primary backup east west Paris 北京 r1 n0 node-a nodeB db_1 etcd0 X q',
  'except state value disk size seed time pause learner anyway safe hand resume promote pass open doomed broken',
].flatMap((words) => words.split(' '));

/** Writes a script that uses two odd words as servers, and others as a key and a value. */
export function writeScriptWithOddNames(dice: RandomStream): string {
  const a = dice.pick(WORDS);
  const b = dice.pick(WORDS.filter((word) => word !== a));
  const key = dice.pick(WORDS);
  const entry = `${key}=${dice.pick([...WORDS, '-1', '1.5'])}`;
  const setup = dice.pick([`servers: ${a} ${b} Z9`, `${a}: 1\n${b}: 1\nZ9: -`, `${a}: 1 1\n${b}:\nZ9: 1`]);
  const read = dice.pick([`${a} reads ${key}`, `does ${b} have ${entry}?`]);
  return [setup, `${a} wins`, `${a} appends ${entry}`, `${a} replicates ${entry} to ${b}`, read].join('\n');
}
