import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import {
  breaksFigure2,
  type ClusterTraceResult,
  isDangerousDeviation,
  type LocatedTraceDefect,
  RAFT_DEVIATION_KINDS,
  type RaftDeviation,
  type Stall,
} from '../model/own-raft/findings.ts';
import type { DiagnoseTexts } from '../texts/index.ts';
import { formatReportDuration } from './findings.ts';

const SERVER_VALUE_NAMES = ['peer', 'votedFor', 'newVote', 'savedVote'];
const INDEX_VALUE_NAME = /index$|commit$|^(majorityHas|confirmed|lastApplied)$/i;

/** Returns the server's name from the trace, with `S` before a bare number: server 0 is S0. */
export function formatTracedServerName({ names }: ClusterTraceResult, id: number): string {
  return (names[id - 1] ?? '?').replace(/^\d+$/, 'S$&');
}

export function formatTracedClusterName(
  { name }: ClusterTraceResult,
  index: number,
  { ownRaft }: DiagnoseTexts,
): string {
  return `${fillTemplate(ownRaft.cluster, { nth: index + 1 })}${name === '' ? '' : ` (${name})`}`;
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

  const knownNames = names.filter((name) => values[name] !== undefined);
  const rows = knownNames.map((name) => {
    const isShifted = cluster.shift > 0 && INDEX_VALUE_NAME.test(name);
    const inTrace = isShifted ? Number(values[name]) - cluster.shift : null;
    return { name, label: messages.values[name], value: displayValues[name], inTrace };
  });
  return { rule, did, raft: isDangerousDeviation(kind) ? sentence('Raft', messages.dangers[kind].raft) : null, rows };
}

export function describeTraceDefect(mistake: LocatedTraceDefect, { ownRaft: messages }: DiagnoseTexts): string {
  const values = {
    call: 'call' in mistake ? messages.calls[mistake.call] : '',
    name: 'name' in mistake ? mistake.name : '',
    laterLine: 'laterLine' in mistake ? mistake.laterLine : '',
  };
  return `${fillTemplate(messages.line, mistake.place)}: ${fillTemplateUnchecked(messages.mistakes[mistake.kind], values)}`;
}

/** Says which rule book a cluster's first dangerous step breaks, and whether this run has lost data. */
export function describeHarm(kind: RaftDeviation['kind'], cluster: ClusterTraceResult, texts: DiagnoseTexts): string {
  const { ownRaft: messages, betweenSentences } = texts;
  const { loss } = cluster;
  const outcome =
    loss === null
      ? messages.noLoss
      : fillTemplate(messages.loss, {
          place: fillTemplate(messages.line, loss.place),
          who: formatTracedServerName(cluster, loss.server),
          index: loss.index,
        });
  return (breaksFigure2(kind) ? messages.breaksFigure2 : messages.breaksRule) + betweenSentences + outcome;
}

function getStallValues(stall: Stall, cluster: ClusterTraceResult, { ownRaft: messages }: DiagnoseTexts) {
  const { server, peer, atUs, forUs, count, value, lastValue, place } = stall;
  return {
    who: formatTracedServerName(cluster, server),
    peer: formatTracedServerName(cluster, peer),
    at: formatTraceTime(atUs),
    for: formatReportDuration(forUs),
    quiet: formatReportDuration(value),
    place: fillTemplate(messages.line, place),
    count,
    value,
    lastValue,
  };
}

function formatTraceTime(us: number): string {
  return `${(us / 1e6).toFixed(1)} s`;
}

export function describeStall(stall: Stall, cluster: ClusterTraceResult, texts: DiagnoseTexts) {
  const { what, hint } = texts.ownRaft.stalls[stall.kind];
  return { what: fillTemplateUnchecked(what, getStallValues(stall, cluster, texts)), hint };
}

/** Says how a run ended, in a first paragraph, and then which servers may hang. */
export function describeEnding(cluster: ClusterTraceResult, texts: DiagnoseTexts): string[] {
  if (cluster.ending === null) return [];
  const { ending: messages } = texts.ownRaft;
  const { atUs, led, candidate, elections: count, quiet, waiting } = cluster.ending;
  const end = formatTraceTime(atUs);
  const sentences = [
    led === null
      ? fillTemplate(messages.neverLed, { end })
      : fillTemplate(messages.led, {
          end,
          at: formatTraceTime(led.atUs),
          who: formatTracedServerName(cluster, led.server.id),
          term: led.server.currentTerm,
          commitIndex: led.server.commitIndex,
        }),
  ];
  if (count > 0)
    sentences.push(fillTemplate(messages.elections, { who: formatTracedServerName(cluster, candidate), count }));

  const servers = waiting
    .map(({ server, place }) =>
      fillTemplate(messages.lastLine, { ...place, who: formatTracedServerName(cluster, server) }),
    )
    .join(', ');
  const paragraphs = [sentences.join(texts.betweenSentences)];
  if (servers !== '') paragraphs.push(fillTemplate(messages.waiting, { servers }));
  for (const stall of quiet) paragraphs.push(fillTemplate(messages.quiet, getStallValues(stall, cluster, texts)));
  return paragraphs;
}

/** Summarises the result of checking a cluster's trace in one line. */
export function summarizeTraceResult(cluster: ClusterTraceResult, texts: DiagnoseTexts): string {
  const [first] = cluster.dangers;
  if (first !== undefined)
    return `${fillTemplate(texts.ownRaft.line, first.place)}: ${describeRaftDeviation(first, cluster, texts).did}`;
  const [stall] = cluster.stalls;
  if (stall !== undefined)
    return `${fillTemplate(texts.ownRaft.line, stall.place)}: ${describeStall(stall, cluster, texts).what}`;
  return cluster.isJudged ? fillTemplate(texts.ownRaft.fine, cluster) : texts.ownRaft.unjudged;
}
