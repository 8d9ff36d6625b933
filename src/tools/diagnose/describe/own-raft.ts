import { fillTemplate, fillTemplateUnchecked } from '../../../texts/text.ts';
import {
  type ClusterTraceResult,
  isDangerousDeviation,
  type LocatedTraceDefect,
  RAFT_DEVIATION_KINDS,
  type RaftDeviation,
} from '../model/own-raft/findings.ts';
import type { DiagnoseTexts } from '../texts/index.ts';

const SERVER_VALUE_NAMES = ['peer', 'votedFor', 'newVote', 'savedVote'];
const INDEX_VALUE_NAME = /index$|commit$|^(majorityHas|confirmed|lastApplied)$/i;

/** Returns the server's name from the trace, with `S` before a bare number: server 0 is S0. */
export function formatTracedServerName({ names }: ClusterTraceResult, id: number): string {
  return (names[id - 1] ?? '?').replace(/^\d+$/, 'S$&');
}

export function formatTracedClusterName({ name }: ClusterTraceResult, nth: number, { ownRaft }: DiagnoseTexts): string {
  return `${fillTemplate(ownRaft.cluster, { nth: nth + 1 })}${name === '' ? '' : ` (${name})`}`;
}

export function describeRaftDeviation(
  { kind, server, values }: RaftDeviation,
  cluster: ClusterTraceResult,
  texts: DiagnoseTexts,
) {
  const { ownRaft: messages, decisions } = texts;
  const [rule, ...names] = RAFT_DEVIATION_KINDS[kind];
  const displayValues = Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      name,
      value && SERVER_VALUE_NAMES.includes(name) ? formatTracedServerName(cluster, value) : (value ?? decisions.none),
    ]),
  );
  const sentence = (who: string, does: string): string =>
    fillTemplate(messages.sentence, { who, does: fillTemplateUnchecked(does, displayValues) });
  const did = isDangerousDeviation(kind)
    ? sentence(formatTracedServerName(cluster, server), messages.dangers[kind].did)
    : messages.harmless[kind];
  const rows = names.flatMap((name) => {
    const inTrace = cluster.shift > 0 && INDEX_VALUE_NAME.test(name) ? Number(values[name]) - cluster.shift : null;
    return values[name] === undefined
      ? []
      : { name, label: messages.values[name], value: displayValues[name], inTrace };
  });
  return { rule, did, raft: isDangerousDeviation(kind) ? sentence('Raft', messages.dangers[kind].raft) : null, rows };
}

export function describeTraceDefect(mistake: LocatedTraceDefect, { ownRaft: messages }: DiagnoseTexts): string {
  const values = {
    call: 'call' in mistake ? messages.calls[mistake.call] : '',
    name: 'name' in mistake ? mistake.name : '',
  };
  return `${fillTemplate(messages.line, mistake.place)}: ${fillTemplateUnchecked(messages.mistakes[mistake.kind], values)}`;
}

/** Summarises the result of checking a cluster's trace in one line. */
export function summarizeTraceResult(cluster: ClusterTraceResult, texts: DiagnoseTexts): string {
  const [first] = cluster.dangers;
  if (first !== undefined)
    return `${fillTemplate(texts.ownRaft.line, first.place)}: ${describeRaftDeviation(first, cluster, texts).did}`;
  return cluster.isJudged ? fillTemplate(texts.ownRaft.fine, cluster) : texts.ownRaft.unjudged;
}
