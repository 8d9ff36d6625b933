import { fillTemplate, fillTemplateUnchecked } from '../../../texts/text.ts';
import type { TextTemplates } from '../../../texts/texts.ts';
import { type ClusterResult, type Difference, isDanger, KINDS, type Mistake } from '../model/own-raft/findings.ts';

const SERVERS = ['peer', 'votedFor', 'newVote', 'savedVote'];
const INDEXES = /index$|commit$|^(majorityHas|confirmed|lastApplied)$/i;

/** Server 0 of a trace is S0. */
export function serverName({ names }: ClusterResult, id: number): string {
  return (names[id - 1] ?? '?').replace(/^\d+$/, 'S$&');
}

export function clusterName({ name }: ClusterResult, nth: number, { ownRaft }: TextTemplates): string {
  return `${fillTemplate(ownRaft.cluster, { nth: nth + 1 })}${name === '' ? '' : ` (${name})`}`;
}

export function differenceText({ kind, server, values }: Difference, cluster: ClusterResult, texts: TextTemplates) {
  const { ownRaft: words, decisions } = texts;
  const [rule, ...names] = KINDS[kind];
  const said = Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      name,
      value && SERVERS.includes(name) ? serverName(cluster, value) : (value ?? decisions.none),
    ]),
  );
  const sentence = (who: string, does: string): string =>
    fillTemplate(words.sentence, { who, does: fillTemplateUnchecked(does, said) });
  const did = isDanger(kind) ? sentence(serverName(cluster, server), words.dangers[kind].did) : words.harmless[kind];
  const rows = names.flatMap((name) => {
    const inTrace = cluster.shift > 0 && INDEXES.test(name) ? Number(values[name]) - cluster.shift : null;
    return values[name] === undefined ? [] : { name, label: words.values[name], value: said[name], inTrace };
  });
  return { rule, did, raft: isDanger(kind) ? sentence('Raft', words.dangers[kind].raft) : null, rows };
}

export function mistakeText(mistake: Mistake, { ownRaft: words }: TextTemplates): string {
  const values = {
    call: 'call' in mistake ? words.calls[mistake.call] : '',
    name: 'name' in mistake ? mistake.name : '',
  };
  return `${fillTemplate(words.line, mistake.place)}: ${fillTemplateUnchecked(words.mistakes[mistake.kind], values)}`;
}

/** What was found in a cluster, in one line. */
export function verdictOf(cluster: ClusterResult, texts: TextTemplates): string {
  const [first] = cluster.dangers;
  if (first !== undefined)
    return `${fillTemplate(texts.ownRaft.line, first.place)}: ${differenceText(first, cluster, texts).did}`;
  return cluster.isJudged ? fillTemplate(texts.ownRaft.fine, cluster) : texts.ownRaft.unjudged;
}
